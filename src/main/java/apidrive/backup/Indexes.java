package apidrive.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The indexes of several restore points. Thread-safe. */
final class Indexes implements Closeable {
    /** Tests an entry, and may read its pack for that. */
    @FunctionalInterface
    interface Filter {
        boolean accepts(Index.Entry entry) throws IOException;
    }

    private final List<Index> newestFirst = new ArrayList<>();

    /** Opens the indexes of {@code points}, which are in ascending order. Skips points that have none. */
    Indexes(List<RestorePoint> points) throws IOException {
        for (RestorePoint point : points) {
            if (Files.exists(point.index())) {
                newestFirst.add(0, new Index(point.index()));
            }
        }
    }

    /** Returns the newest entry of a segment that {@code filter} accepts. */
    Optional<Index.Entry> find(UUID key, int number, Filter filter) throws IOException {
        for (Index index : newestFirst) {
            Optional<Index.Entry> entry = index.find(key, number);
            if (entry.isPresent() && filter.accepts(entry.get())) {
                return entry;
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        for (Index index : newestFirst) {
            index.close();
        }
    }
}
