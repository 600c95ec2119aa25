package apidrive.http.connection;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;

import apidrive.common.batch.FairQueue;
import apidrive.common.config.Timings;
import apidrive.common.gate.GateLimits;
import apidrive.common.gate.RequestClass;
import apidrive.common.problem.ProblemException;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.http.Shutdown;
import apidrive.http.connection.ExchangeProgress.State;
import apidrive.http.limit.ClientAddresses;
import apidrive.http.route.Route;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request and its answer. The container, the route's thread and the timer report their events to {@link #update},
 * which moves the exchange through its states. Thread-safe.
 */
final class Exchange implements BodyOwner, AsyncListener {
    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
    private static final Duration ROUTE_END_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration CONTAINER_CALL_TIME = Duration.ofSeconds(1);  // a longer one waits for a lock
    private static final Duration SOCKET_TIMEOUT_MARGIN = Duration.ofMinutes(1);  // the node's 408 comes first
    @SuppressWarnings("UnnecessaryLambda")  // methods return it
    private static final Runnable NOTHING = () -> { };

    /**
     * The parts that all exchanges share.
     *
     * @param threads          starts each task at once
     * @param containerThreads limits the routes that run on the container's threads
     * @param discarder        the one thread that reads unwanted bodies
     */
    record Shared(Timings timings, ClientAddresses addresses, Gate gate,
            BiFunction<RuntimeException, HttpServletRequest, Answer> refusals,
            Executor threads, Semaphore containerThreads, Executor discarder, Set<Exchange> open,
            BufferGrowth growth) {
    }

    private final Shared shared;
    private final Route row;
    private final RequestClass classOfRoute;
    private final Place place;
    private final FilterChain route;
    private final Shutdown shutdown;
    private final AsyncContext async;
    private final HttpServletResponse containerResponse;
    private final Pace pace = new Pace();
    private final RequestBody in;
    private final ResponseBody out;
    private final BlockingRequest request;
    private final BlockingResponse response;
    private final AnswerEnd end;
    private final ExchangeMemory memory;
    private final ExchangeProgress progress = new ExchangeProgress();
    private Thread routeThread;
    private boolean mayBlock;
    private boolean isDiscardQueued;
    private ProblemException cancellation;

    Exchange(Shared shared, Route row, HttpServletRequest request, HttpServletResponse response, FilterChain route)
            throws IOException {
        this.shared = shared;
        this.row = row;
        this.classOfRoute = row.classOf(request.getMethod());
        this.place = new Place(shared.gate(), Sender.of(request, row, shared.addresses()), this,
                shared.timings().transferWait());
        this.route = route;
        this.shutdown = new Shutdown(request.getServletContext());
        this.async = request.startAsync();
        this.containerResponse = response;
        this.in = new RequestBody(this, request, response, pace);
        this.out = new ResponseBody(this, response.getOutputStream(), pace);
        this.request = new BlockingRequest(request, in);
        this.response = new BlockingResponse(this, response, out);
        this.end = new AnswerEnd(this.request, this.response, in, out, shared.refusals());
        this.memory = new ExchangeMemory(Container.heapBytes(request, response), in, out, shared.growth());
    }

    /** Registers with the container, which reports the first event after the filter has returned. */
    void start() throws IOException {
        RequestScope.setAdmission(request, place);
        async.setTimeout(0);
        if (request.getProtocol().startsWith("HTTP/1")) {
            Container.setSocketTimeout(containerResponse,
                    shared.timings().transferPause().plus(SOCKET_TIMEOUT_MARGIN));
        }
        async.addListener(this);
        shared.open().add(this);
        if (request.getHeader("Expect") == null && !row.has(Route.Flag.NO_PREFETCH)) {
            in.listen();
        }
        containerResponse.getOutputStream().setWriteListener(out);
    }

    @Override
    public void update(Runnable change) {
        if (Thread.holdsLock(this)) {  // a callback from within a read or write, whose caller will see the change
            change.run();
            return;
        }
        Runnable next;
        synchronized (this) {
            change.run();
            next = advance();
            memory.reportGrowth();
            notifyAll();
        }
        next.run();
    }

