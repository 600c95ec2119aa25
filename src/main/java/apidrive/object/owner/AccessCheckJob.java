package apidrive.object.owner;

import static apidrive.common.problem.Problem.UPLOAD_LOCKED;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import apidrive.common.gate.Admission;
import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends long requests whose client has lost its right. Even an upload whose commit would fail could
 * otherwise keep its slots, and its part of the quota, for days. Also checks cached credentials. Thread-safe.
 *
 * <p>Rejected: a check between reads, because a client can send bytes that are not part of the file.
 */
public final class AccessCheckJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(AccessCheckJob.class);
    private static final Duration INTERVAL = Duration.ofSeconds(4);  // twice this is less than ten seconds
    /** HTTP statuses. Other obstacles, such as a lock or a full quota, may be gone when the upload ends. */
    private static final Set<Integer> ACCESS_DENIED = Set.of(401, 403, 404);

    /** One running request. It is not cancelled after {@link #close}, which may be called twice. */
    public final class Watch implements AutoCloseable {
        private final Admission request;
        private final long startNanos = System.nanoTime();
        private final Runnable check;
        private volatile Runnable readCheck = () -> { };

        private Watch(Admission request, Runnable check) {
            this.request = request;
            this.check = check;
        }

        @Override
        public synchronized void close() {
            running.remove(this);
            outermost.remove(request, this);
        }

        private synchronized void cancel(ProblemException reason) {
            if (running.remove(this)) {
                request.cancel(reason);
            }
        }
    }

    private final Set<Watch> running = ConcurrentHashMap.newKeySet();
    private final Map<Admission, Watch> outermost = new ConcurrentHashMap<>();
    private final BooleanSupplier isDirectoryUp;

    public AccessCheckJob(BooleanSupplier isDirectoryUp) {
        this.isDirectoryUp = isDirectoryUp;
    }

    /**
     * Runs {@code check} on another thread every four seconds. If that denies access or throws UPLOAD_LOCKED, cancels
     * the request.
     */
    public Watch watch(Admission request, Runnable check) {
        Watch watch = new Watch(request, check);
        running.add(watch);
        if (!request.equals(Admission.NONE)) {
            outermost.putIfAbsent(request, watch);
        }
        return watch;
    }

    /** Also runs this check until a watched request ends, or reads its next file. */
    public void watchRead(Admission request, Runnable check) {
        Optional.ofNullable(outermost.get(request)).ifPresent(watch -> watch.readCheck = check);
    }

    @Override
    public String name() {
        return "access-check";
    }

    @Override
    public String description() {
        return "Ends running requests whose client has lost its access";
    }

    @Override
    public Duration step(Instant now) {
        for (Watch watch : running) {
            if (System.nanoTime() - watch.startNanos > INTERVAL.toNanos() && isDirectoryUp.getAsBoolean()) {
                check(watch);
            }
        }
        return INTERVAL;
    }

    private static void check(Watch watch) {
        try {
            watch.check.run();
            watch.readCheck.run();
        } catch (ProblemException e) {
            if (ACCESS_DENIED.contains(e.problem().status()) || UPLOAD_LOCKED.matches(e)) {
                watch.cancel(e);
            }
        } catch (SqlFailure e) {
            LOG.debug("a check of access is skipped, because the directory failed", e);
        } catch (RuntimeException e) {  // the other requests must still be checked
            LOG.warn("a check of access failed, and runs again in a few seconds", e);
        }
    }
}
