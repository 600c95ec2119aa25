package apidrive.backup;

import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.backup.source.Segment;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.KeyFile;
import apidrive.common.config.NodeConfig;
import apidrive.common.problem.ProblemException;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.Dump;
import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;

/** Reads the stored bytes of items from a restore point, and verifies them. Thread-safe. */
public final class PointReader implements Closeable {
    private final Packs packs;
    private final RestorePoint point;
    private final RestorePoint.Summary summary;
    private final Indexes indexes;

    /** Opens the finished point with this number, or else the newest. Throws a {@link CommandFailure}. */
    public PointReader(BackupTarget target, Optional<Integer> number) throws IOException {
        RestorePoints points = new RestorePoints(target);
        this.packs = new Packs(target);
        this.point = points.finished(number);
        this.summary = point.summary().orElseThrow();
        this.indexes = new Indexes(points.all().stream().sorted(Comparator.comparing(point::equals)).toList());
    }

    /** Returns the dump. Throws a {@link CommandFailure} unless it is intact, and the master key opens it. */
    public Dump dump(NodeConfig config) throws IOException {
        if (!point.hasIntactDump()) {
            throw new CommandFailure(ExitCode.FAILED, point.describe(RestorePoint.DUMP) + " is missing or damaged. "
                    + "Choose another restore point with --point.");
        }
        Path file = config.access().masterKeyFile();
        if (Files.notExists(file)) {
            throw new CommandFailure(ExitCode.FAILED, "The master key " + file + " is missing. Name the file that you "
                    + "saved from the drive with --master-key-file.");
        }
        try {
            Dump dump = new Dump(point.fetch(RestorePoint.DUMP), new MasterKey(new KeyFile(file)));
            dump.schemaVersion();
            return dump;
        } catch (IOException | UncheckedIOException e) {
            throw new CommandFailure(ExitCode.FAILED, file + " does not open this restore point (" + e.getMessage()
                    + "). It needs the master key that the drive had at " + summary.time() + ".");
        }
    }

    public RestorePoint point() {
        return point;
    }

    public RestorePoint.Summary summary() {
        return summary;
    }

    /**
     * Returns a segment. The bytes of a key never change, so any point that has them intact will do. Throws
     * OBJECT_NOT_FOUND or DIGEST_MISMATCH.
     */
    public Segment read(UUID key, int number) {
        List<Segment> intact = new ArrayList<>();
        List<ProblemException> failures = new ArrayList<>();
        try {
            indexes.find(key, number, entry -> {
                try {
                    return intact.add(packs.read(entry));
                } catch (ProblemException e) {
                    failures.add(e);
                    return false;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (intact.isEmpty()) {
            throw failures.isEmpty() ? OBJECT_NOT_FOUND.because("the backup does not have its bytes")
                    : failures.get(0);
        }
        return intact.get(0);
    }

    /** Opens the bytes of an item. This and later reads throw like {@link #read}. */
    public StoredBytes open(UUID key) {
        Segment first = read(key, 0);
        return new StoredBytes(first.itemBytes(), (from, to) -> {
            PrimitiveIterator.OfInt numbers =
                    IntStream.range((int) (from / Segment.BYTES), from == to ? 0 : Segment.count(to)).iterator();
            return new RangeReader(() -> { }, () -> { }, () -> {
                if (!numbers.hasNext()) {
                    return null;
                }
                int number = numbers.nextInt();
                byte[] data = (number == 0 ? first : read(key, number)).data();
                return RangeReader.slice(data, (long) number * Segment.BYTES, from, to);
            });
        });
    }

    @Override
    public void close() throws IOException {
        indexes.close();
    }
}
