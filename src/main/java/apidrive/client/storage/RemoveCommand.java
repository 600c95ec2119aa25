package apidrive.client.storage;

import java.net.URI;
import java.util.Map;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.login.SessionOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code storage remove}: begins to remove a store. */
@Command(name = "remove",
    description = "Removes a store, after the server has moved its pieces to your other stores.")
final class RemoveCommand extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "The name of the store.")
    private String name;

    @Mixin
    private StoreOptions options;

    @Mixin
    private SessionOptions session;

    @Override
    public Integer call() throws InterruptedException {
        URI store = options.storeUrl(name, "");
        session.runForStores(options.authenticated(), query -> query.delete(store, Map.of()));
        out().println("Removing " + name + ". Keep it working until apidrive storage no longer "
                + "lists it.");
        return ExitCode.DONE;
    }
}
