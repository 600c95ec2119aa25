package apidrive.client.chunks;

import java.net.URI;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import apidrive.client.cli.Progress;
import apidrive.client.http.Candidates;
import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.Http;
import apidrive.client.http.NetworkView;
import apidrive.client.http.Query;
import apidrive.client.http.RequestBatchers;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.UploadRequestBody;
import apidrive.common.job.Futures;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestBuilder;
import apidrive.common.wire.ChunkId;

/** Counts the copies of every chunk of a file, and copies the chunks that have too few. */
public final class Replicator {
    private static final int MAX_URLS = 64;  // the limit of URLs per chunk in a manifest

    private final Http http;
    private final Http writing;
    private final Manifest manifest;
    private final int wanted;
    private final TransferOptions transfer;
    private final Progress progress;
    private final ReplicaCounter counter;
    private final NetworkFallback fallback;
    private final Map<ServerUrl, Server> servers = new HashMap<>();
    private final Map<Integer, Set<ServerUrl>> replicas = new HashMap<>();  // only chunks that had too few copies
    private final Optional<NetworkView> network;
    private final List<ServerUrl> named;
    private Destination destination;
    private RequestBatchers batchers;
    private int copiesMade;
    private String lastError = "";

    /**
     * Sends copies through {@code writing} to the network or, without one, to the servers of the manifest and
     * {@code extraServers}.
     */
    public Replicator(Http http, Http writing, Manifest manifest, int wanted, List<ServerUrl> extraServers,
            TransferOptions transfer, Progress progress) {
        this.http = http;
        this.writing = writing;
        this.manifest = manifest;
        this.wanted = wanted;
        this.transfer = transfer;
        this.progress = progress;
        this.counter = new ReplicaCounter(http, manifest, false, extraServers, transfer, progress);
        this.fallback = counter.fallback();
        this.network = fallback.network().join();
        this.named = named(extraServers);
    }

    public void run(int connections) throws InterruptedException {
        counter.run(wanted, connections);
        List<ServerUrl> unreachable = counter.unreachable();
        destination = network.map(known -> networkDestination(known, unreachable))
                .orElseGet(() -> new NamedServers(named, wanted));
        batchers = new RequestBatchers(http, writing, connections, destination.servers().size(), wanted);
        for (int order = 0; order < manifest.count(); order++) {
            if (counter.live(order) < wanted) {
                Set<ServerUrl> found = new LinkedHashSet<>(counter.replicasOf(order));
                recordReplicas(order, found);
                if (!found.isEmpty() && !hasServerWithoutCopy(order, found, unreachable)) {
                    continue;
                }
                batchers.acquire(1);
                copy(order, found).whenComplete((placed, failure) -> {
                    if (failure != null) {
                        recordError(Futures.unwrap(failure).getMessage());
                    }
                    batchers.release(1);
                });
            }
        }
        batchers.awaitAll();
    }

    int chunks() {
        return manifest.count();
    }

    /** How many servers copies may go to. */
    public int servers() {
        return network.map(NetworkView::size).orElse(named.size());
    }

    /** The number of new copies. */
    synchronized int copiesMade() {
        return copiesMade;
    }

    /** The number of chunks that had too few copies. */
    synchronized int underReplicated() {
        return replicas.size();
    }

    /** How many copies the chunk has now. */
    synchronized int copies(int order) {
        return replicas.containsKey(order) ? replicas.get(order).size() : counter.live(order);
    }

    /** The reason for the last failure; empty if there was none. */
    synchronized String lastError() {
        return lastError;
    }

    /** Returns a line for each chunk that had too few copies, with its old and new servers. */
    public synchronized List<String> describeCopies() {
        return replicas.keySet().stream().sorted().map(order -> {
            List<ServerUrl> before = counter.replicasOf(order);
            List<ServerUrl> added = replicas.get(order).stream().filter(server -> !before.contains(server)).toList();
            return "chunk " + order + " (" + manifest.id(order) + ") of " + manifest.name() + " was on "
                    + formatServers(before) + "; copied to " + formatServers(added);
        }).toList();
    }

    private static String formatServers(List<ServerUrl> servers) {
        return servers.isEmpty() ? "none"
                : servers.stream().map(ServerUrl::toString).collect(Collectors.joining(", "));
    }

