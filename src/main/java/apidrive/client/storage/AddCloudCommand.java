package apidrive.client.storage;

import java.util.concurrent.Callable;

import apidrive.client.cli.ExitCode;
import apidrive.common.wire.Document;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** What the commands that add a cloud store have in common. */
abstract class AddCloudCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = "Your name for the store.")
    private String name;

    @Option(names = "--zone", paramLabel = "NAME", description = "Stores that may fail together get the same zone.")
    private String zone;

    @Mixin
    private StoreOptions options;

    /** Returns the kind, address and credentials of the store. */
    abstract Document cloud();

    @Override
    public Integer call() throws InterruptedException {
        options.add(cloud().with("Name", name).with("Zone", zone));
        spec.commandLine().getOut().println("Added " + name + ". apidrive storage policy decides whether it is used.");
        return ExitCode.DONE;
    }
}
