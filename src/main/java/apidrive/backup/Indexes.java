package apidrive.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The indexes of several restore points. Thread-safe. */
final class Indexes implements Closeable {
    /** Tests an entry, and may read its pack for that. */
    @FunctionalInterface
    interface Filter {
        boolean accepts(Index.Entry entry) throws IOException;
    }

    private final List<RestorePoint> points;
    private final Map<Integer, Optional<Index>> opened = new HashMap<>();

    /** Searches the last of {@code points} first. Fetches each index when it is first needed. */
    Indexes(List<RestorePoint> points) {
        this.points = points.reversed();
    }

    /** Returns the first entry of a segment that {@code filter} accepts. */
    Optional<Index.Entry> find(UUID key, int number, Filter filter) throws IOException {
        for (RestorePoint point : points) {
            Optional<Index> index = open(point);
            Optional<Index.Entry> entry = index.isPresent() ? index.get().find(key, number) : Optional.empty();
            if (entry.isPresent() && filter.accepts(entry.get())) {
                return entry;
            }
        }
        return Optional.empty();
    }

    @Override
    public synchronized void close() throws IOException {
        for (Index index : opened.values().stream().flatMap(Optional::stream).toList()) {
            index.close();
        }
    }

    private synchronized Optional<Index> open(RestorePoint point) throws IOException {
        if (!opened.containsKey(point.number())) {
            try {
                opened.put(point.number(), Optional.of(new Index(point.fetch(RestorePoint.INDEX))));
            } catch (NoSuchFileException _) {
                opened.put(point.number(), Optional.empty());
            }
        }
        return opened.get(point.number());
    }
}
