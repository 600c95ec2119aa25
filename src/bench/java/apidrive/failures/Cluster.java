package apidrive.failures;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.secret.Secret;

/** A network of real processes in three zones. Each node has its own folder, database and {@link PeerProxy}. */
final class Cluster implements AutoCloseable {
    /** The required copies of each chunk. */
    static final int COPIES = 3;
    /** How long a node may be dead before its chunks are copied elsewhere. */
    static final Duration HEAL_DELAY = Duration.ofSeconds(5);
    /** Peers declare a silent node dead within this time. */
    static final Duration DETECTION_TIME = Duration.ofSeconds(45);
    private static final int ZONES = 3;
    private static final int UNKNOWN = -1;
    private static final long POLL_MILLIS = 500;
    private static final Duration SYNC_AFTER = Duration.ofSeconds(8);

    private final Path folder;
    private final PeerLinks links;
    private final List<ClusterNode> nodes = new ArrayList<>();
    private final Map<String, Integer> numbers = new ConcurrentHashMap<>();
    private final Thread atExit = new Thread(this::shutDownAndDelete, "cluster-exit");

    /**
     * Defines {@code size} nodes without starting them. If {@code isClosed}, they are storage nodes that share a
     * network key: any of them may lose its disk, which the machine with an embedded directory must not.
     */
    Cluster(Path folder, int size, boolean isClosed, Build build) throws IOException {
        this.folder = folder;
        this.links = new PeerLinks(size);
        for (int number = 0; number < size; number++) {
            nodes.add(new ClusterNode(number, folder.resolve("node-" + number), build, links,
                    key -> key.isEmpty() ? UNKNOWN : numbers.getOrDefault(
                            NodeId.of(Base64.getUrlDecoder().decode(key)).toString(), UNKNOWN)));
        }
        Map<String, String> common = new TreeMap<>(Map.of("--network", "failures", "--allow-private-peers", "true",
                "--heal-delay", HEAL_DELAY.toString(), "--copies", Integer.toString(COPIES),
                "--ack", "2", "--slots", "1000000", "--cache-bytes", "0", "--rate-chunks", "0"));
        if (isClosed) {
            common.put("--network-key-file", Files.writeString(folder.resolve("key"), Secret.random()).toString());
            // No full node tells these nodes a policy, so they assume a private drive with accounts.
            common.putAll(Map.of("--public-access", "write", "--anonymous-share", "unlimited"));
        } else {
            common.put("--open-network", "true");
        }
        for (ClusterNode node : nodes) {
            Map<String, String> own = new TreeMap<>(common);
            own.put("--zone", "zone-" + node.number() % ZONES);
            own.put("--join", nodes.stream().filter(other -> other != node).map(other -> other.url().toString())
                    .collect(Collectors.joining(",")));
            node.setOptions(own);
        }
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Extends the duration of a fault until the peers have declared the node dead. */
    static Duration untilDetected(Duration hold) {
        return hold.compareTo(DETECTION_TIME) > 0 ? hold : DETECTION_TIME;
    }

    /** Starts all nodes, and waits until they know each other. */
    void start() throws Exception {
        for (ClusterNode node : nodes) {
            node.start();
        }
        for (ClusterNode node : nodes) {
            awaitStarted(node);
        }
        awaitMembership(Duration.ofSeconds(60));
    }

    List<ClusterNode> nodes() {
        return List.copyOf(nodes);
    }

    PeerLinks links() {
        return links;
    }

    /** Returns the URLs that clients use. */
    URI[] clientUrls() {
        return nodes.stream().map(ClusterNode::clientUrl).toArray(URI[]::new);
    }

    /** Waits until a started node is ready, and registers its id so that the proxies recognise its calls. */
    void awaitStarted(ClusterNode node) throws Exception {
        node.awaitReady();
        numbers.put(StoredCopies.idOf(node), node.number());
    }

    /** Waits until every node lists all others as active under their current ids. */
    void awaitMembership(Duration timeout) throws Exception {
        long until = System.nanoTime() + timeout.toNanos();
        List<String> wanted = new ArrayList<>();
        for (ClusterNode node : nodes) {
            wanted.add(StoredCopies.idOf(node));
        }
        for (ClusterNode node : nodes) {
            List<String> active = active(node);
            while (!active.containsAll(wanted)) {
                if (System.nanoTime() > until) {
                    throw new IllegalStateException("node " + node.number() + " knows only " + active + " of " + wanted
                            + ":\n"
                            + node.logTail());
                }
                Thread.sleep(POLL_MILLIS);
                active = active(node);
            }
        }
    }

    /**
     * Waits until all these chunks have their copies or the time is up, and returns the stored copies. Meanwhile it
     * triggers syncs, which the nodes would otherwise run only every ten minutes.
     */
    StoredCopies awaitCopies(Collection<String> chunks, Duration timeout) throws Exception {
        long began = System.nanoTime();
        long nextSync = began + SYNC_AFTER.toNanos();
        StoredCopies stored = StoredCopies.of(nodes);
        while (stored.countUnderReplicated(chunks, COPIES) > 0 && System.nanoTime() - began < timeout.toNanos()) {
            if (System.nanoTime() > nextSync) {
                for (ClusterNode node : nodes) {
                    node.requestSync();
                }
                nextSync += SYNC_AFTER.toNanos();
            }
            Thread.sleep(POLL_MILLIS);
            stored = StoredCopies.of(nodes);
        }
        return stored;
    }

    /** Stops all processes and deletes the folder. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException _) {
            return;  // the JVM is exiting, and the hook cleans up
        }
        shutDownAndDelete();
    }

    private static List<String> active(ClusterNode node) throws Exception {
        try {
            return Format.JSON.readDocuments(node.get("/api/drive/servers").body()).stream()
                    .filter(server -> server.text("State").filter("active"::equals).isPresent())
                    .map(server -> server.text("Id").orElse("")).toList();
        } catch (IOException _) {
            return List.of();  // the node is busy; the caller retries
        }
    }

    private void shutDownAndDelete() {
        shutDownAll();
        try {
            ClusterNode.deleteRecursively(folder);
        } catch (IOException e) {
            System.err.println("could not delete all of " + folder + ": " + e);
        }
    }

    private void shutDownAll() {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<?>> futures = new ArrayList<>();
        for (ClusterNode node : nodes) {
            futures.add(threads.submit(() -> {
                node.shutDown();
                return null;
            }));
        }
        for (Future<?> future : futures) {
            try {
                future.get();
            } catch (Exception e) {
                System.err.println("could not stop a node: " + e);
            }
        }
        threads.shutdown();
    }
}
