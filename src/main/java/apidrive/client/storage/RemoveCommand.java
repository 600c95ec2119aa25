package apidrive.client.storage;

import java.util.Map;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code storage remove}: begins to remove a store. */
@Command(name = "remove", mixinStandardHelpOptions = true,
    description = "Removes a store, after the server has moved its pieces to your other stores.")
final class RemoveCommand extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "The name of the store.")
    private String name;

    @Mixin
    private StoreOptions options;

    @Override
    public Integer call() throws InterruptedException {
        options.authenticated().delete(options.storeUrl(name, ""), Map.of());
        out().println("Removing " + name + ". Keep it working until apidrive storage no longer "
                + "lists it.");
        return ExitCode.DONE;
    }
}
