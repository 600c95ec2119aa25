package apidrive.client;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.login.ServerOptions;
import apidrive.common.wire.Document;
import apidrive.common.wire.Durations;
import apidrive.common.wire.Format;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slots}: shows the used and free slots of a server. */
@Command(name = "slots", description = "Shows the used and free slots of a server.")
final class SlotsCommand extends Subcommand {
    @Mixin
    private ServerOptions options;

    @Option(names = "--json", description = "Print the answer as JSON.")
    private boolean isJson;

    @Override
    public Integer call() throws InterruptedException {
        Document slots = options.query().get(options.server().slots());
        out().println(isJson ? Format.toJson(slots)
                : "total " + value(slots, "Total") + "\nused " + value(slots, "Used")
                        + "\nfree " + value(slots, "Free") + "\nchunk size " + value(slots, "ChunkSize")
                        + "\nlifetime " + slots.text("Lifetime").flatMap(Durations::parse).map(Durations::text)
                                .orElse("unknown"));
        return ExitCode.DONE;
    }

    private static String value(Document document, String name) {
        return document.get(name).map(value -> value.toString().replaceAll("\\p{Cntrl}", "?")).orElse("unknown");
    }
}
