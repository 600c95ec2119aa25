package apidrive.failures;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;

import apidrive.app.launch.Clients;

/**
 * Injects one fault after another while clients store and retrieve, and prints the progress. At the end it verifies
 * that no acknowledged chunk was lost or ever returned with wrong bytes.
 */
final class FaultRun implements AutoCloseable {
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration MEMBERSHIP_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration COPIES_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(40);
    private static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(30);
    private static final int PROGRESS = 20;  // successful stores that show recovery from a fault
    private static final long POLL_MILLIS = 100;
    private static final int SHOWN = 5;
    private static final String ROW = "%-32s %-36s %8s %8s %8s %8s %8s %8s%n";

    private final Cluster cluster;
    private final Clients clients;
    private final Random random;
    private final Duration hold;
    private final PrintStream out;
    private final List<String> violations = new ArrayList<>();
    private final long began = System.nanoTime();

    /** {@code hold} is the duration of a fault; {@code pause} is the time between two requests of a client. */
    FaultRun(Cluster cluster, long seed, Duration hold, Duration pause, PrintStream out) {
        this.cluster = cluster;
        this.clients = new Clients(cluster.nodes().size(), cluster.nodes().size(), pause, CLIENT_TIMEOUT);
        this.random = new Random(seed);
        this.hold = hold;
        this.out = out;
    }

    /** Starts the clients. */
    void start() throws Exception {
        clients.start(cluster.clientUrls());
        row("what", "where", "seconds", "stored", "refused", "read", "denied", "404");
        awaitProgress("the beginning");
    }

    /** Injects each fault once, in an order given by the seed, but none after the run has lasted {@code limit}. */
    void inject(List<Fault> faults, Duration limit) throws Exception {
        List<Fault> order = new ArrayList<>(faults);
        Collections.shuffle(order, random);
        for (Fault fault : order) {
            if (age().compareTo(limit) < 0) {
                inject(fault);
            }
        }
    }

    void inject(Fault fault) throws Exception {
        if (fault.destroysCopies()) {
            requireCopies("before " + fault.name());
        }
        Clients.Counts before = clients.counts();
        long start = System.nanoTime();
        String affected = fault.inject(cluster, random, hold);
        Clients.Counts duringFault = clients.counts().since(before);
        cluster.awaitMembership(MEMBERSHIP_TIMEOUT);
        awaitProgress(fault.name());
        Clients.Counts meanwhile = clients.counts().since(before);
        row(fault.name(), affected, seconds(start), Long.toString(meanwhile.stored()),
                Long.toString(meanwhile.refused()),
                Long.toString(meanwhile.read()), Long.toString(meanwhile.failedReads()),
                Long.toString(meanwhile.falseNotFound()));
        if (duringFault.stored() == 0 || duringFault.read() == 0) {
            violations.add(fault.name() + ": the rest of the network did not serve meanwhile");
        }
    }

    /** Returns the time since the run began. */
    Duration age() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** Stops the clients, waits for healing, reads each acknowledged chunk from each node; returns the violations. */
    List<String> verify() throws Exception {
        clients.stop();
        requireCopies("at the end");
        long start = System.nanoTime();
        for (ClusterNode node : cluster.nodes()) {
            List<String> missing = clients.missing(node.clientUrl());
            for (long until = System.nanoTime() + ANSWER_TIMEOUT.toNanos(); !missing.isEmpty()
                    && System.nanoTime() < until;) {
                Thread.sleep(POLL_MILLIS);
                missing = clients.missing(node.clientUrl());
            }
            if (!missing.isEmpty()) {
                violations.add("node " + node.number() + " does not return " + missing.size()
                        + " acknowledged chunks: " + firstFew(missing));
            }
        }
        if (!clients.wrong().isEmpty()) {
            violations.add("wrong bytes came back " + clients.wrong().size() + " times: " + firstFew(clients.wrong()));
        }
        row("all chunks read again", "through every node", seconds(start), "", "",
                Long.toString(clients.acknowledged()), "", "");
        out.println(violations.isEmpty()
                ? "verdict: " + clients.acknowledged() + " acknowledged chunks, none lost, none wrong, all "
                + copies() + " copies there, after " + age().toSeconds() + " s" : "verdict: FAILED");
        violations.forEach(violation -> out.println("  " + violation));
        return List.copyOf(violations);
    }

    @Override
    public void close() {
        clients.close();
    }

    private void requireCopies(String when) throws Exception {
        List<String> ids = clients.ids();
        long start = System.nanoTime();
        StoredCopies stored = cluster.awaitCopies(ids, COPIES_TIMEOUT);
        row("every chunk has its copies", when, seconds(start), Integer.toString(ids.size()), "", "", "", "");
        if (stored.countUnderReplicated(ids, copies()) > 0) {
            violations.add(when + ": " + stored.countUnderReplicated(ids, copies()) + " of " + ids.size()
                    + " acknowledged chunks have fewer than " + copies() + " intact copies, "
                    + stored.countUnderReplicated(ids, 1) + " have none; " + stored.hints() + " hints are pending");
        }
        if (stored.damaged() > 0) {
            violations.add(when + ": " + stored.damaged() + " copies do not match their digest");
        }
    }

    private int copies() {
        return Math.min(Cluster.COPIES, cluster.nodes().size());
    }

    private void awaitProgress(String after) throws InterruptedException {
        long wanted = clients.counts().stored() + PROGRESS;
        long until = System.nanoTime() + PROGRESS_TIMEOUT.toNanos();
        while (clients.counts().stored() < wanted) {
            if (System.nanoTime() > until) {
                violations.add("after " + after + " hardly any store was acknowledged for "
                        + PROGRESS_TIMEOUT.toSeconds() + " s");
                return;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private void row(Object... cells) {
        out.printf(Locale.ROOT, ROW, cells);
        out.flush();
    }

    private static String seconds(long since) {
        return String.format(Locale.ROOT, "%.1f", (System.nanoTime() - since) / 1e9);
    }

    private static String firstFew(List<String> all) {
        return String.join(", ", all.subList(0, Math.min(SHOWN, all.size())));
    }
}
