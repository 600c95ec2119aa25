package apidrive.chunk.postgres;

import static apidrive.common.problem.Problem.CHUNK_DAMAGED;
import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.ID_TAKEN;
import static apidrive.common.problem.Problem.NOT_READY;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.common.sql.SqlFailure.unlessCorrupt;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

import apidrive.chunk.ChunkInfo;
import apidrive.chunk.ChunkProblems;
import apidrive.chunk.ChunkStore;
import apidrive.chunk.GetResult;
import apidrive.chunk.Lease;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.chunk.Slots;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.ExternalDisk;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/** Stores chunks as rows of {@code chunk} and {@code chunk_data}. {@link PartitionSweeper} deletes expired ones. */
public final class PostgresChunkStore implements ChunkStore {
    private static final Duration OUTAGE_RETRY = Duration.ofSeconds(5);

    private static final String SELECT_LIVE = """
            SELECT digest, size, leased_until, damaged_at IS NOT NULL
              FROM apidrive.chunk WHERE id = ? AND (is_pinned OR leased_until > ?)""";
    private static final String SELECT_LEASES = """
            SELECT id, leased_until
            FROM apidrive.chunk WHERE id = ANY (?) AND leased_until > ? AND damaged_at IS NULL""";
    private static final String COUNT_DUE = """
            SELECT count(*) FROM apidrive.chunk
             WHERE expiry_partition IN (SELECT expiry_partition FROM apidrive.expiry_partition WHERE ends_at <= ?)""";

    private final Database database;
    private final Disk disk;
    private final SlotCounter slotCounter;
    private final TableParts pinnedParts;
    private final ExpiryPartitions partitions;
    private final PartitionSweeper sweeper;

    /** Creates a store with {@code slots} slots, on a disk whose free space is unknown. */
    public PostgresChunkStore(Database database, long slots, Lease lease) {
        this(database, new ExternalDisk(), slots, lease);
    }

    /** Creates a store with {@code slots} slots. The time span of its partitions depends on {@code lease}. */
    public PostgresChunkStore(Database database, Disk disk, long slots, Lease lease) {
        this.database = database;
        this.disk = disk;
        this.slotCounter = new SlotCounter(slots);
        this.pinnedParts = TableParts.ofChunks(database, disk);
        this.partitions = new ExpiryPartitions(database, lease, pinnedParts);
        this.sweeper = new PartitionSweeper(database, disk, partitions);
    }

    @Override
    public List<PutResult> put(List<Put> puts, Lease.Term term) {
        Map<ChunkId, PreparedPut> batch = new TreeMap<>();  // ascending, which avoids deadlocks
        Put.distinct(puts, term).forEach((id, put) -> batch.put(id, prepare(put)));
        Function<Put, PutResult> results = batch.isEmpty() ? _ -> null : store(batch, term);
        return puts.stream().map(put -> {
            if (!put.isAlive(term.now())) {
                return PutResult.refused(CHUNK_NOT_FOUND);
            }
            Put merged = batch.get(put.chunk().id()).put();
            return put.hasSameBytes(merged) ? results.apply(put) : PutResult.refused(ID_TAKEN);
        }).toList();
    }

    @Override
    public Map<ChunkId, GetResult> get(Collection<ChunkId> ids, Instant now) {
        return read(ids, now).orElseGet(() -> getAroundDamage(ids, now));
    }

    @Override
    public Optional<ChunkInfo> info(ChunkId id, Instant now) {
        return unlessCorrupt(() -> readInfo(id, now)).orElseThrow(() -> ChunkProblems.of(CHUNK_DAMAGED, id));
    }

    @Override
    public Map<ChunkId, Instant> renew(Collection<ChunkId> ids, Lease.Term term, boolean wereRead) {
        return database.inTransaction(connection -> {
            LeaseRows.renew(connection, ids, term, wereRead ? term.now() : null);
            Map<ChunkId, Instant> leases = new HashMap<>();
            Sql.each(connection, SELECT_LEASES, row -> leases.put(Columns.id(row, 1), Instants.instant(row, 2)),
                    Columns.uuids(connection, ids), term.now());
            return leases;
        });
    }

    @Override
    public Slots slots() {
        return database.autocommit(slotCounter::slots);
    }

    @Override
    public boolean sweep(Instant now) {
        return sweeper.step(now);
    }

    @Override
    public long due(Instant now) {
        return database.autocommit(connection ->
                Sql.first(connection, COUNT_DUE, row -> row.getLong(1), now).orElseThrow());
    }

