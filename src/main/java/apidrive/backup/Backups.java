package apidrive.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.cli.Table;
import apidrive.client.http.NodeQuery;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.Formats;
import apidrive.common.wire.Document;
import apidrive.directory.dumps.catalog.GoodBackup;

/** Makes, lists and drops the restore points in a target. Methods throw a {@link CommandFailure} for the operator. */
public final class Backups {
    private final BackupTarget target;
    private final RestorePoints points;
    private final Console console;

    public Backups(BackupTarget target, Console console) {
        this.target = target;
        this.points = new RestorePoints(target);
        this.console = console;
    }

    /** Makes a {@link BackupRun} through a node, and tells it the result; returns whether the point has every byte. */
    public boolean add(NodeQuery node, boolean verifies) throws IOException, InterruptedException {
        try (BackupServer server = new BackupServer(node, console::warn)) {
            try (BackupRun run = new BackupRun(target, server, console)) {
                GoodBackup point = run.addPoint(verifies);
                server.report(run.shortfall().map(text -> new Document().with("Failure", text))
                        .orElseGet(point::document), console::warn);
                return run.shortfall().isEmpty();
            } catch (IOException | RuntimeException e) {
                server.report(new Document().with("Failure", explain(e)), console::warn);
                throw e;
            }
        }
    }

    /** Returns a sentence for an administrator about a failure of a backup or its target. */
    public static String explain(Throwable failure) {
        String text = failure instanceof ProblemException problem ? problem.detail()
                : failure instanceof UncheckedIOException unchecked ? explain(unchecked.getCause())
                : failure instanceof IOException io ? Report.describe(io)
                : Objects.toString(failure.getMessage(), failure.toString());
        return text.endsWith(".") ? text : text + ".";
    }

    /** Prints a line for each restore point, the oldest first. */
    public void list() throws IOException {
        for (RestorePoint point : points.requireAny()) {
            console.print(point.number() + "  " + point.readableSummary().map(Backups::describe)
                    .orElse(point.isFinished() ? "damaged, or of a later build" : "unfinished"));
        }
    }

    /** Drops the restore points that are older than the newest {@code count} complete ones. */
    public void keepNewest(int count) throws IOException {
        List<RestorePoint> all = points.requireAny();
        int firstKept = all.size();
        for (int complete = 0; complete < count && firstKept > 0;) {
            firstKept--;
            complete += all.get(firstKept).summary().filter(found -> found.missing() == 0).isPresent() ? 1 : 0;
        }
        points.drop(all.subList(0, firstKept), console);
    }

    /**
     * Drops the finished points that {@code retention} does not keep. An incomplete one displaces no complete one.
     *
     * @param now the time of the guarded clock; a point with a later date neither counts nor goes
     */
    public void keep(Retention retention, ZoneId zone, Instant now) throws IOException {
        List<RestorePoint> finished = points.all().stream().filter(RestorePoint::isFinished).toList();
        NavigableMap<Integer, LocalDate> all = new TreeMap<>();
        NavigableMap<Integer, LocalDate> complete = new TreeMap<>();
        Set<Integer> kept = new HashSet<>();
        for (RestorePoint point : finished) {
            RestorePoint.Summary summary = point.summary().orElseThrow();
            if (summary.time().isAfter(now)) {
                kept.add(point.number());
                continue;
            }
            all.put(point.number(), LocalDate.ofInstant(summary.time(), zone));
            if (summary.missing() == 0) {
                complete.put(point.number(), all.get(point.number()));
            }
        }
        kept.addAll(retention.select(all));
        kept.addAll(retention.select(complete));
        points.drop(finished.stream().filter(point -> !kept.contains(point.number())).toList(), console);
    }

    /** Drops the restore points with these numbers. */
    public void drop(Set<Integer> numbers) throws IOException {
        List<RestorePoint> named =
                points.requireAny().stream().filter(point -> numbers.contains(point.number())).toList();
        if (named.size() < numbers.size()) {
            throw new CommandFailure(ExitCode.FAILED, "Nothing was dropped, because one of these restore points "
                    + "does not exist. See apidrive backup --list " + target);
        }
        points.drop(named, console);
    }

    private static String describe(RestorePoint.Summary summary) {
        return Table.time(summary.time()) + "  " + Formats.bytes(summary.bytes()) + "  " + summary.slots() + " slots  "
                + (summary.missing() == 0 ? "complete" : summary.missing() + " missing");
    }
}
