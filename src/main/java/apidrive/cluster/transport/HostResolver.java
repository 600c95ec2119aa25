package apidrive.cluster.transport;

import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import apidrive.common.job.Threads;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** Resolves the host names of peers in the background, to addresses that {@link PeerAddress} allows. Thread-safe. */
final class HostResolver implements AutoCloseable {
    private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration DNS_CACHE_TTL = Duration.ofSeconds(30);
    private static final Duration THREAD_KEEP_ALIVE = Duration.ofSeconds(5);
    private static final int MAX_HOSTS = 10_000;
    private static final int RESOLVERS = 4;

    private final PeerAddress addresses;
    private final ScheduledExecutorService timer;
    private final ThreadPoolExecutor resolvers = new ThreadPoolExecutor(RESOLVERS, RESOLVERS,
            THREAD_KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            Threads.named("apidrive-peer-resolver"));
    private final Cache<String, CompletableFuture<InetAddress[]>> resolved = Caffeine.newBuilder()
            .maximumSize(MAX_HOSTS).expireAfterWrite(DNS_CACHE_TTL).executor(Runnable::run).build();

    /** {@code timer} ends look-ups that take too long; the caller shuts it down. */
    HostResolver(PeerAddress addresses, ScheduledExecutorService timer) {
        this.addresses = addresses;
        this.timer = timer;
        resolvers.allowCoreThreadTimeOut(true);
    }

    /** Resolves a host. Concurrent callers share one look-up; results are cached briefly, failures are not. */
    CompletableFuture<InetAddress[]> resolve(String host) {
        CompletableFuture<InetAddress[]> known = resolved.getIfPresent(host);
        if (known != null) {
            return known;
        }
        CompletableFuture<InetAddress[]> lookup = new CompletableFuture<>();
        CompletableFuture<InetAddress[]> running = resolved.asMap().putIfAbsent(host, lookup);
        if (running != null) {
            return running;
        }
        Future<?> timeoutTask = timer.schedule(() ->
                lookup.completeExceptionally(new PeerFailure(PeerFailure.Kind.UNREACHABLE,
                "the name " + host + " was not resolved in time", null)), RESOLVE_TIMEOUT.toNanos(),
                TimeUnit.NANOSECONDS);
        lookup.whenComplete((found, failure) -> {
            timeoutTask.cancel(false);
            if (failure != null) {
                resolved.asMap().remove(host, lookup);
            }
        });
        resolvers.execute(() -> {
            try {
                lookup.complete(addresses.resolve(host));
            } catch (RuntimeException failure) {
                lookup.completeExceptionally(failure);
            }
        });
        return lookup;
    }

    /** Returns the cached addresses of a host, or else blocks to resolve it. Throws {@link PeerFailure}. */
    InetAddress[] checkedAddresses(String host) {
        CompletableFuture<InetAddress[]> known = resolved.getIfPresent(host);
        InetAddress[] found = known == null || known.isCompletedExceptionally() ? null : known.getNow(null);
        return found == null ? addresses.resolve(host) : found.clone();
    }

    @Override
    public void close() {
        resolvers.shutdownNow();
    }
}