    /** Returns the tables for the bytes of pinned chunks. The node runs them as a job. */
    public TableParts pinnedParts() {
        return pinnedParts;
    }

    /** Creates the partitions that writes need. A node calls this before it serves requests. */
    public void createPartitionsAhead(Instant now) {
        partitions.createAhead(now);
    }

    /** Whether a partition exists for chunks stored with this lease term. */
    public boolean isReady(Lease.Term term) {
        return partitions.at(term.until()).isPresent();
    }

    private Optional<ChunkInfo> readInfo(ChunkId id, Instant now) {
        return database.first(SELECT_LIVE, row -> {
            if (row.getBoolean(4)) {
                throw ChunkProblems.of(CHUNK_DAMAGED, id);
            }
            return new ChunkInfo(id, Digest.ofBytes(row.getBytes(1)), row.getInt(2),
                    Optional.of(Instants.instant(row, 3)).filter(until -> until.isAfter(now)));
        }, id.uuid(), now);
    }

    private Optional<Map<ChunkId, GetResult>> read(Collection<ChunkId> ids, Instant now) {
        return unlessCorrupt(() -> database.autocommit(connection -> new ReadTransaction(connection, now).get(ids)));
    }

    /** Reads the chunks again one by one, and refuses those that need a damaged page. */
    private Map<ChunkId, GetResult> getAroundDamage(Collection<ChunkId> ids, Instant now) {
        Map<ChunkId, GetResult> results = new HashMap<>();
        for (ChunkId id : ids) {
            results.putAll(read(List.of(id), now).orElseGet(() -> Map.of(id, refuseAsDamaged(id, now))));
        }
        return results;
    }

    /** The chunk stays unmarked if the damage is in its own row, or in the index that leads there. */
    private GetResult refuseAsDamaged(ChunkId id, Instant now) {
        unlessCorrupt(() -> database.update(ReadTransaction.MARK_DAMAGED, now, id.uuid()));
        return GetResult.refused(CHUNK_DAMAGED);
    }

    private Function<Put, PutResult> store(Map<ChunkId, PreparedPut> batch, Lease.Term term) {
        try {
            Function<Put, PutResult> results = disk.mayGrow()
                    ? storeConcurrently(batch, term).orElseGet(() -> storeExclusively(batch, term, _ -> true))
                    : storeExclusively(batch, term, this::tryReuseSpace);
            disk.recordChange(batch.values().stream().filter(one -> results.apply(one.put()).refusal().isEmpty())
                    .mapToLong(one -> one.chunk().size()).sum());
            return results;
        } catch (SqlFailure failure) {
            if (!failure.is(SqlFailure.DISK_FULL)) {
                throw failure;
            }
            disk.recordFull();
            return _ -> PutResult.refused(NO_FREE_SLOT);
        }
    }

    /** Returns empty, and stores nothing, if there may be too few slots or a pin is released. */
    private Optional<Function<Put, PutResult>> storeConcurrently(Map<ChunkId, PreparedPut> batch, Lease.Term term) {
        return database.inTransaction(connection -> {
            PutTransaction transaction = new PutTransaction(connection, term, slotCounter);
            if (transaction.put(batch)) {
                return Optional.of(transaction::result);
            }
            connection.rollback();
            return Optional.empty();
        });
    }

    private Function<Put, PutResult> storeExclusively(Map<ChunkId, PreparedPut> batch, Lease.Term term,
            Predicate<PreparedPut> fitsOnDisk) {
        return database.inTransaction(connection -> {
            PutTransaction transaction = new PutTransaction(connection, term, slotCounter);
            transaction.putExclusively(batch, fitsOnDisk);
            return transaction::result;
        });
    }

    /** Claims space that deleted files left in a table of pinned chunks; see {@link DiskSpaceJob}. */
    private boolean tryReuseSpace(PreparedPut prepared) {
        return ExpiryPartitions.isForPinned(prepared.expiryPartition()) && disk.tryReuse(prepared.chunk().size());
    }

    private PreparedPut prepare(Put put) {
        if (!put.pins().isEmpty()) {
            return new PreparedPut(put, partitions.forPinned());
        }
        return partitions.at(put.leasedUntil())
                .map(partition -> new PreparedPut(put, partition.number()))
                .orElseThrow(() -> NOT_READY.because(
                        "no partition exists yet for leases that end " + put.leasedUntil(), OUTAGE_RETRY));
    }
}
