package apidrive.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.text.Formats;

/** The restore points in a target. Errors for the operator are {@link CommandFailure}s. */
public record RestorePoints(BackupTarget target) {
    private static final Pattern FILE = Pattern.compile(BackupTarget.POINTS + "([1-9][0-9]{0,8})/(\\w[\\w.-]*)");

    /** Returns all restore points, the oldest first, including unfinished ones. */
    public List<RestorePoint> all() throws IOException {
        Map<Integer, Set<String>> files = new TreeMap<>();
        target.list(BackupTarget.POINTS).keySet().stream().map(FILE::matcher).filter(Matcher::matches).forEach(name ->
                files.computeIfAbsent(Integer.valueOf(name.group(1)), _ -> new HashSet<>()).add(name.group(2)));
        return files.keySet().stream().map(number -> new RestorePoint(target, number, files.get(number))).toList();
    }

    /** Returns {@link #all} restore points, and throws if there is none. */
    List<RestorePoint> requireAny() throws IOException {
        return Optional.of(all()).filter(points -> !points.isEmpty()).orElseThrow(() -> new CommandFailure(
                ExitCode.FAILED, target + " has no backup. Name the folder that 'apidrive backup' wrote."));
    }

    /** Returns the finished restore point with this number, or else the newest. */
    public RestorePoint finished(Optional<Integer> number) throws IOException {
        return requireAny().stream().filter(RestorePoint::isFinished)
                .filter(point -> number.isEmpty() || point.number() == number.get()).reduce((older, newer) -> newer)
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, target + " has no finished restore point"
                        + number.map(wanted -> " " + wanted).orElse("") + ". See apidrive backup --list " + target));
    }

    public boolean hasFinished() throws IOException {
        return all().stream().anyMatch(RestorePoint::isFinished);
    }

    /** Throws unless all finished points are of the directory with this id. */
    public void requireDrive(String directory) throws IOException {
        for (RestorePoint point : all()) {
            if (point.readableSummary().filter(summary -> !summary.directory().equals(directory)).isPresent()) {
                throw new CommandFailure(ExitCode.FAILED,
                        "There are backups of another drive in " + target + ". Name another folder.");
            }
        }
    }

    /** Begins a point by writing its marker. Of two runs that choose one number, at least one gives way. */
    RestorePoint create() throws IOException {
        String marker = RestorePoint.MARKER + UUID.randomUUID();
        RestorePoint point = new RestorePoint(target,
                all().stream().mapToInt(RestorePoint::number).max().orElse(0) + 1, Set.of(marker));
        target.store(Files.write(target.draft(point.name(marker)), new byte[0]), point.name(marker));
        if (!point.reload().equals(point)) {
            target.delete(point.name(marker));
            throw new CommandFailure(ExitCode.FAILED, "Another backup is writing to " + target + ". Wait for it.");
        }
        return point;
    }

    /** Deletes restore points, and then the segments that no other point needs. */
    void drop(List<RestorePoint> dropped, Console console) throws IOException {
        target.lock();
        Set<Integer> numbers = dropped.stream().map(RestorePoint::number).collect(Collectors.toSet());
        packsOf(all().stream().filter(point -> !numbers.contains(point.number())).toList());  // verifies the indexes
        int deleted = 0;
        for (RestorePoint point : dropped) {
            deleted += point.delete() ? 1 : 0;
        }
        console.print("Restore points dropped: " + deleted + "; freed " + Formats.bytes(sweep(console)) + ".");
    }

    /** Returns the freed bytes. Lists the packs before the points, so it sees the point of each pack's writer. */
    private long sweep(Console console) throws IOException {
        Packs packs = new Packs(target);
        Map<UUID, Long> sizes = packs.sizes();
        List<RestorePoint> kept = all().stream().filter(RestorePoint::isAlive).toList();
        boolean isAlone = target.lock();
        if (!isAlone && !kept.stream().allMatch(RestorePoint::isFinished)) {
            return 0;
        }
        Set<UUID> needed = packsOf(kept);
        long freed = 0;
        try (Indexes indexes = new Indexes(kept)) {
            for (UUID pack : sizes.keySet()) {
                if (!needed.contains(pack)) {
                    freed += target.delete(Packs.name(pack)) ? sizes.get(pack) : 0;
                } else if (isAlone) {
                    freed += packs.compact(pack, indexes, console::warn);
                }
            }
        }
        return freed;
    }

    /** Throws if the index of a finished point is damaged, which would make segments seem unneeded. */
    private static Set<UUID> packsOf(List<RestorePoint> points) throws IOException {
        Set<UUID> packs = new HashSet<>();
        for (RestorePoint point : points) {
            long intact = point.readIndex(entry -> packs.add(entry.pack()));
            if (point.summary().filter(summary -> summary.segments() != intact).isPresent()) {
                throw new CommandFailure(ExitCode.FAILED, "Nothing was dropped, because "
                        + point.describe(RestorePoint.INDEX) + " is damaged. Make a new backup, and then remove that "
                        + "point with --drop " + point.number());
            }
        }
        return packs;
    }
}
