package apidrive.postgres.failover;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import apidrive.common.job.Threads;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.ServerAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries the ports of the standbys. A standby only connects to others, so a firewall in front of it would otherwise
 * go unnoticed until it becomes the primary. Thread-safe.
 */
final class PortCheck implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PortCheck.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int FAILURES = 4;  // by then a standby that is merely down is no longer at work

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Threads.named("apidrive-port-check"));
    private final Supplier<List<Server>> standbys;
    private volatile Map<UUID, Integer> failures = Map.of();

    private PortCheck(Supplier<List<Server>> standbys) {
        this.standbys = standbys;
    }

    static PortCheck start(Supplier<List<Server>> standbys) {
        PortCheck check = new PortCheck(standbys);
        check.timer.scheduleWithFixedDelay(check::tryAll, 0, INTERVAL.toSeconds(), TimeUnit.SECONDS);
        return check;
    }

    /** Returns the standbys that have accepted no connection for about 20 seconds. */
    Set<UUID> unreachable() {
        return failures.entrySet().stream().filter(entry -> entry.getValue() >= FAILURES).map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    private void tryAll() {
        Map<UUID, Integer> next = new HashMap<>();
        for (Server standby : standbys.get()) {
            ServerAddress address = standby.address();
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
            } catch (IOException e) {
                next.put(standby.id(), failures.getOrDefault(standby.id(), 0) + 1);
                if (next.get(standby.id()) == FAILURES) {
                    LOG.warn("A standby of the directory could not take over, because its port cannot be reached. "
                            + "host={} port={} cause={}", address.host(), address.port(), e.getMessage());
                }
            }
        }
        failures = next;
    }
}
