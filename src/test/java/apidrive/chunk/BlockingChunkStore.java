package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

import apidrive.common.wire.ChunkId;

/** Wraps a store, so that a test can count its calls, block them, and let them through one by one. */
public final class BlockingChunkStore implements ChunkStore {
    private static final int ALL = 1_000_000;

    private final ChunkStore store;
    private final List<Integer> puts = new CopyOnWriteArrayList<>();
    private final List<Integer> renewals = new CopyOnWriteArrayList<>();
    private final List<Integer> gets = new CopyOnWriteArrayList<>();
    private final Semaphore readPermits = new Semaphore(ALL);
    private final Semaphore arrivedReads = new Semaphore(0);
    private final Semaphore putPermits = new Semaphore(ALL);
    private final Semaphore arrivedPuts = new Semaphore(0);
    private volatile boolean renewalsAreBroken;
    private volatile boolean readsAreBroken;

    public BlockingChunkStore(ChunkStore store) {
        this.store = store;
    }

    /** From now on a put waits for {@link #letThrough}. */
    public void hold() {
        putPermits.drainPermits();
        arrivedPuts.drainPermits();
    }

    public void letThrough(int count) {
        putPermits.release(count);
    }

    public void letAllThrough() {
        putPermits.release(ALL);
    }

    /** Waits for the next put. */
    public void awaitPut() {
        acquire(arrivedPuts);
    }

    /** From now on a get waits for {@link #letReadThrough}. */
    public void holdReads() {
        readPermits.drainPermits();
    }

    public void letReadThrough(int count) {
        readPermits.release(count);
    }

    /** Waits for the next get. */
    public void awaitRead() {
        acquire(arrivedReads);
    }

    /** Sets whether a get throws. */
    public void breakReads(boolean broken) {
        readsAreBroken = broken;
    }

    /** The number of ids in each get, in order. */
    public List<Integer> gets() {
        return gets;
    }

    /** Sets whether a renewal throws. */
    void breakRenewals(boolean broken) {
        renewalsAreBroken = broken;
    }

    /** The number of chunks in each put, in order. */
    public List<Integer> puts() {
        return puts;
    }

    /** The number of ids in each renewal, in order. */
    List<Integer> renewals() {
        return renewals;
    }

    @Override
    public List<PutResult> put(List<Put> chunks, Lease.Term term) {
        puts.add(chunks.size());
        arrivedPuts.release();
        acquire(putPermits);
        return store.put(chunks, term);
    }

    @Override
    public Map<ChunkId, GetResult> get(Collection<ChunkId> ids, Instant now) {
        gets.add(ids.size());
        arrivedReads.release();
        acquire(readPermits);
        if (readsAreBroken) {
            throw new IllegalStateException("reads are broken");
        }
        return store.get(ids, now);
    }

    @Override
    public Optional<ChunkInfo> info(ChunkId id, Instant now) {
        return store.info(id, now);
    }

    @Override
    public Map<ChunkId, Instant> renew(Collection<ChunkId> ids, Lease.Term term, boolean wereRead) {
        if (renewalsAreBroken) {
            throw new IllegalStateException("renewals are broken");
        }
        renewals.add(ids.size());
        return store.renew(ids, term, wereRead);
    }

    @Override
    public Slots slots() {
        return store.slots();
    }

    @Override
    public boolean sweep(Instant now) {
        return store.sweep(now);
    }

    @Override
    public long due(Instant now) {
        return store.due(now);
    }

    private static void acquire(Semaphore semaphore) {
        try {
            semaphore.acquire();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
