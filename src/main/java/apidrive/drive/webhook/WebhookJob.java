package apidrive.drive.webhook;

import static apidrive.common.problem.Problem.DIRECTORY_UNAVAILABLE;
import static apidrive.common.problem.Problem.NOT_READY;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import apidrive.common.batch.Bulkhead;
import apidrive.common.job.Job;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.Outage;
import apidrive.directory.features.webhook.Deliveries;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a thread for each webhook that has something to send. The thread ends when it has sent all, or fails. */
public final class WebhookJob implements Job, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookJob.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);  // that of the fold
    private static final int MAX_CONNECTIONS = 2;  // to the directory; the rest of the share is for other jobs

    private final Deliveries deliveries;
    private final Deliveries.Sender sender;
    private final Set<UUID> running = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(Threads.named("apidrive-webhook"));

    /** {@code database} must refuse to commit once another node runs this job. */
    public WebhookJob(Database database, Deliveries.Sender sender, InstantSource clock) {
        Bulkhead connections = new Bulkhead(MAX_CONNECTIONS, "too many webhooks wait for the directory");
        this.deliveries = new Deliveries(database.withLimit(connections::run), clock);
        this.sender = sender;
    }

    @Override
    public String name() {
        return "webhooks";
    }

    @Override
    public String description() {
        return "Sends events about changed files to the receivers of webhooks";
    }

    @Override
    public Duration step(Instant now) {
        deliveries.due(now).stream().filter(running::add).forEach(id -> threads.execute(() -> deliver(id)));
        return INTERVAL;
    }

    /** Does not wait for receivers: a message that was not confirmed is sent again. */
    @Override
    public void close() {
        threads.shutdownNow();
    }

    private void deliver(UUID id) {
        try {
            boolean hasMore = true;
            while (hasMore && !threads.isShutdown()) {
                hasMore = deliveries.deliver(id, sender);
            }
        } catch (RuntimeException e) {
            boolean isExpected = threads.isShutdown() || NOT_READY.matches(e) || DIRECTORY_UNAVAILABLE.matches(e);
            if (!isExpected && !Outage.logIfOutage(e)) {
                LOG.warn("webhook failed id={}", id, e);
            }
        } finally {
            running.remove(id);
        }
    }
}
