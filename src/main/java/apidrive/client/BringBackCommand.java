package apidrive.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.Instant;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.LocalArguments;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.http.NodeQuery;
import apidrive.client.login.ServerOptions;
import apidrive.common.text.Formats;
import apidrive.common.text.Phrases;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bring-back}: browses restore points, and restores a file or folder into the running drive. */
@Command(name = "bring-back", description = {
    "Brings back a file or folder from a backup, beside the present one.",
    "It is for administrators, and reads the folder or bucket that the admin page names under Backups. Without POINT, "
            + "it lists the restore points."})
final class BringBackCommand extends Subcommand {
    private static final long POLL_MILLIS = 500;

    @Parameters(index = "0", arity = "0..1", paramLabel = "POINT", description = "The number of a restore point.")
    private Integer point;

    @Parameters(index = "1", arity = "0..1", paramLabel = "PATH",
            description = "Such as ada/plan.txt, or ada/photos/ for a folder. Without it, the spaces are listed.")
    private String path = "";

    @Option(names = "--list", description = "Only list the folder PATH.")
    private boolean lists;

    @Option(names = "--into", paramLabel = "SPACE/FOLDER", description = "Put it there, not where it was.")
    private String into;

    @Mixin
    private ServerOptions options;

    @Override
    public Integer call() throws InterruptedException {
        LocalArguments.require(spec, "a path begins with the name of its space, as in ada/plan.txt");
        NodeQuery node = options.authenticated();
        if (point == null) {
            node.get(node.server().admin("restore-points")).documents("Points").forEach(found ->
                    print(found, "Bytes", "Time", "restore point " + Table.value(found, "Point")));
        } else if (lists || path.isEmpty()) {
            list(node);
        } else {
            return restore(node);
        }
        return ExitCode.DONE;
    }

    private void list(NodeQuery node) throws InterruptedException {
        String folder = path.isEmpty() || path.endsWith("/") ? path : path + "/";
        for (Optional<String> from = Optional.of(""); from.isPresent();) {
            Document page = node.get(node.server().admin("restore-points/" + point + "/files?path="
                    + URLEncoder.encode(folder, UTF_8) + "&from=" + URLEncoder.encode(from.get(), UTF_8)));
            page.documents("Entries")
                    .forEach(entry -> print(entry, "Size", "ModifiedAt", folder + Table.value(entry, "Name")));
            from = page.text("Next");
        }
    }

    private int restore(NodeQuery node) throws InterruptedException {
        Optional<String> id = node.send("POST", node.server().admin("restore-points/" + point + "/restores"),
                new Document().with("Path", path).with("Into", into)).text("Id");
        Document state = new Document();
        try (Progress progress = new Progress(err(), false, Progress.isTerminal(), "bring-back", 0, 0)) {
            do {
                Thread.sleep(POLL_MILLIS);
                long before = state.number("Bytes").orElse(0);
                state = node.get(node.server().admin("restore-points/restores")).documents("Restores")
                        .stream().filter(found -> found.text("Id").equals(id)).findAny().orElseThrow(() ->
                                new CommandFailure(ExitCode.FAILED, "the server no longer knows this restore"));
                progress.advance(state.number("Bytes").orElse(0) - before);
            } while (state.get("IsRunning", Boolean.class).orElse(false));
        }
        out().println("Brought back " + Phrases.count(state.number("Files").orElse(0), "file", "files") + ": "
                + Table.value(state, "Destination"));
        state.text("Failure").ifPresent(failure -> err().println("apidrive: " + Table.printable(failure)));
        return state.text("Failure").isPresent() ? ExitCode.FAILED : ExitCode.DONE;
    }

    private void print(Document row, String size, String time, String name) {
        out().printf("%8s  %18s  %s%n", name.endsWith("/") ? "" : Formats.bytes(row.number(size).orElse(0)),
                row.text(time).map(Instant::parse).map(Table::time).orElse(""), name);
    }
}
