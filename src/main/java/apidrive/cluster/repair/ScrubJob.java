package apidrive.cluster.repair;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.chunk.ChunkStore;
import apidrive.chunk.GetResult;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.LocalChunks;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.common.batch.Throttle;
import apidrive.common.job.Job;
import apidrive.common.job.Progress;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads every chunk and verifies its bytes, all of them within {@link #PASS}. Damaged chunks are added to the heal
 * queue, so that this node fetches them again. The position is saved in the database. One step is a few chunks.
 */
public final class ScrubJob implements Job {
    /** The length of a pass. It is shorter than the promised 30 days, so the node may be off for some days. */
    static final Duration PASS = Duration.ofDays(21);
    private static final Logger LOG = LoggerFactory.getLogger(ScrubJob.class);
    private static final int BATCH = ChunkStore.MAX_GET;
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** The position of a pass: the last chunk that was read, and when the pass began. */
    public record Position(ChunkId after, Instant began) {
    }

    /** Saves the position, so that a pass continues after a restart. */
    public interface Cursor {
        /** Returns the saved position; empty before the first pass. */
        Optional<Position> read();

        void write(Position position);
    }

    /** Reads chunks from the database without a cache, and marks damaged ones, like {@link ChunkStore#get}. */
    public interface Reader {
        Map<ChunkId, GetResult> read(List<ChunkId> ids, Instant now);
    }

    private final ClusterView network;
    private final LocalChunks local;
    private final Reader reader;
    private final HealQueue queue;
    private final Throttle throttle;
    private final Cursor cursor;
    private final AtomicLong checked = new AtomicLong();
    private final AtomicLong damaged = new AtomicLong();
    private volatile boolean isRequested;
    private volatile Optional<Progress> progress = Optional.empty();

    public ScrubJob(ClusterView network, LocalChunks local, Reader reader, HealQueue queue, Throttle throttle,
            Cursor cursor) {
        this.network = network;
        this.local = local;
        this.reader = reader;
        this.queue = queue;
        this.throttle = throttle;
        this.cursor = cursor;
    }

    @Override
    public String name() {
        return "scrub";
    }

    @Override
    public String description() {
        return "Reads every chunk again and checks it against its digest";
    }

    /** Begins a new pass now, as fast as the throttle allows. */
    public void requestPass() {
        isRequested = true;
        cursor.write(new Position(ChunkId.LOWEST, Instant.EPOCH));
    }

    /** Returns how many chunks were checked since the start. */
    public long checked() {
        return checked.get();
    }

    /** Returns how many damaged chunks were found since the start. */
    public long damaged() {
        return damaged.get();
    }

    @Override
    public Optional<Progress> progress() {
        return progress;
    }

    @Override
    public Duration step(Instant now) {
        Duration pause = throttle.delay(now);
        if (!pause.isZero()) {
            return pause;
        }
        Position position = cursor.read().filter(saved -> !saved.began().isAfter(now))
                .orElse(new Position(ChunkId.LOWEST, now));
        if (position.began().equals(Instant.EPOCH)) {
            position = new Position(ChunkId.LOWEST, now);
        }
        List<InventoryEntry> page = local.inventory().list(List.of(IdPrefix.ALL), position.after(), BATCH, now);
        if (page.isEmpty()) {
            return finishPass(position, now);
        }
        check(page.stream().map(InventoryEntry::id).toList(), now);
        Position reached = new Position(page.get(page.size() - 1).id(), position.began());
        cursor.write(reached);
        return pace(reached, now);
    }

    private void check(List<ChunkId> ids, Instant now) {
        Map<ChunkId, GetResult> read = reader.read(ids, now);
        List<ChunkId> intact = ids.stream()
                .filter(id -> read.containsKey(id) && read.get(id).refusal().isEmpty()).toList();
        List<HealQueue.Hint> broken = ids.stream()
                .filter(id -> read.containsKey(id) && read.get(id).refusal().isPresent())
                .map(id -> new HealQueue.Hint(id, network.self(), Set.of())).toList();
        local.inventory().markVerified(intact, now);
        if (!broken.isEmpty()) {
            queue.add(broken, now);
            LOG.error("The scrub found damaged chunks count={}; the view apidrive_view.chunks shows them by "
                    + "damaged_at", broken.size());
        }
        checked.addAndGet(ids.size());
        damaged.addAndGet(broken.size());
        throttle.consume(intact.stream().mapToLong(id -> read.get(id).stored().chunk().size()).sum(), now);
    }

    private Duration finishPass(Position position, Instant now) {
        isRequested = false;
        progress = Optional.empty();
        Instant next = position.began().plus(PASS);
        if (!now.isBefore(next)) {
            LOG.info("scrub begins a new pass, the last began at {}", position.began());
            cursor.write(new Position(ChunkId.LOWEST, now));
            return Duration.ZERO;
        }
        return MAX_WAIT;
    }

    /**
     * Returns how long to wait so that the pass does not get ahead of schedule. Ids are uniformly distributed, so the
     * last id shows what fraction is done.
     */
    private Duration pace(Position reached, Instant now) {
        double fraction = (reached.after().uuid().getMostSignificantBits() >>> 1) / (double) Long.MAX_VALUE;
        progress = Optional.of(new Progress(Math.round(fraction * 100), 100, "percent"));
        if (isRequested) {
            return Duration.ZERO;
        }
        Duration due = Duration.ofMillis(Math.round(PASS.toMillis() * fraction));
        Duration ahead = due.minus(Duration.between(reached.began(), now));
        if (ahead.isNegative()) {
            return Duration.ZERO;
        }
        return ahead.compareTo(MAX_WAIT) < 0 ? ahead : MAX_WAIT;
    }
}
