package apidrive.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintWriter;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Optional;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.http.ServerPage;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.ServerOptions;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code servers}: lists the network as a server sees it. */
@Command(name = "servers", description = "Lists the servers of a network as one of them sees it.")
final class ServersCommand extends Subcommand {
    private static final String ROW = "%-44s %-12s %-12s %-10s %-8s %14s %6s %8s  %s%n";
    private static final int MAX_PAGES = 10_000;

    @Mixin
    private ServerOptions options;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Only servers of this zone.")
    private String zone;

    @Option(names = "--state", paramLabel = "STATE",
            description = "Only servers in this state: active, read-only, draining, suspect, dead or left.")
    private String state;

    @Option(names = "--near", paramLabel = "ZONE", arity = "0..1", fallbackValue = "",
            description = "Only a sample of this zone's servers, plus a few from other zones. "
                    + "Default: the zone of --server.")
    private String near;

    @Option(names = "--json", description = "Print the answer as JSON.")
    private boolean isJson;

    private long printed;

    @Override
    public Integer call() throws InterruptedException {
        ServerUrl server = options.server();
        PrintWriter out = out();
        if (isJson) {
            out.print('[');
        } else {
            out.printf(ROW, "URL", "ZONE", "GROUP", "STATE", "ROLE", "FREE SLOTS", "LOAD", "SEEN", "VERSION");
        }
        Optional<URI> next = Optional.of(ServerPage.first(server,
                parameter("zone", zone) + parameter("state", state) + parameter("near", near)));
        for (int pages = 0; next.isPresent() && pages < MAX_PAGES; pages++) {
            ServerPage page = options.query().get(next.get(), ServerPage::of);
            page.servers().forEach(entry -> print(entry, out));
            next = page.next(server);
        }
        if (isJson) {
            out.println(']');
        }
        out.flush();
        return ExitCode.DONE;
    }

    private void print(Document server, PrintWriter out) {
        if (isJson) {
            out.print((printed++ == 0 ? "" : ",") + Format.toJson(server));
            return;
        }
        Document slots = server.get("Slots", Document.class).orElseGet(Document::new);
        String lastSeen = server.number("LastSeen").isPresent() ? server.number("LastSeen").getAsLong() + " s" : "-";
        out.printf(ROW, Table.value(server, "Url"), Table.value(server, "Zone"), Table.value(server, "Group"),
                Table.value(server, "State"), Table.value(server, "Role"),
                Table.value(slots, "Free"), Table.value(server, "Load"), lastSeen, Table.value(server, "Version"));
    }

    private static String parameter(String name, String value) {
        return value == null ? "" : "&" + name + "=" + URLEncoder.encode(value, UTF_8);
    }
}
