package apidrive.client.storage;

import java.net.URI;
import java.util.List;
import java.util.Map;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.files.DrivePath;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.SessionOptions;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code webhook}: lists the webhooks of a space. Its subcommands add and change them. */
@Command(name = "webhook", footerHeading = "%nExamples:%n",
    commandListHeading = "%nCommands:%n", description = "Lists the URLs that get events about your files.",
    subcommands = {WebhookCommand.Add.class, WebhookCommand.Test.class, WebhookCommand.Retry.class,
        WebhookCommand.Pause.class, WebhookCommand.Resume.class, WebhookCommand.Remove.class},
    footer = {
        "  apidrive webhook",
        "  apidrive webhook add drive:/photos https://example.org/hook --suffix .jpg"})
public final class WebhookCommand extends Subcommand {
    @Option(names = "--json", description = "Print one JSON document per line.")
    private boolean isJson;

    @Mixin
    private SpaceOptions options;

    @Mixin
    private SessionOptions session;

    @Override
    public Integer call() throws InterruptedException {
        URI list = url(options, options.space(), "");
        session.runForStores(options.authenticated(), query -> query.get(list).documents("Webhooks")
                .forEach(webhook -> out().println(isJson ? Table.json(webhook) : line(webhook))));
        return ExitCode.DONE;
    }

    private static String line(Document webhook) {
        String state = Table.value(webhook, "State");
        return Table.printable(String.join("  ", Table.value(webhook, "Id"),
                new DrivePath(webhook.text("Space"), webhook.text("Path").orElse("")).toString(),
                Table.value(webhook, "Url"), Table.value(webhook, "Behind") + " behind",
                state.equals("failing") ? state + ": " + Table.value(webhook, "Error") : state));
    }

    private static URI url(SpaceOptions options, String space, String suffix) {
        return options.server().api("webhooks/" + ServerUrl.encoded(space) + suffix);
    }

    @Command(name = "add",
        description = "Adds a webhook, and prints its id, ARN and secret. The secret is not shown again.")
    static final class Add extends Subcommand {
        @Parameters(index = "0", paramLabel = "FOLDER", description = "The folder or bucket, such as drive:/photos.")
        private DrivePath folder;

        @Parameters(index = "1", paramLabel = "URL", description = "The URL of the receiver.")
        private String receiver;

        @Option(names = "--events", paramLabel = "KINDS", split = ",", defaultValue = "created,removed",
                description = "created, removed, or both, which is the default; none if an S3 client will choose.")
        private List<String> events;

        @Option(names = "--prefix", paramLabel = "TEXT", description = "Only paths in FOLDER that begin with this.")
        private String prefix;

        @Option(names = "--suffix", paramLabel = "TEXT", description = "Only paths that end with this.")
        private String suffix;

        @Mixin
        private SpaceOptions options;

        @Mixin
        private SessionOptions session;

        @Override
        public Integer call() throws InterruptedException {
            Document filter = new Document().with("Events", events).with("Prefix", prefix).with("Suffix", suffix);
            Document body = new Document().with("Path", folder.asFolder().path()).with("Url", receiver)
                    .with("Filters", events.equals(List.of("none")) ? List.of() : List.of(filter));
            URI list = url(options, folder.space().isPresent() ? folder.space().get() : options.space(), "");
            session.runForStores(options.authenticated(), query -> {
                Document added = query.send("POST", list, body);
                List.of("Id", "Arn", "Secret").forEach(name -> out().printf("%-7s %s%n", name + ":",
                        Table.value(added, name)));
            });
            return ExitCode.DONE;
        }
    }

    /** What the commands for one webhook have in common. */
    abstract static class OfOne extends Subcommand {
        @Parameters(paramLabel = "ID", description = "The id of the webhook.")
        private String id;

        @Mixin
        private SpaceOptions options;

        @Mixin
        private SessionOptions session;

        abstract void run(NodeQuery query, URI webhook) throws InterruptedException;

        @Override
        public Integer call() throws InterruptedException {
            URI webhook = url(options, options.space(), "/" + ServerUrl.encoded(id));
            session.runForStores(options.authenticated(), query -> run(query, webhook));
            return ExitCode.DONE;
        }
    }

    @Command(name = "test", description = "Sends a test message.")
    static final class Test extends OfOne {
        @Override
        void run(NodeQuery query, URI webhook) throws InterruptedException {
            Document result = query.send("POST", URI.create(webhook + "/test"), new Document());
            if (result.text("Error").isPresent()) {
                throw new CommandFailure(ExitCode.FAILED, Table.value(result, "Error"));
            }
            out().println("The receiver has accepted the test message.");
        }
    }

    @Command(name = "retry", description = "Tries a failed delivery again now.")
    static final class Retry extends OfOne {
        @Override
        void run(NodeQuery query, URI webhook) throws InterruptedException {
            query.send("POST", URI.create(webhook + "/retry"), new Document());
        }
    }

    @Command(name = "pause", description = "Lets the events wait.")
    static final class Pause extends OfOne {
        @Override
        void run(NodeQuery query, URI webhook) throws InterruptedException {
            query.send("PATCH", webhook, new Document().with("IsPaused", true));
        }
    }

    @Command(name = "resume", description = "Ends a pause, and sends what waits.")
    static final class Resume extends OfOne {
        @Override
        void run(NodeQuery query, URI webhook) throws InterruptedException {
            query.send("PATCH", webhook, new Document().with("IsPaused", false));
        }
    }

    @Command(name = "remove", description = "Deletes a webhook.")
    static final class Remove extends OfOne {
        @Override
        void run(NodeQuery query, URI webhook) throws InterruptedException {
            query.delete(webhook, Map.of());
        }
    }
}
