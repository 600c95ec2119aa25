package apidrive.client.storage;

import java.util.concurrent.Callable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code storage}: groups the commands for policies and stores. Alone, it is {@code storage status}. */
@Command(name = "storage", mixinStandardHelpOptions = true, footerHeading = "%nExamples:%n",
    description = "Shows and chooses where your files are stored.",
    subcommands = {StatusCommand.class, PolicyCommand.class, AddS3Command.class, AddWebDavCommand.class,
        RemoveCommand.class, VerifyStoreCommand.class},
    footer = {
        "  apidrive storage",
        "  apidrive storage add-webdav nas --url https://nas.example.org/dav --user ada",
        "  apidrive storage policy external --copies 2"})
public final class StorageCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        return spec.subcommands().get("status").<StatusCommand>getCommand().call();
    }
}