    @Override
    @SuppressWarnings("WaitNotInLoop")  // the caller has the loop
    public synchronized void awaitEvent() throws InterruptedIOException {
        memory.reportGrowth();
        try {
            wait();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            out.fail(e);
            throw new InterruptedIOException("the node is stopping");
        }
    }

    @Override
    public synchronized boolean mayBlock() {
        return mayBlock;
    }

    @Override
    public synchronized boolean isDone() {
        return progress.is(State.DONE);
    }

    Place place() {
        return place;
    }

    /** The heap that the exchange takes while it has no place, in bytes; zero while it has one. */
    synchronized long waitingBytes() {
        return place.isHeld() ? 0 : memory.bytes() + (progress.is(State.RUNNING) ? GateLimits.WAITING_ROUTE_BYTES : 0);
    }

    /** See {@link Pace#lag}. */
    Duration lag() {
        return pace.lag();
    }

    void checkTimeouts() {
        overdue().ifPresent(this::cancel);
    }

    @Override
    public synchronized Optional<ProblemException> cancellation() {
        return Optional.ofNullable(cancellation);
    }

    @Override
    public synchronized boolean isGone() {
        return cancellation != null || out.hasFailed();
    }

    @Override
    public void cancel(ProblemException reason) {
        update(() -> {
            cancellation = reason;
            pace.stopWaiting();
            in.fail(reason);
            if (out.isCommitted()) {
                out.fail(reason);
            }
        });
    }

    @Override
    public void onError(AsyncEvent event) {
        stopRoute();
        update(() -> {
            if (progress.is(State.RUNNING)) {
                end.abort();  // otherwise the container would answer 200 for the route that has not ended
            }
        });
        complete();  // otherwise the container would send its error page
    }

    @Override
    public void onTimeout(AsyncEvent event) {
        onError(event);
    }

    @Override
    public synchronized void onComplete(AsyncEvent event) {
        progress.enter(State.DONE);
        stopRoute();
        shared.open().remove(this);
    }

    @Override
    public void onStartAsync(AsyncEvent event) {
        // a request becomes asynchronous only once
    }

    /** Returns the step that must follow outside the lock. */
    private Runnable advance() {
        return switch (progress.state()) {
            case RECEIVING, QUEUED -> advanceBeforeRoute();
            case RUNNING -> {
                out.send();
                yield NOTHING;
            }
            case SENDING -> advanceSending();
            case LINGERING -> advanceLingering();
            case DONE -> NOTHING;
        };
    }

    private Runnable advanceBeforeRoute() {
        if (out.hasFailed() || cancellation != null) {
            endAnswer();
            return advanceSending();
        }
        if (progress.is(State.QUEUED) || !out.isWritable() || !in.prefetch()) {
            return NOTHING;
        }
        progress.enter(State.QUEUED);
        RequestClass type = classOfRoute == RequestClass.LIGHT && in.isLarge() ? RequestClass.TRANSFER : classOfRoute;
        boolean mayUseThisThread = row.has(Route.Flag.IN_MEMORY) && !in.isPending();
        return () -> enterGate(type, mayUseThisThread);
    }

    /** Runs the route now or later. A request that finds no place waits without a thread. */
    private void enterGate(RequestClass type, boolean mayUseThisThread) {
        FairQueue.Ticket ticket = place.enter(type);
        if (mayUseThisThread && place.isHeld() && shared.containerThreads().tryAcquire()) {
            try {
                runInPlace(false);
            } finally {
                shared.containerThreads().release();
            }
            return;
        }
        progress.routeSkipped().thenRunAsync(place::leave, shared.threads());
        ticket.admitted().thenAcceptAsync(isAdmitted -> {
            if (isAdmitted) {
                runInPlace(true);
            } else {
                cancel(Gate.busy());
            }
        }, shared.threads()).exceptionally(this::refuseWithoutThread);
    }

