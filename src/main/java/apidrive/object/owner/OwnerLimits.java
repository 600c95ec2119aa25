package apidrive.object.owner;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.chunk.Slots;
import apidrive.chunk.postgres.LeaseOwnerTable;
import apidrive.cluster.replication.LeaseOwners;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.Formats;
import apidrive.common.wire.ChunkId;
import com.google.common.primitives.Longs;

/**
 * Decides whether an owner may store more outside private spaces. A refusal is QUOTA_EXCEEDED, with advice for the
 * client, or BUSY if waiting may help. Thread-safe.
 */
public final class OwnerLimits {
    /** The bytes that one owner's rows may take in the directory: a quarter of what a public space may have. */
    private static final long MAX_ROW_BYTES = 250_000_000;
    private static final long MIN_ROW_BYTES = 16_000_000;  // as in a private space
    private static final double WITH_TRASH = 1.5;  // times the limit on rows
    /** Beyond the quota, so that small uploads get the exact answer of their commit. */
    private static final long RUNNING_TOLERANCE = 16 << 20;
    /** What a file takes beyond its size: the rows of its root and of its last leaf. */
    private static final long CHUNK_ROW_BYTES = 2 * Slots.room(0);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private interface Limit {
        /** {@code metered} returns the bytes of an id that are not in the directory. */
        Optional<ProblemException> refusal(Function<String, Long> metered);
    }

    private final StrangersShare share;
    private final LeaseOwners leases;
    private final PeerUploads peers;
    private final DeletedDataJob deleted;
    private final OverQuotaJob overQuota;
    private final Balances balances;
    private final Meter meter = new Meter();
    private final AtomicBoolean wasAsked = new AtomicBoolean();
    private final Object counting = new Object();

    public OwnerLimits(StrangersShare share, LeaseOwners leases, PeerUploads peers, OwnerUsage usage,
            DeletedDataJob deleted, OverQuotaJob overQuota, BooleanSupplier isDirectoryUp) {
        this.share = share;
        this.leases = leases;
        this.peers = peers;
        this.deleted = deleted;
        this.overQuota = overQuota;
        this.balances = new Balances(usage, isDirectoryUp);
    }

    /** The routes through which peers learn of the uploads that run on this node. */
    public List<PeerRoute> routes() {
        return peers.routes(meter::running);
    }

    /**
     * Checks an upload to any place before it gets a pin, or adds to one. May wait, but runs no statement. A stranger
     * gets no extra copies: a chunk would keep them for as long as any other file contains it.
     */
    public void admitPin(Owner owner, WriteConcern writeConcern) {
        if (owner.isStranger() && share.isExempt(owner)) {
            return;
        }
        deleted.requireAllowed(owner);
        if (owner.isStranger() && leases.isAboveDefault(writeConcern.copies())) {
            throw QUOTA_EXCEEDED.because("without signing in, files and objects get at most the default number of "
                    + "copies; ask for fewer, or sign in");
        }
    }

    /** Checks a move to a space like an upload, because the bytes count against that space once they are deleted. */
    public void admitTransfer(Owner space, Owner client) {
        overQuota.admitMove(space, client);
        deleted.requireAllowed(space);
    }

    /**
     * Begins an upload to a private space. The running uploads of one client there share its {@code room}, or else its
     * whole {@code quota}, because each of them may replace another file. The quota is read only if it is needed.
     * All addresses count as one client, because the user of a link can have many.
     */
    public Reservation reserveIn(Owner space, Owner client, long room, Supplier<Long> quota) {
        return reserveTogether(client.isStranger() ? Owner.STRANGERS : client.id(), space, client, room, quota);
    }

