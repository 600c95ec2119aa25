package apidrive.http.connection;

import static apidrive.common.problem.Problem.NOT_READY;

import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;

import apidrive.common.config.Timings;
import apidrive.http.Answer;
import apidrive.http.limit.ClientAddresses;
import apidrive.http.route.Route;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first filter of the node: turns each request into an {@link Exchange}, which passes the {@link Gate}.
 * The rest of the chain runs after this filter has returned, so it must not be the container's chain.
 */
public final class GateFilter implements Filter {
    /** The attribute of each request that has reached this filter. */
    public static final String REACHED = "apidrive.reached";
    private static final Logger LOG = LoggerFactory.getLogger(GateFilter.class);
    private static final long STOP_SECONDS = 2;
    private static final long CHECK_MILLIS = 250;
    /** Of usually 200. Chunk requests wait for peers, so two nodes without a free thread would wait for each other. */
    private static final int CONTAINER_THREADS = 64;

    private final ExecutorService threads = Executors.newCachedThreadPool(task -> thread(task, "apidrive-request"));
    private final ScheduledExecutorService timer = new ScheduledThreadPoolExecutor(1,
            task -> thread(task, "apidrive-request-timer"), new ThreadPoolExecutor.DiscardPolicy());
    private final ExecutorService discarder =
            Executors.newSingleThreadExecutor(task -> thread(task, "apidrive-request-discarder"));
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final Function<HttpServletRequest, Route> rows;
    private final Exchange.Shared shared;
    private final Evictions evictions;

    /** {@code rows} returns the row of a request, and {@code refusals} an error in its protocol. Neither may wait. */
    public GateFilter(Gate gate, Timings timings, ClientAddresses addresses,
            Function<HttpServletRequest, Route> rows,
            BiFunction<RuntimeException, HttpServletRequest, Answer> refusals) {
        this.rows = rows;
        long waitingBytes = gate.limits().waitingBytes();
        this.shared = new Exchange.Shared(timings, addresses, gate, refusals, threads,
                new Semaphore(CONTAINER_THREADS), discarder, ConcurrentHashMap.newKeySet(),
                new BufferGrowth(waitingBytes / 4, timer, this::enforceLimits));
        this.evictions = new Evictions(shared.open(), waitingBytes);
    }

    @Override
    public void init(FilterConfig config) {
        Container.prepare(config.getServletContext());
        timer.scheduleWithFixedDelay(this::enforceLimits, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void doFilter(ServletRequest received, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        received.setAttribute(REACHED, true);
        if (!received.isAsyncSupported()) {
            if (!hasWarned.getAndSet(true)) {
                LOG.warn("requests are not limited: a valve or filter does not support asynchronous requests");
            }
            chain.doFilter(received, response);
            return;
        }
        HttpServletRequest request = (HttpServletRequest) received;
        HttpServletResponse answer = (HttpServletResponse) response;
        try {
            new Exchange(shared, rows.apply(request), request, answer, chain).start();
        } catch (IllegalArgumentException e) {
            if (request.isAsyncStarted() || !request.getRequestURI().startsWith("//")) {
                throw e;
            }
            answer.sendError(HttpServletResponse.SC_BAD_REQUEST);  // Jetty's startAsync reads //a:b as host and port
        }
    }

    /** Ends the requests that outlasted the container's graceful shutdown, and all threads. */
    @Override
    public void destroy() {
        timer.shutdownNow();
        shared.open().forEach(exchange -> exchange.cancel(NOT_READY.because("the node is stopping")));
        threads.shutdown();
        try {
            threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
            threads.shutdownNow();
            threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
            discarder.shutdownNow();
            discarder.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void enforceLimits() {
        try {
            shared.open().forEach(Exchange::checkTimeouts);
            shared.open().forEach(exchange -> exchange.place().becomeTransferIfSlow(System.nanoTime()));
            evictions.check();
        } catch (RuntimeException | Error e) {  // an exception would stop the timer
            LOG.error("checking for slow clients failed", e);
        }
    }

    private static Thread thread(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.setContextClassLoader(GateFilter.class.getClassLoader());
        return thread;
    }
}