    private Void refuseWithoutThread(Throwable failure) {
        LOG.warn("a request could not run cause={}", failure.getMessage());
        place.leave();
        cancel(Gate.busy());
        return null;
    }

    private void runInPlace(boolean isOwnThread) {
        try {
            runRoute(isOwnThread);
        } finally {
            place.leave();
        }
    }

    /** Runs the route on this thread, unless the request was cancelled while it waited. */
    private void runRoute(boolean isOwnThread) {
        synchronized (this) {
            if (!progress.is(State.QUEUED)) {
                return;
            }
            progress.enter(State.RUNNING);
            routeThread = Thread.currentThread();
            mayBlock = isOwnThread;
        }
        try {
            route.doFilter(request, response);
            response.closeWriter();
        } catch (IOException | ServletException | RuntimeException | Error e) {
            synchronized (this) {
                end.fail(e);
            }
        } finally {
            update(this::endAnswer);
        }
        if (isOwnThread && !isDone()) {
            shared.growth().awaitCheck();  // before the client's next route adds its answer
        }
    }

    private Runnable advanceSending() {
        if (!out.send()) {
            return out.hasFailed() ? finish(true) : NOTHING;
        }
        if (end.isTruncated() || !in.isPending()) {
            return finish(end.isTruncated() || in.isBroken());
        }
        if (request.getAttribute(Answer.NO_LINGER) != null) {
            return finish(true);
        }
        progress.enter(State.LINGERING);
        return queueDiscard();
    }

    private Runnable advanceLingering() {
        boolean shouldAbort = out.hasFailed() || in.isBroken();
        return shouldAbort || !in.isPending() ? finish(shouldAbort) : queueDiscard();
    }

    /** Clients that keep sending take turns on one thread, so they occupy neither the container's nor the timer. */
    private Runnable queueDiscard() {
        boolean wasQueued = isDiscardQueued;
        isDiscardQueued = true;
        return wasQueued ? NOTHING : () -> shared.discarder().execute(this::discardBody);
    }

    /** Closing a socket with unread bytes resets the connection, and the client may lose the answer. */
    private void discardBody() {
        synchronized (this) {
            isDiscardQueued = false;
        }
        if (!isDone() && in.discard()) {
            update(NOTHING);  // the timer ends this once it is overdue
        }
    }

    private synchronized Optional<ProblemException> overdue() {
        if (progress.is(State.QUEUED)) {
            return place.hasWaitedTooLong() ? Optional.of(Gate.busy()) : Optional.empty();
        }
        return progress.overdue(shared.timings().transferPause(), pace.pause());
    }

    private void endAnswer() {
        boolean hasRouteRun = routeThread != null;
        routeThread = null;
        if (progress.is(State.DONE)) {
            return;
        }
        progress.enter(State.SENDING);
        end.commit(Optional.ofNullable(cancellation), hasRouteRun);
    }

    private Runnable finish(boolean shouldAbort) {
        progress.enter(State.DONE);
        shared.open().remove(this);
        if (shouldAbort) {
            end.abort();
        }
        return this::complete;
    }

    private void complete() {
        try {
            async.complete();
        } catch (RuntimeException e) {
            LOG.debug("the container has already ended the request", e);
        }
    }

    /**
     * Fails the streams and waits for the route, because the container is about to reuse the request object. A server
     * that stops reuses none, and would wait for one route after another.
     */
    private synchronized void stopRoute() {
        if (progress.is(State.DONE) && routeThread == null) {
            return;
        }
        IOException closed = new IOException("the connection is closed");
        in.fail(closed);
        out.fail(closed);
        notifyAll();
        long start = System.nanoTime();
        try {
            while (routeThread != null && routeThread != Thread.currentThread() && !shutdown.hasBegun()) {
                // Tomcat holds the socket's lock here, so a route that needs this lock cannot end.
                Duration limit = in.isCallingContainer() ? CONTAINER_CALL_TIME : ROUTE_END_TIMEOUT;
                if (System.nanoTime() - start >= limit.toNanos()) {
                    return;
                }
                wait(CONTAINER_CALL_TIME.toMillis());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
