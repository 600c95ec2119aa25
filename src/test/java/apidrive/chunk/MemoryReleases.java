package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.chunk.postgres.PostgresReleases;
import apidrive.common.wire.ChunkId;

/** The released pins of a {@link MemoryChunkStore}, and the objects that its node owns. Uses the store's lock. */
public final class MemoryReleases implements Releases {
    private record Row(UUID pin, Instant releasedAt, Instant searchAt, boolean isSent, boolean isSettled) {
        private Row sent() {
            return new Row(pin, releasedAt, searchAt, true, isSettled);
        }

        private Row searched(Instant now) {
            boolean isSoon = releasedAt.isAfter(now.minus(PostgresReleases.SEARCH_SOON));
            return new Row(pin, releasedAt,
                    releasedAt.plus(isSoon ? PostgresReleases.SEARCH_SOON : PostgresReleases.SEARCH_AGAIN), isSent,
                    !releasedAt.isAfter(now.minus(PostgresReleases.SEARCH_AGAIN)));
        }
    }

    private final MemoryChunkStore chunks;
    private final Map<UUID, Row> rows = new LinkedHashMap<>();
    private final Map<UUID, Instant> pending = new HashMap<>();
    private final Map<UUID, Instant> unknownSince = new HashMap<>();
    private final Set<UUID> objects = new TreeSet<>();

    MemoryReleases(MemoryChunkStore chunks) {
        this.chunks = chunks;
    }

    /** Returns a copy that belongs to {@code copyOfChunks}. */
    MemoryReleases copy(MemoryChunkStore copyOfChunks) {
        MemoryReleases copy = new MemoryReleases(copyOfChunks);
        copy.rows.putAll(rows);
        copy.pending.putAll(pending);
        copy.unknownSince.putAll(unknownSince);
        copy.objects.addAll(objects);
        return copy;
    }

    /** The pins that are released. */
    public Set<UUID> known() {
        return rows.keySet();
    }

    /** The pins of the objects that the node owns; a real node has them in its tables of objects and files. */
    public Set<UUID> objects() {
        return objects;
    }

    @Override
    public void schedule(Collection<UUID> pins, Instant at) {
        synchronized (chunks) {
            pins.forEach(pin -> pending.merge(pin, at, (one, other) -> one.isBefore(other) ? one : other));
        }
    }

    @Override
    public void expedite(Instant now) {
        synchronized (chunks) {
            pending.replaceAll((pin, at) -> at.isAfter(now) ? now : at);
        }
    }

    @Override
    public void postpone(Instant until) {
        synchronized (chunks) {
            pending.replaceAll((pin, dueAt) -> dueAt.isBefore(until) ? until : dueAt);
        }
    }

    @Override
    public void releaseDue(Instant now, int limit) {
        synchronized (chunks) {
            List<UUID> due = pending.entrySet().stream().filter(one -> !one.getValue().isAfter(now))
                    .map(Map.Entry::getKey).sorted()
                    .limit(limit).toList();
            due.forEach(pin -> {
                pending.remove(pin);
                unknownSince.remove(pin);
                rows.putIfAbsent(pin, new Row(pin, now, now, false, false));
            });
        }
    }

    @Override
    public void add(Collection<UUID> pins, Instant now) {
        synchronized (chunks) {
            new TreeSet<>(pins).forEach(pin -> rows.putIfAbsent(pin, new Row(pin, now, now, true, false)));
        }
    }

    @Override
    public Set<UUID> released(Collection<UUID> pins, Instant now, Instant runningTime) {
        synchronized (chunks) {
            Set<UUID> unknown = pins.stream()
                    .filter(pin -> !rows.containsKey(pin) && !objects.contains(pin) && !pending.containsKey(pin))
                    .collect(Collectors.toCollection(TreeSet::new));
            unknownSince.keySet().removeIf(pin -> pins.contains(pin) && !unknown.contains(pin));
            unknown.forEach(pin -> unknownSince.putIfAbsent(pin, runningTime));
            List<UUID> over = unknown.stream()
                    .filter(pin -> !unknownSince.get(pin).isAfter(runningTime.minus(UNKNOWN_PIN_RETENTION))).toList();
            schedule(over, now);
            over.forEach(unknownSince::remove);
            return pins.stream().filter(rows::containsKey).collect(Collectors.toSet());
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
    public List<UUID> unsent(int limit) {
        synchronized (chunks) {
            return rows.values().stream().filter(row -> !row.isSent()).limit(limit).map(Row::pin).toList();
        }
    }

    @Override
    public void markSent(Collection<UUID> pins) {
        synchronized (chunks) {
            pins.forEach(pin -> rows.computeIfPresent(pin, (same, row) -> row.sent()));
        }
    }

    @Override
    public int purge(Instant now, int limit) {
        synchronized (chunks) {
            Instant latest = now.plus(PostgresReleases.SEARCH_AGAIN);
            rows.replaceAll((pin, row) -> row.isSettled() || !row.searchAt().isAfter(latest) ? row
                    : new Row(pin, now, now, row.isSent(), false));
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