    /**
     * Returns the manifest with the new servers added. Empty if no copies were made, or if the servers form a network,
     * which finds the new copies itself.
     */
    public synchronized Optional<Manifest> updatedManifest() {
        if (network.isPresent() || copiesMade == 0) {
            return Optional.empty();
        }
        ManifestBuilder builder = new ManifestBuilder(manifest.name());
        for (int order = 0; order < manifest.count(); order++) {
            Set<URI> urls = new LinkedHashSet<>();
            replicas.getOrDefault(order, Set.of()).forEach(server -> urls.add(server.retrieve()));
            urls.addAll(manifest.urls(order));
            builder.add(order, manifest.id(order), urls.stream().limit(MAX_URLS).toList(), manifest.size(order),
                    manifest.digest(order));
        }
        return Optional.of(builder.build());
    }

    private List<ServerUrl> named(List<ServerUrl> extraServers) {
        Set<ServerUrl> named = new LinkedHashSet<>();
        manifest.endpoints().forEach(endpoint -> ServerUrl.ofRetrieve(endpoint).ifPresent(named::add));
        named.addAll(extraServers);
        return List.copyOf(named);
    }

    /** Waits only for the copies that the network can make now. If asked for more, it would keep answering 503. */
    private Destination networkDestination(NetworkView known, List<ServerUrl> unreachable) {
        int available = known.size() - (int) unreachable.stream().filter(known::lists).count();
        return new NetworkServers(known, List.of(), wanted, Math.max(1, Math.min(wanted, available)));
    }

    private boolean hasServerWithoutCopy(int order, Set<ServerUrl> found, List<ServerUrl> unreachable) {
        return network.map(known -> known.ranking(manifest.id(order))).orElse(named).stream()
                .anyMatch(server -> !found.contains(server) && !unreachable.contains(server));
    }

    private CompletableFuture<ChunkPut.Placed> copy(int order, Set<ServerUrl> found) {
        Query<byte[]> query = new ChunkQuery(batchers, manifest, order);
        List<Candidate> sources = new ArrayList<>();
        found.forEach(url -> sources.add(new Candidate(server(url), sources.size(), url.retrieve())));
        return fallback.find(query, order, Candidates.leastBusyOf(sources))
                .thenCompose(data -> store(order, data, Set.copyOf(found)));
    }

    /** Sends the chunk once to a network, which makes the copies, or else to standalone servers that lack it. */
    private CompletableFuture<ChunkPut.Placed> store(int order, byte[] data, Set<ServerUrl> found) {
        ChunkId id = manifest.id(order);
        byte[] requestBody = destination.requestBody(data.length);
        System.arraycopy(data, 0, requestBody, UploadRequestBody.OFFSET, data.length);
        BitSet alreadyStored = new BitSet();
        List<Server> states = new ArrayList<>();
        for (ServerUrl url : destination.servers()) {
            if (network.isEmpty() && found.contains(url)) {
                alreadyStored.set(states.size());
            }
            states.add(server(url));
        }
        ChunkPut put = new ChunkPut(http, id, requestBody, destination,
                destination.candidates(id, states, alreadyStored),
                (server, bytes) -> batchers.store(destination.servers().get(server), bytes),
                (added, assignedId) -> recordCopies(order, added, assignedId));
        alreadyStored.stream().forEach(server -> put.addExistingCopy(server, id));
        return put.start();
    }

    private synchronized Server server(ServerUrl url) {
        return servers.computeIfAbsent(url,
                _ -> new Server(url.toString(), transfer.retryTimeout(), progress::printNote));
    }

    private synchronized void recordReplicas(int order, Set<ServerUrl> found) {
        replicas.put(order, found);
    }

    /** Records new copies. Ignores a copy under a different id, because the manifest cannot refer to it. */
    private synchronized void recordCopies(int order, List<ServerUrl> added, ChunkId assignedId) {
        if (!assignedId.equals(manifest.id(order))) {
            recordError("a server gave chunk " + order + " (" + manifest.id(order) + ") another id");
            return;
        }
        for (ServerUrl server : added) {
            copiesMade += replicas.get(order).add(server) ? 1 : 0;
        }
    }

    private synchronized void recordError(String message) {
        lastError = message;
    }
}
