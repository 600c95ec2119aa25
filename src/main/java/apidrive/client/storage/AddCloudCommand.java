package apidrive.client.storage;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.login.SessionOptions;
import apidrive.common.wire.Document;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What the commands that add a cloud store have in common. */
abstract class AddCloudCommand extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "Your name for the store.")
    private String name;

    @Option(names = "--zone", paramLabel = "NAME", description = "Stores that may fail together get the same zone.")
    private String zone;

    @Mixin
    private StoreOptions options;

    @Mixin
    private SessionOptions session;

    /** Returns the kind, address and credentials of the store. */
    abstract Document cloud();

    @Override
    public Integer call() throws InterruptedException {
        Document cloud = options.withOwner(cloud().with("Name", name).with("Zone", zone));
        session.runForStores(options.authenticated(),
                query -> query.send("POST", options.server().api("storage/clouds"), cloud));
        out().println("Added " + name + ". apidrive storage policy decides whether it is used.");
        return ExitCode.DONE;
    }
}
