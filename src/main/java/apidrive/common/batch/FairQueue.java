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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Hands out a limited number of places without blocking. Of the places that the others do not use, an address gets
 * three quarters, and one credential at that address two thirds, but always one (Choudhury and Hahne, "Dynamic queue
 * length thresholds", 1998). A free place goes to the address that has the fewest, and there to the credential that
 * has the fewest; equal ones take turns. Thread-safe.
 */
public final class FairQueue {
    /** How often to call {@link #evictSlowClients} while tickets wait. */
    public static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    /** The limit for a queue whose tickets all hold a thread, so that the number of threads already limits it. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    /** The places that an address, and a credential, may have for each one that stays free. */
    private static final long ADDRESS_FACTOR = 3;
    private static final long CREDENTIAL_FACTOR = 2;
    private static final Duration TOLERATED_LAG = Duration.ofSeconds(3);  // a few lost packets
    private static final Comparator<Share> FEWEST_PLACES =
            Comparator.<Share>comparingInt(share -> share.places).thenComparingLong(share -> share.position);
    private static final Comparator<Ticket> NEXT = Comparator.comparing((Ticket each) -> each.address, FEWEST_PLACES)
            .thenComparing(each -> each.credential, FEWEST_PLACES);
    private static final Comparator<Ticket> MOST_WAITING = Comparator.<Ticket>comparingInt(
            each -> each.address.waiting()).thenComparingInt(each -> each.credential.waiting());

    /** A request for a place. */
    public final class Ticket {
        private final Optional<Client> client;
        private final CompletableFuture<Boolean> admitted = new CompletableFuture<>();
        private Share address;
        private Share credential;
        private boolean isEvicted;

        private Ticket(Optional<Client> client) {
            this.client = client;
        }

        /** Completes with true when the ticket gets a place, and with false if the queue overflows. */
        public CompletableFuture<Boolean> admitted() {
            return admitted;
        }

        /** Waits for at most {@link #CHECK_INTERVAL}; returns whether {@link #admitted} is complete. */
        public boolean awaitBriefly() throws InterruptedException {
            try {
                admitted.get(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                return true;
            } catch (TimeoutException | ExecutionException e) {
                return false;
            }
        }

        /** Frees the place, or leaves the queue; does nothing the second time. */
        public void release() {
            remove(this).forEach(next -> next.admitted.complete(true));
        }
    }

    /** The tickets of an address, or of one credential at an address. Equal shares are served by position. */
    private static final class Share {
        private final List<String> key;
        private int tickets;
        private int places;
        private long position;

        Share(List<String> key, long position) {
            this.key = key;
            this.position = position;
        }

        int waiting() {
            return tickets - places;
        }

        boolean mayGrow(long limit) {
            return places == 0 || places < limit;
        }
    }

    private record Lagging(Ticket ticket, Duration lag) {
    }

    private final int maxRunning;
    private final int maxPerAddress;
    private final int maxWaiting;
    private final Set<Ticket> running = new HashSet<>();
    private final Set<Ticket> waiting = new LinkedHashSet<>();
    private final Map<List<String>, Share> shares = new HashMap<>();
    private long lastPosition;

    public FairQueue(int maxRunning, int maxWaiting) {
        this(maxRunning, UNLIMITED, maxWaiting);
    }

    private FairQueue(int maxRunning, int maxPerAddress, int maxWaiting) {
        this.maxRunning = maxRunning;
        this.maxPerAddress = maxPerAddress;
        this.maxWaiting = maxWaiting;
    }

    /** Returns a queue without a total: each address has these places, and one credential two thirds of them. */
    public static FairQueue perAddress(int places) {
        return new FairQueue(UNLIMITED, places, UNLIMITED);
    }

    /** Asks for a place. The caller must release the ticket. Without a client, only the total limit applies. */
    public Ticket enter(Optional<Client> client) {
        Ticket ticket = new Ticket(client);
        add(ticket, client.map(Client::address).orElse(""), client.map(Client::credential).orElse(""))
                .ifPresent(refused -> refused.admitted.complete(false));
        return ticket;
    }

    /**
     * For each waiting ticket, cancels one client that is below the minimum data rate, the slowest first. A client
     * does not give way to one that has more places.
     */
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

    /** Returns the ticket that no longer fits into the queue: the newest of the client that has the most. */
    private synchronized Optional<Ticket> add(Ticket ticket, String address, String credential) {
        ticket.address = join(List.of(address));
        ticket.credential = join(List.of(address, credential));
        if (mayRun(ticket)) {
            occupy(ticket);
            ticket.admitted.complete(true);
            return Optional.empty();
        }
        waiting.add(ticket);
        if (waiting.size() <= maxWaiting) {
            return Optional.empty();
        }
        Optional<Ticket> refused =
                waiting.stream().reduce((older, newer) -> MOST_WAITING.compare(older, newer) > 0 ? older : newer);
        refused.ifPresent(this::remove);
        return refused;
    }

    /** Returns the tickets that get a place now. */
    private synchronized List<Ticket> remove(Ticket ticket) {
        boolean hadPlace = running.remove(ticket);
        if (hadPlace || waiting.remove(ticket)) {
            leave(ticket.address, hadPlace);
            leave(ticket.credential, hadPlace);
        }
        List<Ticket> admitted = new ArrayList<>();
        while (hadPlace && !waiting.isEmpty()) {
            Optional<Ticket> next = waiting.stream().filter(this::mayRun).min(NEXT);
            if (next.isEmpty()) {
                break;
            }
            occupy(next.get());
            admitted.add(next.get());
        }
        return admitted;
    }

    private Share join(List<String> key) {
        Share share = shares.computeIfAbsent(key, absent -> new Share(key, ++lastPosition));
        share.tickets++;
        return share;
    }

    private void leave(Share share, boolean hadPlace) {
        if (hadPlace) {
            share.places--;
            share.position = ++lastPosition;
        }
        if (--share.tickets == 0) {
            shares.remove(share.key);
        }
    }

    private boolean mayRun(Ticket ticket) {
        long staysFree = maxRunning - running.size() - 1;
        long maxPerCredential = maxPerAddress * CREDENTIAL_FACTOR / ADDRESS_FACTOR;
        return staysFree >= 0 && (ticket.client.isEmpty()
                || ticket.address.mayGrow(Math.min(maxPerAddress, ADDRESS_FACTOR * staysFree))
                && ticket.credential.mayGrow(Math.min(maxPerCredential, CREDENTIAL_FACTOR * staysFree)));
    }

    private void occupy(Ticket ticket) {
        waiting.remove(ticket);
        running.add(ticket);
        ticket.address.places++;
        ticket.credential.places++;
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

    /** Removes one of the {@code candidates} to which {@code leaving} must give way; false if there is none. */
    private static boolean removeSuccessor(Ticket leaving, List<Ticket> candidates) {
        return candidates.stream().filter(next -> next.address == leaving.address
                        ? next.credential.places <= leaving.credential.places
                        : next.address.places <= leaving.address.places)
                .findFirst().map(candidates::remove).orElse(false);
    }
}
