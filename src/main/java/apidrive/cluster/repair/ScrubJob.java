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
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.common.batch.Throttle;
import apidrive.common.job.Job;
import apidrive.common.job.Progress;
import apidrive.common.wire.ChunkId;
import com.google.common.collect.Lists;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads every chunk and verifies its bytes, all of them within {@link #PASS}. Damaged chunks are added to the heal
 * queue, so that this node fetches them again. The position is saved in the database. One step is one
 * {@link Batch}.
 */
public final class ScrubJob implements Job {
    /** The length of a pass. It is shorter than the promised 30 days, so the node may be off for some days. */
    static final Duration PASS = Duration.ofDays(21);
    private static final Logger LOG = LoggerFactory.getLogger(ScrubJob.class);
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** The position of a pass: the next page of a table, when the pass began, and whether it has read all tables. */
    public record Position(String table, long page, Instant began, boolean isFinished) {
        static Position start(Instant began) {
            return new Position("", 0, began, false);
        }

        private Position finished() {
            return new Position(table, page, began, true);
        }
    }

    /** Chunks that lie together, possibly none; the position after them; and its share of the pass, from 0 to 1. */
    public record Batch(List<ChunkId> ids, Position reached, double fraction) {
    }

    /** Finds the next chunks on the disk, and saves the position, so that a pass continues after a restart. */
    public interface Cursor {
        /** Returns the saved position; empty before the first pass. */
        Optional<Position> read();

        void write(Position position);

        /** Returns the chunks that follow a position; empty at the end of a pass. */
        Optional<Batch> next(Position position);
    }

    /** Reads chunks from the database without a cache, and marks damaged ones, like {@link ChunkStore#get}. */
    public interface Reader {
        Map<ChunkId, GetResult> read(List<ChunkId> ids, Instant now);
    }

    private final ClusterView network;
    private final Reader reader;
    private final HealQueue queue;
    private final Throttle throttle;
    private final Cursor cursor;
    private final AtomicLong checked = new AtomicLong();
    private final AtomicLong damaged = new AtomicLong();
    private volatile boolean isRequested;
    private volatile Optional<Progress> progress = Optional.empty();

    public ScrubJob(ClusterView network, Reader reader, HealQueue queue, Throttle throttle, Cursor cursor) {
        this.network = network;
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
        cursor.write(Position.start(Instant.EPOCH));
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
        return throttle.run(now, () -> checkBatch(now));
    }

    private Duration checkBatch(Instant now) {
        Position position = cursor.read().filter(saved -> isCurrent(saved, now)).orElse(Position.start(now));
        if (position.isFinished()) {
            return MAX_WAIT;
        }
        Optional<Batch> batch = cursor.next(position);
        if (batch.isEmpty()) {
            finishPass(position);
            return Duration.ZERO;
        }
        Lists.partition(batch.get().ids(), ChunkStore.MAX_GET).forEach(ids -> check(ids, now));
        cursor.write(batch.get().reached());
        return pace(batch.get(), now);
    }

    /** False if a new pass was requested or is due, or if the clock was set back. */
    private static boolean isCurrent(Position saved, Instant now) {
        boolean isNextDue = saved.isFinished() && !now.isBefore(saved.began().plus(PASS));
        return !isNextDue && !saved.began().equals(Instant.EPOCH) && !saved.began().isAfter(now);
    }

    private void check(List<ChunkId> ids, Instant now) {
        Map<ChunkId, GetResult> read = reader.read(ids, now);
        List<ChunkId> intact = ids.stream()
                .filter(id -> read.containsKey(id) && read.get(id).refusal().isEmpty()).toList();
        List<HealQueue.Hint> broken = ids.stream()
                .filter(id -> read.containsKey(id) && read.get(id).refusal().isPresent())
                .map(id -> new HealQueue.Hint(id, network.self(), Set.of())).toList();
        if (!broken.isEmpty()) {
            queue.add(broken, now);
            LOG.error("The scrub found damaged chunks count={}; the view apidrive_view.chunks shows them by "
                    + "damaged_at", broken.size());
        }
        checked.addAndGet(read.size());
        damaged.addAndGet(broken.size());
        throttle.consume(intact.stream().mapToLong(id -> read.get(id).stored().chunk().size()).sum(), now);
    }

    private void finishPass(Position position) {
        isRequested = false;
        progress = Optional.empty();
        cursor.write(position.finished());
        LOG.info("scrub finished a pass began={}", position.began());
    }

    /** Returns how long to wait so that the pass does not get ahead of schedule. */
    private Duration pace(Batch batch, Instant now) {
        double fraction = batch.fraction();
        progress = Optional.of(new Progress(Math.round(fraction * 100), 100, "percent"));
        if (isRequested) {
            return Duration.ZERO;
        }
        Duration due = Duration.ofMillis(Math.round(PASS.toMillis() * fraction));
        Duration ahead = due.minus(Duration.between(batch.reached().began(), now));
        if (ahead.isNegative()) {
            return Duration.ZERO;
        }
        return ahead.compareTo(MAX_WAIT) < 0 ? ahead : MAX_WAIT;
    }
}
