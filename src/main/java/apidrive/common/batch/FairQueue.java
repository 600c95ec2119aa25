package apidrive.common.batch;

import static apidrive.common.problem.Problem.BUSY;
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
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Hands out a limited number of places without blocking. Of the places that the others do not use, an address gets
 * three quarters, and one credential at that address two thirds, but always one (Choudhury and Hahne, "Dynamic queue
 * length thresholds", 1998). A free place goes to the address that has the fewest, and there to the credential that
 * has the fewest; equal ones take turns. Thread-safe.
 */
public final class FairQueue {
    /** How often to call {@link #evictSlowClients} while tickets wait. */
    public static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    /** The limit for a queue whose tickets are already limited, by the threads or the memory that they hold. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    /** The places that an address, and a credential, may have for each one that stays free. */
    private static final long ADDRESS_FACTOR = 3;
    private static final long CREDENTIAL_FACTOR = 2;
    private static final Duration TOLERATED_LAG = Duration.ofSeconds(3);  // a few lost packets
    private static final Duration TOLERATED_WAIT = Duration.ofSeconds(5);
    /** With less, the shares of just two busy addresses could cost one of them a transfer. */
    private static final long STARVING_FACTOR = 8;
    private static final int RESERVE_DIVISOR = 8;
    private static final int MAX_CANCELLATIONS = 3;  // of a ticket that does not end; then another must give way
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** A request for a place. */
    public final class Ticket {
        private final Optional<Client> client;
        private final boolean hasShare;
        private final String principal;
        private final CompletableFuture<Boolean> admitted = new CompletableFuture<>();
        private final long enteredAt = System.nanoTime();
        private Share<Ticket> address;
        private Share<Ticket> credential;
        private boolean isEvicted;
        private int cancellations;
        private long nextCancellationAt = enteredAt;

        private Ticket(Optional<Client> client, boolean hasShare) {
            this.client = client;
            this.hasShare = hasShare;
            this.principal = client.map(known -> known.queueState().principal()).orElse("");
        }

        /** Completes with true when the ticket gets a place, and with false if the queue overflows. */
        public CompletableFuture<Boolean> admitted() {
            return admitted;
        }

        /**
         * Waits for the place; returns whether the ticket has it. Asks {@code mayWait} before the wait, and after each
         * {@link #CHECK_INTERVAL}. If the thread is interrupted, releases the ticket and throws BUSY.
         */
        public boolean awaitWhile(BooleanSupplier mayWait) {
            while (!admitted.isDone() && mayWait.getAsBoolean()) {
                try {
                    admitted.get(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException | ExecutionException e) {
                    continue;
                } catch (InterruptedException e) {
                    release();
                    Thread.currentThread().interrupt();
                    throw BUSY.because("the node is stopping", RETRY, e);
                }
            }
            return admitted.getNow(false);
        }

        /** Frees the place, or leaves the queue; does nothing the second time. */
        public void release() {
            remove(this).forEach(next -> next.admitted.complete(true));
        }
    }

    private record Lagging(Ticket ticket, Duration lag) {
    }

    private final int maxRunning;
    private final int maxPerAddress;
    private final int maxWaiting;
    private final int reserve;
    private final Set<Ticket> running = new HashSet<>();
    private final Set<Ticket> waiting = new LinkedHashSet<>();
    private final Share<Ticket> shares = new Share<>();

    public FairQueue(int maxRunning, int maxWaiting) {
        this(maxRunning, UNLIMITED, maxWaiting);
    }

    /** Also limits each address, like {@link #perAddress}. */
    public FairQueue(int maxRunning, int maxPerAddress, int maxWaiting) {
        this(maxRunning, maxPerAddress, maxWaiting, 0);
    }

    private FairQueue(int maxRunning, int maxPerAddress, int maxWaiting, int reserve) {
        this.maxRunning = maxRunning;
        this.maxPerAddress = maxPerAddress;
        this.maxWaiting = maxWaiting;
        this.reserve = reserve;
    }

    /**
     * Returns a queue whose last eighth is only for {@linkplain Client#setPrincipal principals} that have no place
     * yet. So an account or link cannot occupy it from many addresses.
     */
    static FairQueue withReserve(int places) {
        return new FairQueue(places, UNLIMITED, UNLIMITED, places / RESERVE_DIVISOR);
    }

    /**
     * Returns a queue without a total. An address has these places, or half of them while another address has a place.
     * One credential has two thirds of that.
     */
    public static FairQueue perAddress(int places) {
        return new FairQueue(UNLIMITED, places, UNLIMITED);
    }

    /** Asks for a place. The caller must release the ticket. Without a client, only the total limit applies. */
    public Ticket enter(Optional<Client> client) {
        return enter(new Ticket(client, client.isPresent()), client.map(Client::address).orElse(""),
                client.map(Client::credential).orElse(""));
    }

    /** Asks for a place. All tickets of a group together have the share of one client. The caller must release it. */
    public Ticket enterInGroup(String group) {
        return enterInGroup(group, "");
    }

    /** Asks for a place. A group has the share of an address, and each of its members that of a credential. */
    public Ticket enterInGroup(String group, String member) {
        return enter(new Ticket(Optional.empty(), true), group, member);
    }

    /**
     * Asks for a place that is needed only briefly. Addresses take turns, but one of them can have all places up
     * to the limit for each address. The caller must release the ticket.
     */
    public Ticket enter(String address) {
        return enter(new Ticket(Optional.empty(), false), address, "");
    }

    /**
     * For each waiting ticket, cancels one client that is below the minimum data rate, the slowest first. A client
     * does not give way to one that has more places. If an address has waited for five seconds, the address with the
     * most loses its newest transfer, at any data rate, if it then still has over eight times as many.
     */
    public void evictSlowClients() {
        chooseSlowClients().forEach(client -> client.cancel(
                REQUEST_TIMEOUT.because("the transfer was too slow while other requests were waiting")));
    }

    /**
     * For each address that has waited five seconds for its first place, refuses one request that uses its place only
     * to wait: for the permit of a transfer, or without one for its client. That loses little work, and keeps the
     * queue moving however many addresses fill it.
     */
    public void evictIdleClients() {
        chooseIdleClients().forEach(client -> client.cancel(BUSY.because("too many requests are waiting", RETRY)));
    }

    /** Whether this ticket has one of the places; false for null. */
    public synchronized boolean hasAdmitted(Ticket ticket) {
        return running.contains(ticket);
    }

    public synchronized int running() {
        return running.size();
    }

    public synchronized int waiting() {
        return waiting.size();
    }

    private Ticket enter(Ticket ticket, String address, String credential) {
        add(ticket, address, credential).ifPresent(refused -> refused.admitted.complete(false));
        return ticket;
    }

    /** Returns the ticket that no longer fits into the queue: the newest of the client that has the most. */
    private synchronized Optional<Ticket> add(Ticket ticket, String address, String credential) {
        ticket.address = shares.part(address);
        ticket.credential = ticket.address.part(credential);
        if (mayRun(ticket)) {
            occupy(ticket);
            ticket.admitted.complete(true);
            return Optional.empty();
        }
        waiting.add(ticket);
        ticket.credential.addWaiting(ticket);
        if (waiting.size() <= maxWaiting) {
            return Optional.empty();
        }
        Ticket refused = shares.newestOfLargest();
        stopWaiting(refused);
        return Optional.of(refused);
    }

    /** Returns the tickets that get a place now. */
    private synchronized List<Ticket> remove(Ticket ticket) {
        if (!running.remove(ticket)) {
            stopWaiting(ticket);
            return List.of();
        }
        ticket.credential.freePlace();
        List<Ticket> admitted = new ArrayList<>();
        for (Optional<Ticket> next = next(); next.isPresent(); next = next()) {
            occupy(next.get());
            admitted.add(next.get());
        }
        return admitted;
    }

    private Optional<Ticket> next() {
        return running.size() < maxRunning ? shares.next(this::mayRun) : Optional.empty();
    }

    private boolean mayRun(Ticket ticket) {
        long staysFree = maxRunning - running.size() - 1;
        long forAddress = running.size() > ticket.address.places() ? maxPerAddress / 2 : maxPerAddress;
        long forCredential = forAddress * CREDENTIAL_FACTOR / ADDRESS_FACTOR;
        return staysFree >= 0 && ticket.address.mayGrow(maxPerAddress) && (!ticket.hasShare
                || ticket.address.mayGrow(Math.min(forAddress, ADDRESS_FACTOR * staysFree))
                && ticket.credential.mayGrow(Math.min(forCredential, CREDENTIAL_FACTOR * staysFree))
                && !isKeptOutOfReserve(ticket));
    }

    private boolean isKeptOutOfReserve(Ticket ticket) {
        return reserve > 0 && running.size() >= maxRunning - reserve && placesOf(ticket.principal) > 0;
    }

    private long placesOf(String principal) {
        return running.stream().filter(ticket -> ticket.principal.equals(principal)).count();
    }

    private void occupy(Ticket ticket) {
        running.add(ticket);
        ticket.credential.takePlace();
        stopWaiting(ticket);
    }

    private void stopWaiting(Ticket ticket) {
        if (waiting.remove(ticket)) {
            ticket.credential.removeWaiting(ticket);
        }
    }

    private synchronized List<Client> chooseIdleClients() {
        long starving = waiting.stream().filter(ticket -> ticket.address.places() == 0 && hasWaitedLong(ticket))
                .map(ticket -> ticket.address).distinct().count();
        List<Ticket> idle = running.stream().filter(ticket -> ticket.cancellations < MAX_CANCELLATIONS)
                .filter(ticket -> ticket.client.filter(FairQueue::isIdle).isPresent())
                .sorted(Comparator.comparingLong(ticket -> ticket.enteredAt)).limit(starving)
                .filter(ticket -> !ticket.isEvicted).toList();
        for (Ticket ticket : idle) {
            ticket.isEvicted = true;
            ticket.nextCancellationAt = System.nanoTime() + TOLERATED_LAG.toNanos();
        }
        return idle.stream().map(ticket -> ticket.client.orElseThrow()).toList();
    }

    private static boolean isIdle(Client client) {
        return client.queueState().awaitsTransfer() || !client.queueState().isTransfer() && !client.lag().isZero();
    }

    private synchronized List<Client> chooseSlowClients() {
        List<Ticket> unserved = new ArrayList<>(waiting);
        unserved.sort(Comparator.comparingLong(ticket -> ticket.address.places()));  // as they will get their places
        running.stream().filter(ticket -> ticket.isEvicted && ticket.cancellations < MAX_CANCELLATIONS)
                .forEach(ending -> removeSuccessor(ending, unserved));
        for (Ticket slow : slowestFirst()) {
            slow.isEvicted = slow.isEvicted || removeSuccessor(slow, unserved);
        }
        unserved.stream().filter(FairQueue::hasWaitedLong).findFirst().flatMap(this::newestOfLargest)
                .ifPresent(newest -> newest.isEvicted = true);
        // Now and then also those of earlier calls: cancelling does not end an answer that begins later.
        long now = System.nanoTime();
        List<Ticket> due = running.stream().filter(one -> one.isEvicted && now - one.nextCancellationAt >= 0).toList();
        for (Ticket ticket : due) {
            ticket.cancellations++;
            ticket.nextCancellationAt = now + TOLERATED_LAG.toNanos();
        }
        return due.stream().map(ticket -> ticket.client.orElseThrow()).toList();
    }

    private static boolean hasWaitedLong(Ticket ticket) {
        return System.nanoTime() - ticket.enteredAt > TOLERATED_WAIT.toNanos();
    }

    /**
     * Each cancelled ticket that does not end halves the weight of its address, so that others are tried too. A
     * principal takes nothing from one that has fewer places.
     */
    private Optional<Ticket> newestOfLargest(Ticket starving) {
        long keptPlaces = 1 + STARVING_FACTOR * starving.address.places();
        long ownPlaces = reserve > 0 ? placesOf(starving.principal) : 0;
        List<Ticket> staying =
                running.stream().filter(ticket -> !ticket.isEvicted && ticket.client.isPresent()).toList();
        Map<Share<Ticket>, Long> places =
                staying.stream().collect(Collectors.groupingBy(ticket -> ticket.address, Collectors.counting()));
        Map<Share<Ticket>, Long> weights = new HashMap<>(places);
        running.stream().filter(ticket -> ticket.cancellations >= MAX_CANCELLATIONS)
                .forEach(stuck -> weights.computeIfPresent(stuck.address, (address, weight) -> weight / 2));
        return staying.stream().filter(ticket -> places.get(ticket.address) > keptPlaces)
                .filter(ticket -> ownPlaces == 0 || placesOf(ticket.principal) >= ownPlaces)
                .max(Comparator.comparingLong((Ticket ticket) -> weights.get(ticket.address))
                        .thenComparingLong(ticket -> ticket.enteredAt));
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
                        ? next.credential.places() <= leaving.credential.places()
                        : next.address.places() <= leaving.address.places())
                .findFirst().map(candidates::remove).orElse(false);
    }
}
