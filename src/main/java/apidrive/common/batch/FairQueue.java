package apidrive.common.batch;

import static apidrive.common.problem.Problem.REQUEST_TIMEOUT;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Hands out a limited number of places without blocking. One address gets at most three quarters of them, and a free
 * place goes to the address that has the fewest. Thread-safe.
 */
public final class FairQueue {
    /** How often to call {@link #evictSlowClients} while tickets wait. */
    public static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    private static final Duration TOLERATED_LAG = Duration.ofSeconds(3);  // a few lost packets
    private static final String NO_ADDRESS = "";

    /** A request for a place. */
    public final class Ticket {
        private final Optional<Client> client;
        private final String address;
        private final CompletableFuture<Boolean> admitted = new CompletableFuture<>();
        private boolean isEvicted;

        private Ticket(Optional<Client> client) {
            this.client = client;
            this.address = client.map(Client::address).orElse(NO_ADDRESS);
        }

        /** Completes with true when the ticket gets a place, and with false if the queue overflows. */
        public CompletableFuture<Boolean> admitted() {
            return admitted;
        }

        /** Frees the place, or leaves the queue; does nothing the second time. */
        public void release() {
            remove(this).ifPresent(next -> next.admitted.complete(true));
        }
    }

    private record Lagging(Ticket ticket, Duration lag) {
    }

    private final int maxRunning;
    private final int maxPerAddress;
    private final int maxWaiting;
    private final Set<Ticket> running = new HashSet<>();
    private final Set<Ticket> waiting = new LinkedHashSet<>();
    private final Map<String, Integer> runningByAddress = new HashMap<>();

    public FairQueue(int maxRunning, int maxWaiting) {
        this.maxRunning = maxRunning;
        this.maxPerAddress = maxRunning - maxRunning / 4;
        this.maxWaiting = maxWaiting;
    }

    /** Asks for a place. The caller must release the ticket. Without a client, only the total limit applies. */
    public Ticket enter(Optional<Client> client) {
        Ticket ticket = new Ticket(client);
        add(ticket).ifPresent(refused -> refused.admitted.complete(false));
        return ticket;
    }

    /** For each waiting ticket, cancels one client that is below the minimum data rate, the slowest first. */
    public void evictSlowClients() {
        chooseSlowClients().forEach(client -> client.cancel(
                REQUEST_TIMEOUT.because("the transfer was too slow while other requests were waiting")));
    }

    public synchronized int running() {
        return running.size();
    }

    public synchronized int waiting() {
        return waiting.size();
    }

    /** Returns the ticket that no longer fits into the queue: the newest of the address that has the most. */
    private synchronized Optional<Ticket> add(Ticket ticket) {
        if (running.size() < maxRunning && isBelowShare(ticket)) {
            occupy(ticket);
            ticket.admitted.complete(true);
            return Optional.empty();
        }
        waiting.add(ticket);
        if (waiting.size() <= maxWaiting) {
            return Optional.empty();
        }
        Map<String, Long> counts =
                waiting.stream().collect(Collectors.groupingBy(each -> each.address, Collectors.counting()));
        Optional<Ticket> refused = waiting.stream()
                .reduce((older, newer) -> counts.get(older.address) > counts.get(newer.address) ? older : newer);
        refused.ifPresent(waiting::remove);
        return refused;
    }

    /** Returns the ticket that gets the free place. */
    private synchronized Optional<Ticket> remove(Ticket ticket) {
        if (!running.remove(ticket)) {
            waiting.remove(ticket);
            return Optional.empty();
        }
        runningByAddress.compute(ticket.address, (address, count) -> count == 1 ? null : count - 1);
        Optional<Ticket> next = waiting.stream().filter(this::isBelowShare).min(Comparator.comparingInt(this::places));
        next.ifPresent(this::occupy);
        return next;
    }

    private void occupy(Ticket ticket) {
        waiting.remove(ticket);
        running.add(ticket);
        runningByAddress.merge(ticket.address, 1, Integer::sum);
    }

    private synchronized List<Client> chooseSlowClients() {
        List<Ticket> unserved = new ArrayList<>(waiting);
        running.stream().filter(ticket -> ticket.isEvicted).forEach(ending -> removeSuccessor(ending, unserved));
        List<Client> chosen = new ArrayList<>();
        for (Ticket slow : slowestFirst()) {
            if (slow.isEvicted || removeSuccessor(slow, unserved)) {
                slow.isEvicted = true;
                chosen.add(slow.client.orElseThrow());
            }
        }
        return chosen;
    }

    private List<Ticket> slowestFirst() {
        return running.stream()
                .flatMap(ticket -> ticket.client.map(client -> new Lagging(ticket, client.lag())).stream())
                .filter(each -> each.lag().compareTo(TOLERATED_LAG) > 0)
                .sorted(Comparator.comparing(Lagging::lag).reversed()).map(Lagging::ticket).toList();
    }

    /** Removes one of the {@code candidates} that could use the place of {@code leaving}; false if there is none. */
    private boolean removeSuccessor(Ticket leaving, List<Ticket> candidates) {
        return candidates.stream().filter(next -> isBelowShare(next) || next.address.equals(leaving.address))
                .findFirst().map(candidates::remove).orElse(false);
    }

    private boolean isBelowShare(Ticket ticket) {
        return ticket.client.isEmpty() || places(ticket) < maxPerAddress;
    }

    private int places(Ticket ticket) {
        return runningByAddress.getOrDefault(ticket.address, 0);
    }
}
