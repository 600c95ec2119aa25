package apidrive.client.storage;

import java.util.Map;
import java.util.concurrent.Callable;

import apidrive.client.cli.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code storage remove}: begins to remove a store. */
@Command(name = "remove", mixinStandardHelpOptions = true,
    description = "Removes a store, after the server has moved its pieces to your other stores.")
final class RemoveCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = "The name of the store.")
    private String name;

    @Mixin
    private StoreOptions options;

    @Override
    public Integer call() throws InterruptedException {
        options.authenticated().delete(options.storeUrl(name, ""), Map.of());
        spec.commandLine().getOut().println("Removing " + name + ". Keep it working until apidrive storage no longer "
                + "lists it.");
        return ExitCode.DONE;
    }
}
