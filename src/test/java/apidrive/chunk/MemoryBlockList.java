package apidrive.chunk;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import apidrive.chunk.postgres.PostgresBlockList;
import apidrive.common.wire.ChunkId;

/** An in-memory block list, for simulated nodes and as a model of the real one. */
public final class MemoryBlockList implements BlockList {
    private record Row(Entry entry, Instant changedAt, boolean hasBytes) {
    }

    private final TreeMap<ChunkId, Row> rows = new TreeMap<>();

    /** Returns a copy, to simulate a backup. */
    public synchronized MemoryBlockList copy() {
        MemoryBlockList copy = new MemoryBlockList();
        copy.rows.putAll(rows);
        return copy;
    }

    @Override
    public synchronized boolean isBlocked(ChunkId id) {
        return rows.containsKey(id) && rows.get(id).entry().isBlocked();
    }

    @Override
    public synchronized Entry change(ChunkId id, boolean isBlocked, Instant now) {
        long known = rows.containsKey(id) ? rows.get(id).entry().version() : -1;
        Entry entry = new Entry(id, Math.max(known + 1, ChronoUnit.MICROS.between(Instant.EPOCH, now)), isBlocked);
        rows.put(id, new Row(entry, now, true));
        return entry;
    }

    @Override
    public synchronized void merge(Collection<Entry> entries, Instant now) {
        entries.forEach(entry -> rows.merge(entry.id(), new Row(entry, now, true),
                (known, received) -> known.entry().equals(entry) || known.entry().newest(entry) == known.entry()
                ? known : received));
    }

    @Override
    public synchronized Map<ChunkId, Entry> find(Collection<ChunkId> ids) {
        return ids.stream().distinct().filter(rows::containsKey)
                .collect(Collectors.toMap(id -> id, id -> rows.get(id).entry()));
    }

    @Override
    public synchronized List<Entry> after(ChunkId after, int limit) {
        return rows.tailMap(after, false).values().stream().limit(limit).map(Row::entry).toList();
    }

    /** Returns the chunks whose bytes are to be deleted now, each once. */
    public synchronized List<ChunkId> due(Instant now) {
        List<ChunkId> due = rows.values().stream().filter(row -> row.entry().isBlocked() && row.hasBytes()
                && !row.changedAt().isAfter(now.minus(PostgresBlockList.GRACE_PERIOD)))
                .map(row -> row.entry().id()).toList();
        due.forEach(id -> rows.computeIfPresent(id, (same, row) -> new Row(row.entry(), row.changedAt(), false)));
        return due;
    }
}
