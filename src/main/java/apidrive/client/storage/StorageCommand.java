package apidrive.client.storage;

import java.io.PrintWriter;
import java.util.List;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code storage}: says where the files of a space are and whether they are safe. Its subcommands change that. */
@Command(name = "storage", footerHeading = "%nExamples:%n",
    commandListHeading = "%nCommands:%n", description = "Shows and chooses where your files are stored.",
    subcommands = {PolicyCommand.class, AddS3Command.class, AddWebDavCommand.class, RemoveCommand.class,
        VerifyStoreCommand.class},
    footer = {
        "  apidrive storage",
        "  apidrive storage add-webdav nas --url https://nas.example.org/dav --user ada",
        "  apidrive storage policy external --copies 2"})
public final class StorageCommand extends Subcommand {
    @Option(names = "--json", description = "Print JSON, with sizes in bytes.")
    private boolean isJson;

    @Mixin
    private StoreOptions options;

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = out();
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
