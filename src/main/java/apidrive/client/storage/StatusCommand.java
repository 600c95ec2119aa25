package apidrive.client.storage;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Table;
import apidrive.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code storage status}: says where the files of a space are and whether they are safe. */
@Command(name = "status", mixinStandardHelpOptions = true,
    description = "Says where your files are and whether they are safe, and lists your stores.")
final class StatusCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--json", description = "Print JSON, with sizes in bytes.")
    private boolean isJson;

    @Mixin
    private StoreOptions options;

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        if (options.isShared()) {
            printShared(options.sharedStores(), out);
        } else {
            printSpace(options.authenticated().get(options.spaceUrl("")), out);
        }
        return ExitCode.DONE;
    }

    private void printShared(List<Document> stores, PrintWriter out) {
        if (isJson) {
            stores.stream().map(Table::json).forEach(out::println);
        } else {
            StatusText.printStores(stores, out);
        }
    }

    private void printSpace(Document status, PrintWriter out) {
        if (isJson) {
            out.println(Table.json(status));
        } else {
            StatusText.printSpace(status, out);
        }
    }
}