    private Reservation reserveTogether(String group, Owner space, Owner client, long room, Supplier<Long> quota) {
        overQuota.admit(space, client, CHUNK_ROW_BYTES);  // also for an empty upload, which gets a chunk
        Owner both = Owner.of(space.id() + "/" + group);
        boolean hasQuota = room != Long.MAX_VALUE;
        AtomicLong limit = new AtomicLong(room);
        return new Reservation(Optional.of(new Reservation.Counter() {
            @Override
            public void add(long bytes) {
                deleted.admit(client, Optional.of(space), bytes);
                overQuota.admit(space, client, bytes);
                if (hasQuota) {
                    begin(both, bytes, metered -> runningRefusal(metered.apply(both.id()) + bytes, limit.get()),
                            () -> limit.set(Math.max(room, quota.get())));
                }
                overQuota.addRunning(space, bytes);
            }

            @Override
            public void subtract(long bytes) {
                overQuota.addRunning(space, -bytes);
                if (hasQuota) {
                    meter.end(both, bytes, false);
                }
            }
        }));
    }

    /**
     * Begins to pin an existing object for a public file. The running ones of an owner share its whole limit, and not
     * what is left of it, because the object may count there already.
     */
    public Reservation reservePinning(Owner space, Owner owner) {
        if (isExempt(owner)) {
            return new Reservation(Optional.empty());
        }
        long limit = (owner.isStranger() ? share.ofOneAddress() : balances.read(owner).quota()).orElse(Long.MAX_VALUE);
        return reserveTogether(owner.id(), space, owner, limit, () -> limit);
    }

    /** Begins an upload of {@code length} bytes, or -1 if that is unknown. Refuses it now if it cannot fit. */
    public Reservation reserve(Owner owner, long length) {
        if (isExempt(owner)) {
            return new Reservation(Optional.empty());
        }
        overQuota.admit(owner, owner, CHUNK_ROW_BYTES);
        balances.read(owner);
        require(refusal(owner, cost(owner, length), meter::leased));
        return new Reservation(Optional.of(new Reservation.Counter() {
            @Override
            public void add(long bytes) {
                deleted.admit(owner, Optional.empty(), bytes);  // a client can have many uploads admitted in advance
                overQuota.admit(owner, owner, bytes);
                begin(owner, bytes, metered -> refusal(owner, bytes, metered), this::refresh);
                overQuota.addRunning(owner, bytes);
            }

            @Override
            public void subtract(long bytes) {
                overQuota.addRunning(owner, -bytes);
                meter.end(owner, bytes, false);
            }

            @Override
            public void refresh() {
                balances.read(owner);
            }
        }));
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
        if (refusal(owner, bytes, this::metered).isPresent() && leases.has(owner, id, writeConcern.copies())) {
            return () -> { };
        }
        overQuota.admit(owner, owner, bytes);
        begin(owner, bytes, metered -> refusal(owner, bytes, metered), () -> {
            synchronized (counting) {
                if (meter.hasUncounted(owner)) {
                    meter.count(leases::count);
                }
            }
        });
        return () -> meter.end(owner, bytes, true);
    }

    /**
     * Checks a transaction that has written its rows. An owner that is above its limit may still replace data.
     *
     * @param isReserved whether a {@link Reservation} covers what it adds; other transactions wait for each other
     * @param upcoming   the size of an upload that it begins; else -1
     */
    public void check(Connection connection, Owner owner, boolean isReserved, long upcoming) throws SQLException {
        if (isExempt(owner)) {
            return;
        }
        if (!isReserved) {
            OwnerUsage.lock(connection, owner);
        }
        OwnerUsage.Balance balance = OwnerUsage.balance(connection, owner);
        if (balance.rowBytes() > rowLimit(owner, balance)) {
            throw QUOTA_EXCEEDED.because("you have too many public files and objects, or have changed them too often; "
                    + "delete some, or try again in two days");
        }
        if (balance.hasGrown()) {
            long more = upcoming < 0 ? 0 : cost(owner, upcoming) - cost(owner, 0);
            require(owner.isStranger()
                    ? refusal(balance.used() + more + meter.leased(owner.id()),
                            balance.ofAll() + more + meter.leased(Owner.STRANGERS))
                    : balance.quota().filter(quota -> balance.used() + more + meter.leased(owner.id()) > quota)
                            .map(quota -> overQuota()));
        }
        balances.remember(owner, balance);
    }

