package apidrive.client;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.login.ServerOptions;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fsck}: asks a server to check its files and objects, and prints what is wrong. */
@Command(name = "fsck", description = {"Checks that the network has all chunks of a server's files and "
        + "objects, that the pieces on servers are intact, and that the server counts its chunks and slots correctly. "
        + "Prints a line for each fault.",
        "Exit code 0: no fault is left; 3: faults are left, or a server did not answer."})
final class FsckCommand extends Subcommand {
    /** The order matters: repairing files and objects changes pins, which "chunks" then checks. */
    private static final List<String> PARTS = List.of("files", "inline", "objects", "pieces", "chunks", "slots");
    /** What a part counts, where its name does not say so. */
    private static final Map<String, String> COUNTED = Map.of("files", "chunks of files", "inline", "inline files",
            "objects", "chunks of objects", "slots", "chunks in slots");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);  // enough to repair every item of a page

    @Mixin
    private ServerOptions server;

    @Option(names = "--repair",
            description = "Repair what can be repaired. The server makes missing copies soon afterwards.")
    private boolean repairs;

    @Option(names = {"-q", "--quiet"}, description = "No progress on stderr, only errors.")
    private boolean isQuiet;

    private final Map<String, Long> checked = new LinkedHashMap<>();
    private final Set<String> unreachable = new HashSet<>();
    private long found;
    private long repaired;
    private long unknown;

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = out();
        try (Progress progress = new Progress(err(), isQuiet, Progress.isTerminal(),
                "fsck " + server.server(), PARTS.size(), Progress.PLAIN_COUNT)) {
            for (String part : PARTS) {
                check(part, out);
                progress.advance(1);
            }
        }
        out.println(summary());
        return found == repaired && unknown == 0 && unreachable.isEmpty() ? ExitCode.DONE : ExitCode.INCOMPLETE;
    }

    private void check(String part, PrintWriter out) throws InterruptedException {
        Optional<String> after = Optional.of("");
        while (after.isPresent()) {
            Document page = server.admin("POST", "fsck", new Document().with("Part", part)
                    .with("After", after.get()).with("Repair", repairs), TIMEOUT);
            checked.merge(COUNTED.getOrDefault(part, part), count(page, "Checked"), Long::sum);
            unknown += count(page, "Unknown");
            page.documents("Findings").forEach(finding -> print(finding, out));
            List<?> silent = page.get("Unreachable", List.class).orElse(List.of());
            silent.forEach(url -> unreachable.add(Table.printable(url.toString())));
            Optional<String> next = page.text("Next");
            if (next.equals(after)) {
                throw new CommandFailure(ExitCode.FAILED, server.server() + ": it repeats the same page");
            }
            after = next;
        }
    }

    private void print(Document finding, PrintWriter out) {
        boolean isRepaired = finding.get("Repaired", Boolean.class).orElse(false);
        found++;
        repaired += isRepaired ? 1 : 0;
        out.println(Table.value(finding, "Kind") + " " + Table.value(finding, "Subject") + ": "
                + Table.value(finding, "Detail") + (isRepaired ? "; repaired" : ""));
    }

    private String summary() {
        String counts = checked.entrySet().stream().map(part -> part.getKey() + " " + part.getValue())
                .collect(Collectors.joining(", "));
        return "checked: " + counts + "; found: " + found + ", repaired: " + repaired
                + (unknown == 0 ? "" : ", unknown: " + unknown)
                + (unreachable.isEmpty() ? "" : "; no answer from: "
                + unreachable.stream().sorted().collect(Collectors.joining(", ")));
    }

    private static long count(Document page, String member) {
        return page.number(member).orElse(0);
    }
}
