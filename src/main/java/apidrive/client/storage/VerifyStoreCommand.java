package apidrive.client.storage;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code storage verify}: asks the server to read all pieces of a store. */
@Command(name = "verify",
    description = "Tells the server to read all pieces of a store now, and to repair damaged ones.")
final class VerifyStoreCommand extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "The name of the store, or the URL of a server.")
    private String name;

    @Mixin
    private StoreOptions options;

    @Override
    public Integer call() throws InterruptedException {
        options.authenticated().send("POST", options.verifyUrl(name), new Document());
        out().println("Verifying " + name + " in the background. apidrive storage shows what "
                + "needs repair.");
        return ExitCode.DONE;
    }
}
