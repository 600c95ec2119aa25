package apidrive.common.batch;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Hands out a limited number of places to clients, without blocking. A free place goes to the client that has the
 * fewest, and equal clients take turns. A client may use the places that the others do not use, except a quarter of
 * them, which stays free for further clients (Choudhury and Hahne, "Dynamic queue length thresholds", 1998). If the
 * queue is full, the client with the most waiting tickets loses its newest. Thread-safe.
 */
public final class FairQueue {
    /** The length for a queue whose tickets are already limited, by the threads or the memory that they hold. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    /** The places that a client may have for each one that stays free. */
    private static final long PLACES_PER_RESERVE = 3;
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** A request for a place. */
    public final class Ticket {
        private final CompletableFuture<Boolean> admitted = new CompletableFuture<>();
        private final long enteredAt = System.nanoTime();
        private Client client;
        private boolean hasPlace;

        /** Completes with true when the ticket gets a place, and with false if the queue overflows. */
        public CompletableFuture<Boolean> admitted() {
            return admitted;
        }

        /**
         * Waits for the place; returns whether the ticket has it. Asks {@code mayWait} before the wait, and four times
         * a second. If the thread is interrupted, releases the ticket and throws BUSY.
         */
        public boolean awaitWhile(BooleanSupplier mayWait) {
            while (!admitted.isDone() && mayWait.getAsBoolean()) {
                try {
                    admitted.get(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException | ExecutionException _) {
                    continue;
                } catch (InterruptedException e) {
                    release();
                    Thread.currentThread().interrupt();
                    throw BUSY.because("the node is stopping", RETRY, e);
                }
            }
            return admitted.getNow(false);
        }

        /** How long the ticket has waited since its client last got a place; zero once the wait has ended. */
        public Duration stalledFor() {
            synchronized (FairQueue.this) {
                long now = System.nanoTime();
                return Duration.ofNanos(admitted.isDone() ? 0 : Math.min(now - enteredAt, now - client.servedAt));
            }
        }

        /** How many places the client of this ticket has. */
        public int placesOfClient() {
            synchronized (FairQueue.this) {
                return client.places;
            }
        }

        /** Counts the place of this ticket against another client; does nothing if it has no place. */
        public void passTo(String other) {
            announce(reassign(this, other));
        }

        /** Frees the place, or leaves the queue; does nothing the second time. */
        public void release() {
            announce(remove(this));
        }
    }

    private static final class Client {
        private final String name;
        private final Deque<Ticket> waiting = new ArrayDeque<>();
        private int places;
        private long servedAt = System.nanoTime();

        private Client(String name) {
            this.name = name;
        }
    }

    private final int places;
    private final int maxWaiting;
    private final Map<String, Client> clients = new HashMap<>();
    /** The clients that have waiting tickets, in the order of their turns. */
    private final Set<Client> turns = new LinkedHashSet<>();
    private int running;
    private int waiting;

    public FairQueue(int places, int maxWaiting) {
        this.places = places;
        this.maxWaiting = maxWaiting;
    }

    /** Asks for a place for the client with this name. The caller must release the ticket. */
    public Ticket enter(String client) {
        Ticket ticket = new Ticket();
        add(ticket, client).ifPresent(refused -> refused.admitted.complete(false));
        return ticket;
    }

    /** Returns a ticket with a place if the client can have one at once. The caller must release it. */
    public synchronized Optional<Ticket> tryEnter(String client) {
        return mayGrow(clients.getOrDefault(client, new Client(client))) ? Optional.of(enter(client))
                : Optional.empty();
    }

    public synchronized int running() {
        return running;
    }

    public synchronized int waiting() {
        return waiting;
    }

    /** Runs outside the lock, because the owners of the tickets may begin their work on this thread. */
    private static void announce(List<Ticket> admitted) {
        admitted.forEach(ticket -> ticket.admitted.complete(true));
    }

    /** Returns the ticket that no longer fits into the queue. */
    private synchronized Optional<Ticket> add(Ticket ticket, String name) {
        ticket.client = clients.computeIfAbsent(name, Client::new);
        if (mayGrow(ticket.client)) {
            occupy(ticket);
            ticket.admitted.complete(true);
            return Optional.empty();
        }
        ticket.client.waiting.add(ticket);
        turns.add(ticket.client);
        if (++waiting <= maxWaiting) {
            return Optional.empty();
        }
        Client longest = Collections.max(turns, Comparator.comparingInt(client -> client.waiting.size()));
        Ticket refused = longest.waiting.size() > ticket.client.waiting.size() ? longest.waiting.getLast() : ticket;
        stopWaiting(refused);
        return Optional.of(refused);
    }

    private synchronized List<Ticket> remove(Ticket ticket) {
        if (ticket.hasPlace) {
            vacate(ticket);
        } else {
            stopWaiting(ticket);
        }
        return admitWaiting();
    }

    private synchronized List<Ticket> reassign(Ticket ticket, String name) {
        if (ticket.hasPlace) {
            vacate(ticket);
            ticket.client = clients.computeIfAbsent(name, Client::new);
            occupy(ticket);
        }
        return admitWaiting();
    }

    /** Returns the tickets that get a place now. */
    private List<Ticket> admitWaiting() {
        List<Ticket> admitted = new ArrayList<>();
        while (!turns.isEmpty()) {
            Client next = Collections.min(turns, Comparator.comparingInt(client -> client.places));
            if (!mayGrow(next)) {
                break;
            }
            Ticket ticket = next.waiting.getFirst();
            occupy(ticket);
            stopWaiting(ticket);
            admitted.add(ticket);
        }
        return admitted;
    }

    private boolean mayGrow(Client client) {
        int staysFree = places - running - 1;
        return staysFree >= 0 && (client.places == 0 || client.places < PLACES_PER_RESERVE * staysFree);
    }

    private void occupy(Ticket ticket) {
        running++;
        ticket.hasPlace = true;
        ticket.client.places++;
        ticket.client.servedAt = System.nanoTime();
    }

    private void vacate(Ticket ticket) {
        running--;
        ticket.hasPlace = false;
        ticket.client.places--;
        if (turns.remove(ticket.client)) {
            turns.add(ticket.client);  // behind the others
        }
        forgetIfIdle(ticket.client);
    }

    private void stopWaiting(Ticket ticket) {
        if (ticket.client.waiting.remove(ticket)) {
            waiting--;
            forgetIfIdle(ticket.client);
        }
    }

    private void forgetIfIdle(Client client) {
        if (client.waiting.isEmpty()) {
            turns.remove(client);
            if (client.places == 0) {
                clients.remove(client.name);
            }
        }
    }
}
