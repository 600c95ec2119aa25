package apidrive.object.owner;

import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import apidrive.chunk.postgres.LeaseOwnerTable;
import apidrive.cluster.replication.LeaseOwners;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.Formats;
import apidrive.common.wire.ChunkId;

/** Decides whether an owner may store more outside private spaces. A refusal is QUOTA_EXCEEDED. Thread-safe. */
public final class OwnerLimits {
    private final StrangersShare share;
    private final LeaseOwners leases;
    private final Balances balances;
    private final Meter meter = new Meter();
    private final AtomicBoolean wasAsked = new AtomicBoolean();
    private final Object counting = new Object();

    public OwnerLimits(StrangersShare share, LeaseOwners leases, OwnerUsage usage, BooleanSupplier isDirectoryUp) {
        this.share = share;
        this.leases = leases;
        this.balances = new Balances(usage, isDirectoryUp);
    }

    /** Refuses extra copies to a stranger: a chunk would keep them for as long as any other file contains it. */
    public void requireCopies(Owner owner, WriteConcern writeConcern) {
        if (owner.isStranger() && !share.isExempt(owner) && leases.isAboveDefault(writeConcern.copies())) {
            throw QUOTA_EXCEEDED.because("without signing in, files and objects get at most the default number of "
                    + "copies; ask for fewer, or sign in");
        }
    }

    /** Asks the directory how large the owner's next upload may be. Only the {@link #check} of its commit is exact. */
    public Room room(Owner owner) {
        return isExempt(owner) ? Room.UNLIMITED : room(owner, balances.read(owner), meter::leased);
    }

    /**
     * Admits a single chunk. Never waits for a directory that is away, and for a stranger does not ask it at all.
     *
     * @return what to run once when the write ends. A failed one counts until the next count too: it may leave copies
     */
    public Runnable admitChunk(Owner owner, ChunkId id, WriteConcern writeConcern) {
        if (isExempt(owner)) {
            return () -> { };
        }
        if (!owner.isStranger()) {
            balances.readIfStale(owner);
        }
        long bytes = leases.bytesOfChunk(writeConcern.copies());
        Supplier<Room> room = () -> room(owner, balances.lastKnown(owner), meter::used);
        if (!room.get().fits(bytes)) {
            if (leases.has(owner, id, writeConcern.copies())) {
                return () -> { };
            }
            replaceEstimate(owner);
        }
        meter.begin(owner, bytes, room);
        return () -> meter.end(owner, bytes);
    }

    /**
     * Checks a transaction that has written its rows. An owner that is above its limit may still replace and delete
     * data. Call this last: other transactions of an owner with a limit wait from here until the commit.
     *
     * @param upcoming the size of an upload that the transaction begins; else 0
     */
    public void check(Connection connection, Owner owner, long upcoming) throws SQLException {
        if (isExempt(owner)) {
            return;
        }
        OwnerUsage.lock(connection, owner);
        OwnerUsage.Balance balance = OwnerUsage.balance(connection, owner);
        if (balance.hasGrown()) {
            room(owner, balance, meter::leased).require(upcoming);
        }
        balances.remember(owner, balance);
    }

    /** Counts the chunks on all nodes, and exchanges the counts with the directory. Returns them by owner. */
    public Map<String, LeaseOwnerTable.Count> recount() {
        Map<String, LeaseOwnerTable.Count> count;
        synchronized (counting) {
            count = meter.count(leases::count);
        }
        balances.exchange(count);
        return count;
    }

    /** Whether an owner with a limit has tried to store something since the last call. */
    boolean pollActivity() {
        return wasAsked.getAndSet(false);
    }

    private boolean isExempt(Owner owner) {
        boolean isExempt = share.isExempt(owner);
        if (!isExempt) {
            wasAsked.set(true);
        }
        return isExempt;
    }

    /** A refusal must not rest on an estimate, which counts a chunk twice if it was stored twice. */
    private void replaceEstimate(Owner owner) {
        synchronized (counting) {
            if (meter.hasUncounted(owner)) {
                meter.count(leases::count);
            }
        }
    }

    /** {@code chunks} returns the bytes of the single chunks of an id, which the ledger does not have. */
    private Room room(Owner owner, OwnerUsage.Balance balance, ToLongFunction<String> chunks) {
        long own = balance.used() + chunks.applyAsLong(owner.id());
        if (!owner.isStranger()) {
            return balance.quota().map(quota -> new Room(quota - own, OwnerLimits::overQuota)).orElse(Room.UNLIMITED);
        }
        long all = balance.ofAll() + chunks.applyAsLong(Owner.STRANGERS);
        Optional<Room> ofAddress = share.ofOneAddress()
                .map(limit -> new Room(left(limit, own, balance.deleted()), () -> overShare(limit)));
        Optional<Room> ofAll = share.ofAll()
                .map(limit -> new Room(left(limit, all, balance.deletedOfAll()), OwnerLimits::overShareOfAll));
        return Stream.concat(ofAddress.stream(), ofAll.stream()).min(Comparator.comparingLong(Room::bytes))
                .orElse(Room.UNLIMITED);
    }

    /** What strangers have deleted may take as much as their share again. Beyond that, it counts against the share. */
    private static long left(long share, long used, long deleted) {
        return share - used - Math.max(0, deleted - share);
    }

    private static ProblemException overQuota() {
        return QUOTA_EXCEEDED.because("this does not fit into your quota, which also counts your public files, "
                + "objects, chunks and unfinished uploads; delete some, or ask an administrator for more space");
    }

    private static ProblemException overShare(long limit) {
        return QUOTA_EXCEEDED.because("without signing in, one address may store " + Formats.bytes(limit)
                + " here, where a single chunk counts as 66 kB and a file as 4 kB more than its size; sign in, or "
                + "delete files and empty the trash; after large deletions, the room returns within two days");
    }

    private static ProblemException overShareOfAll() {
        return QUOTA_EXCEEDED.because("clients that have not signed in have used up their share of this drive; "
                + "sign in");
    }
}
