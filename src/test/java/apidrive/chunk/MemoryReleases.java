package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.chunk.postgres.PostgresReleases;
import apidrive.common.wire.ChunkId;

/** The released pins of a {@link MemoryChunkStore}. Uses the store's lock. */
public final class MemoryReleases implements Releases {
    private record Row(UUID pin, Instant releasedAt, Instant searchAt, boolean isSettled) {
        private Row searched(Instant now) {
            boolean isSoon = releasedAt.isAfter(now.minus(PostgresReleases.SEARCH_SOON));
            return new Row(pin, releasedAt,
                    releasedAt.plus(isSoon ? PostgresReleases.SEARCH_SOON : PostgresReleases.SEARCH_AGAIN),
                    !releasedAt.isAfter(now.minus(PostgresReleases.SEARCH_AGAIN)));
        }
    }

    private final MemoryChunkStore chunks;
    private final Map<UUID, Row> rows = new LinkedHashMap<>();

    MemoryReleases(MemoryChunkStore chunks) {
        this.chunks = chunks;
    }

    /** Returns a copy that belongs to {@code copyOfChunks}. */
    MemoryReleases copy(MemoryChunkStore copyOfChunks) {
        MemoryReleases copy = new MemoryReleases(copyOfChunks);
        copy.rows.putAll(rows);
        return copy;
    }

    /** The pins that are released. */
    public Set<UUID> known() {
        return rows.keySet();
    }

    @Override
    public void add(Collection<UUID> pins, Instant now) {
        synchronized (chunks) {
            new TreeSet<>(pins).forEach(pin -> rows.putIfAbsent(pin, new Row(pin, now, now, false)));
        }
    }

    @Override
    public List<UUID> due(Instant now, int limit) {
        synchronized (chunks) {
            return rows.values().stream().filter(row -> !row.isSettled() && !row.searchAt().isAfter(now))
                    .sorted(Comparator.comparing(Row::searchAt)).limit(limit).map(Row::pin).toList();
        }
    }

    @Override
    public int purge(Instant now, int limit) {
        synchronized (chunks) {
            Instant latest = now.plus(PostgresReleases.SEARCH_AGAIN);
            rows.replaceAll((pin, row) -> row.isSettled() || !row.searchAt().isAfter(latest) ? row
                    : new Row(pin, now, now, false));
            List<UUID> past = rows.values().stream()
                    .filter(row -> row.isSettled() && !row.releasedAt().isAfter(now.minus(RETENTION))).limit(limit)
                    .map(Row::pin).toList();
            past.forEach(rows::remove);
            return past.size();
        }
    }

    @Override
    public Freed free(UUID pin, int limit, Instant now) {
        synchronized (chunks) {
            List<ChunkId> page = chunks.pinnedBy(pin, limit);
            if (page.size() < limit) {
                rows.computeIfPresent(pin, (same, row) -> row.searched(now));
            }
            Set<ChunkId> gone = new TreeSet<>();
            page.stream().filter(id -> chunks.release(pin, id)).forEach(gone::add);
            return new Freed(gone, page.size() == limit);
        }
    }
}
