package apidrive.http.connection;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

import apidrive.common.batch.FairQueue;
import apidrive.common.gate.Admission;
import apidrive.common.gate.RequestClass;
import apidrive.common.problem.ProblemException;

/** The place that one request has or awaits in the {@link Gate}. Thread-safe as {@link Admission} describes. */
final class Place implements Admission {
    private static final Duration MAX_LIGHT_TIME = Duration.ofSeconds(1);

    private final Gate gate;
    private final Sender sender;
    private final BodyOwner exchange;
    private final Duration maxWait;
    private volatile String client;
    private volatile RequestClass type;
    private volatile Optional<FairQueue.Ticket> ticket = Optional.empty();
    private OptionalLong lightSinceNanos = OptionalLong.empty();

    /** The request waits until its client has got no place of the class for {@code maxWait}. */
    Place(Gate gate, Sender sender, BodyOwner exchange, Duration maxWait) {
        this.gate = gate;
        this.sender = sender;
        this.exchange = exchange;
        this.maxWait = maxWait;
        this.client = gate.clientOf(sender);
    }

    /** Joins the queue of a class, without waiting. {@link #leave} must follow. */
    synchronized FairQueue.Ticket enter(RequestClass wanted) {
        lightSinceNanos = OptionalLong.empty();
        type = wanted;
        FairQueue.Ticket entered = gate.enter(wanted, client);
        ticket = Optional.of(entered);
        return entered;
    }

    /** Frees the place, or leaves the queue; does nothing the second time. */
    synchronized void leave() {
        ticket.ifPresent(FairQueue.Ticket::release);
        ticket = Optional.empty();
    }

    /**
     * Makes a light request a transfer if it has run for a second, and a place is free there. So requests that wait
     * for a lock, or copy a large folder, hold up no others. Never waits; the timer calls it several times a second.
     */
    synchronized void becomeTransferIfSlow(long nowNanos) {
        if (type != RequestClass.LIGHT || !isHeld()) {
            return;
        }
        lightSinceNanos = OptionalLong.of(lightSinceNanos.orElse(nowNanos));
        if (nowNanos - lightSinceNanos.getAsLong() >= MAX_LIGHT_TIME.toNanos()) {
            gate.tryEnter(RequestClass.TRANSFER, client).ifPresent(transfer -> {
                leave();
                type = RequestClass.TRANSFER;
                ticket = Optional.of(transfer);
            });
        }
    }

    String client() {
        return client;
    }

    /** Whether the request has or awaits a place of this class. */
    boolean isIn(RequestClass other) {
        return type == other && ticket.isPresent();
    }

    boolean isHeld() {
        return ticket.filter(own -> own.admitted().getNow(false)).isPresent();
    }

    /** See {@link FairQueue.Ticket#stalledFor}. */
    Duration stalledFor() {
        return ticket.map(FairQueue.Ticket::stalledFor).orElse(Duration.ZERO);
    }

    boolean hasWaitedTooLong() {
        return stalledFor().compareTo(maxWait) > 0;
    }

    int placesOfClient() {
        return ticket.map(FairQueue.Ticket::placesOfClient).orElse(0);
    }

    @Override
    public void identify(String account) {
        String named = "account " + account;
        if (!named.equals(client)) {
            client = named;
            gate.remember(sender, named);
            ticket.ifPresent(own -> own.passTo(named));
        }
    }

    @Override
    public void moveTo(RequestClass wanted) {
        if (type != wanted && type != RequestClass.ADMIN) {
            leave();
            await(wanted);
        }
    }

    @Override
    public void beginTransfer() {
        if (type == RequestClass.LIGHT) {
            moveTo(RequestClass.TRANSFER);
        }
    }

    @Override
    public <T> T runAs(RequestClass wanted, Supplier<T> work) {
        RequestClass before = type;
        moveTo(wanted);
        T result = work.get();
        moveTo(before);
        return result;
    }

    @Override
    public void awaitWithoutPlace(Runnable wait) {
        leave();
        wait.run();
        await(type);
    }

    @Override
    public void cancel(ProblemException reason) {
        exchange.cancel(reason);
    }

    @Override
    public boolean isAbandoned() {
        return exchange.isGone();
    }

    @Override
    public void requireNotCancelled() {
        exchange.cancellation().ifPresent(reason -> {
            throw reason;
        });
    }

    private void await(RequestClass wanted) {
        if (!enter(wanted).awaitWhile(() -> !isAbandoned() && !hasWaitedTooLong())) {
            leave();
            throw Gate.busy();
        }
    }
}
