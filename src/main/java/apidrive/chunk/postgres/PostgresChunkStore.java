package apidrive.chunk.postgres;

import static apidrive.problem.Problem.CHUNK_DAMAGED;
import static apidrive.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.problem.Problem.ID_TAKEN;
import static apidrive.problem.Problem.NOT_READY;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

import apidrive.chunk.ChunkInfo;
import apidrive.chunk.ChunkProblems;
import apidrive.chunk.ChunkStore;
import apidrive.chunk.GetResult;
import apidrive.chunk.Lease;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.chunk.Slots;
import apidrive.sql.Database;
import apidrive.sql.Instants;
import apidrive.sql.Sql;
import apidrive.wire.ChunkId;
import apidrive.wire.Digest;

/** Chunks as rows of {@code chunk} and {@code chunk_data}; their expiry is {@link PartitionSweeper}'s. */
public final class PostgresChunkStore implements ChunkStore {
    private static final Duration OUTAGE_RETRY = Duration.ofSeconds(5);

    private static final String SELECT_LIVE = """
            SELECT digest, size, leased_until, damaged_at IS NOT NULL
              FROM apidrive.chunk WHERE id = ? AND (is_pinned OR leased_until > ?)""";
    private static final String SELECT_LEASES = """
            SELECT id, leased_until FROM apidrive.chunk WHERE id = ANY (?) AND leased_until > ? AND damaged_at IS NULL""";
    private static final String COUNT_DUE = """
            SELECT count(*) FROM apidrive.chunk
             WHERE expiry_partition IN (SELECT expiry_partition FROM apidrive.expiry_partition WHERE ends_at <= ?)""";

    private final Database database;
    private final SlotCounter ledger;
    private final ExpiryPartitions expiryPartitions;
    private final PartitionSweeper sweep;

    /** Creates a store with {@code slots} slots. The length of its partitions depends on {@code lease}. */
    public PostgresChunkStore(Database database, long slots, Lease lease) {
        this.database = database;
        this.ledger = new SlotCounter(slots);
        this.expiryPartitions = new ExpiryPartitions(database, lease);
        this.sweep = new PartitionSweeper(database, expiryPartitions);
    }

    @Override
    public List<PutResult> put(List<Put> puts, Lease.Term term) {
        Map<ChunkId, PreparedPut> arrivals = new TreeMap<>();  // ascending, which avoids deadlocks
        Put.distinct(puts, term).forEach((id, put) -> arrivals.put(id, arrival(put)));
        Function<Put, PutResult> results = arrivals.isEmpty() ? put -> null : store(arrivals, term);
        return puts.stream().map(put -> !put.isAlive(term.now()) ? PutResult.refused(CHUNK_NOT_FOUND)
                : put.isOfSameBytes(arrivals.get(put.chunk().id()).put()) ? results.apply(put) : PutResult.refused(ID_TAKEN)).toList();
    }

    @Override
    public Map<ChunkId, GetResult> get(Collection<ChunkId> ids, Instant now) {
        return database.autocommit(connection -> new ReadTransaction(connection, now).get(ids));
    }

    @Override
    public Optional<ChunkInfo> info(ChunkId id, Instant now) {
        return database.autocommit(connection -> Sql.first(connection, SELECT_LIVE, row -> {
            if (row.getBoolean(4)) {
                throw ChunkProblems.of(CHUNK_DAMAGED, id);
            }
            return new ChunkInfo(id, Digest.ofBytes(row.getBytes(1)), row.getInt(2),
                    Optional.of(Instants.instant(row, 3)).filter(until -> until.isAfter(now)));
        }, id.uuid(), now));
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
        return new Slots(ledger.total(), database.autocommit(ledger::used));
    }

    @Override
    public boolean sweep(Instant now) {
        return sweep.step(now);
    }

    @Override
    public long due(Instant now) {
        return database.autocommit(connection ->
                Sql.first(connection, COUNT_DUE, row -> row.getLong(1), now).orElseThrow());
    }

    /** Creates the partitions that stores need. A node calls this before it serves requests. */
    public void openAhead(Instant now) {
        expiryPartitions.openAhead(now);
    }

    /** Whether there is a partition for chunks that are stored at {@code term}. */
    public boolean isReady(Lease.Term term) {
        return expiryPartitions.at(term.until()).isPresent();
    }

    private Function<Put, PutResult> store(Map<ChunkId, PreparedPut> arrivals, Lease.Term term) {
        return database.inTransaction(connection -> {
            PutTransaction work = new PutTransaction(connection, term, ledger);
            if (work.put(arrivals)) {
                return Optional.<Function<Put, PutResult>>of(work::result);
            }
            connection.rollback();
            return Optional.<Function<Put, PutResult>>empty();
        }).orElseGet(() -> database.inTransaction(connection -> {
            PutTransaction work = new PutTransaction(connection, term, ledger);
            work.putAlone(arrivals);
            return work::result;
        }));
    }

    private PreparedPut arrival(Put put) {
        return new PreparedPut(put, !put.pins().isEmpty() ? ExpiryPartitions.PINNED : expiryPartitions.at(put.leasedUntil()).orElseThrow(() ->
                NOT_READY.because("no partition was made yet for leases that end " + put.leasedUntil(), OUTAGE_RETRY)).number());
    }
}