    /**
     * Notes what a transaction has deleted, so that the owner can store chunks again at once. Refuses only a move to
     * the trash, which adds rows and frees none, of an owner whose rows are far above their limit.
     */
    public void checkDeletion(Connection connection, Owner owner, boolean isToTrash) throws SQLException {
        if (isExempt(owner)) {
            return;
        }
        OwnerUsage.Balance balance = OwnerUsage.balance(connection, owner);
        if (isToTrash && balance.rowBytes() > WITH_TRASH * rowLimit(owner, balance)) {
            throw QUOTA_EXCEEDED.because("you have too many public files and folders in the trash; empty the trash, "
                    + "or delete without it");
        }
        balances.remember(owner, balance);
    }

    /** Counts the bytes that a transaction adds to the log of a public space. */
    public void addLog(Connection connection, Owner owner, long bytes) throws SQLException {
        if (bytes > 0 && !isExempt(owner)) {
            OwnerUsage.addLog(connection, owner, bytes);
        }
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

    /** The log counts against no share or quota, so this limit follows them. */
    private long rowLimit(Owner owner, OwnerUsage.Balance balance) {
        Optional<Long> allowed = owner.isStranger() ? share.ofOneAddress() : balance.quota();
        return Longs.constrainToRange(allowed.orElse(MAX_ROW_BYTES), MIN_ROW_BYTES, MAX_ROW_BYTES);
    }

    /**
     * Counts bytes that are being sent. {@code update} runs before a refusal, which may rest on old numbers. If only
     * uploads on other nodes are in the way, throws BUSY: they may have just committed, or be about to time out.
     */
    private void begin(Owner owner, long bytes, Limit limit, Runnable update) {
        BooleanSupplier fits = () -> limit.refusal(this::metered).isEmpty();
        peers.poll();
        if (meter.tryBegin(owner, bytes, fits)) {
            return;
        }
        update.run();
        Set<String> ids = owner.isStranger() ? Set.of(owner.id(), Owner.STRANGERS) : Set.of(owner.id());
        while (!meter.tryBegin(owner, bytes, fits)) {
            require(limit.refusal(meter::used));
            if (peers.confirm(ids) && !fits.getAsBoolean()) {
                throw BUSY.because("running or interrupted uploads on other servers take the room for this one; try "
                        + "again when they have ended", RETRY);
            }
        }
    }

    /** Returns the bytes of the leased chunks of an id, and those that it is sending to any node. */
    private long metered(String id) {
        return meter.used(id) + peers.bytes(id);
    }

    private Optional<ProblemException> refusal(Owner owner, long bytes, Function<String, Long> metered) {
        long own = metered.apply(owner.id()) + bytes;
        if (!owner.isStranger()) {
            return own > balances.room(owner) ? Optional.of(overQuota()) : Optional.empty();
        }
        return refusal(balances.used(owner.id()) + own,
                balances.used(Owner.STRANGERS) + metered.apply(Owner.STRANGERS) + bytes);
    }

    private Optional<ProblemException> refusal(long ofAddress, long ofAll) {
        return share.ofOneAddress().filter(limit -> ofAddress > limit)
                .map(limit -> QUOTA_EXCEEDED.because("without signing in, one address may store "
                        + Formats.bytes(limit) + " here, where a single chunk counts as 66 kB and a file as 5 kB more "
                        + "than its size; sign in, or delete files and empty the trash"))
                .or(() -> share.ofAll().filter(limit -> ofAll > limit).map(limit -> QUOTA_EXCEEDED.because(
                        "clients that have not signed in have used up their share of this drive; sign in")));
    }

    private static Optional<ProblemException> runningRefusal(long running, long limit) {
        return running - RUNNING_TOLERANCE <= limit ? Optional.empty() : Optional.of(QUOTA_EXCEEDED.because(
                "the running uploads together do not fit into the quota; delete files, or ask an administrator for "
                        + "more space"));
    }

    private static ProblemException overQuota() {
        return QUOTA_EXCEEDED.because("this does not fit into your quota, which also counts your public files, "
                + "objects, chunks and unfinished uploads; delete some, or ask an administrator for more space");
    }

    /** The same rule as the function {@code directory.cost}. */
    private static long cost(Owner owner, long size) {
        if (size < 0 || !owner.isStranger()) {
            return Math.max(0, size);
        }
        return size + CHUNK_ROW_BYTES;
    }

    private static void require(Optional<ProblemException> refusal) {
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }
}
