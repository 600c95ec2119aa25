package apidrive.client.transfer;

import java.net.URI;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.client.cli.Progress;
import apidrive.client.http.Candidates;
import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.HedgedRequest;
import apidrive.client.http.Http;
import apidrive.client.http.Query;
import apidrive.client.http.RequestBatchers;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.manifest.Manifest;

/** Counts the live copies of every chunk. Threads share it. */
public final class ReplicaCounter {
    /** One server's part. */
    private static final class Place {
        private final Server server;
        private final URI retrieve;
        private final Optional<ServerUrl> url;
        private boolean headWorks;
        private boolean headFails;
        private final BitSet live = new BitSet();  // orders
        private int missing;

        private Place(URI retrieve, TransferOptions transfer, Progress progress) {
            this.retrieve = retrieve;
            this.url = ServerUrl.ofRetrieve(retrieve);
            this.server = new Server(url.map(ServerUrl::toString).orElse(retrieve.toString()), transfer.patience(),
                    progress::say);
        }
    }

    /** A server, how many copies are there, and how many of those that the manifest names are not. */
    public record Count(String server, int live, int missing) {
    }

    private final Http http;
    private final Manifest manifest;
    private final boolean isDeep;
    private final TransferOptions transfer;
    private final Progress progress;
    private final NetworkFallback elsewhere;
    private final Map<URI, Place> places = new LinkedHashMap<>();
    private final byte[] live;  // copies of each chunk; a manifest names at most 64
    private RequestBatchers bundles;

    /** {@code isDeep}: every copy is retrieved and its bytes checked. {@code others} are asked as well for what is missing. */
    public ReplicaCounter(Http http, Manifest manifest, boolean isDeep, List<ServerUrl> others, TransferOptions transfer, Progress progress) {
        this.http = http;
        this.manifest = manifest;
        this.isDeep = isDeep;
        this.transfer = transfer;
        this.progress = progress;
        this.elsewhere = new NetworkFallback(http, manifest, others,
                url -> new Server(url.toString(), transfer.patience(), progress::say));
        this.live = new byte[manifest.count()];
        manifest.places().forEach(this::place);
    }

    /** Counts those that the manifest names and, where these are fewer than {@code wanted}, as many more in their network as it takes. */
    public void run(int wanted, int connections) throws InterruptedException {
        bundles = new RequestBatchers(http, connections, places.size(), 1);
        for (int order = 0; order < manifest.count(); order++) {
            for (URI retrieve : manifest.urls(order)) {
                begin(place(retrieve), order, true);
            }
        }
        bundles.awaitAll();
        for (int asked = 0; askMore(asked, wanted, connections); asked += wanted) {
            bundles.awaitAll();
        }
    }

    /** Asks as many more as may be enough, after that many of each chunk; whether there was anybody to ask. */
    private boolean askMore(int asked, int wanted, int connections) throws InterruptedException {
        int[] lacking = IntStream.range(0, manifest.count()).filter(order -> live[order] < wanted).toArray();
        boolean isAnyAsked = false;
        bundles = new RequestBatchers(http, connections, places.size(), 1);
        for (int order : lacking) {
            List<ServerUrl> others = elsewhere.serversFor(order).join();
            for (ServerUrl other : others.subList(Math.min(asked, others.size()), Math.min(asked + wanted, others.size()))) {
                begin(place(other.retrieve()), order, false);
                isAnyAsked = true;
            }
        }
        return isAnyAsked;
    }

    public int live(int order) {
        return live[order];
    }

    /** Servers that have the chunk. */
    synchronized List<ServerUrl> keepersOf(int order) {
        return places.values().stream().filter(place -> place.live.get(order)).flatMap(place -> place.url.stream()).toList();
    }

    NetworkFallback elsewhere() {
        return elsewhere;
    }

    public List<Count> counts() {
        return places.values().stream().filter(place -> place.live.cardinality() + place.missing > 0).map(place -> new Count(place.server.name(), place.live.cardinality(), place.missing)).toList();
    }

    private Place place(URI retrieve) {
        return places.computeIfAbsent(retrieve, unknown -> new Place(unknown, transfer, progress));
    }

    private void begin(Place place, int order, boolean isNamed) throws InterruptedException {
        bundles.begin(1);
        isLive(place, order).whenComplete((found, failure) -> {
            count(place, order, failure == null && found, isNamed);
            bundles.end(1);
        });
    }

    /** A failed future says no as well. */
    private CompletableFuture<Boolean> isLive(Place place, int order) {
        synchronized (place) {
            if (place.headFails || place.url.isEmpty()) {
                return retrieves(place, order);
            }
        }
        Query<PresenceQuery.Finding> question = new PresenceQuery(http, place.url.get(), manifest, order);
        CompletableFuture<PresenceQuery.Finding> asked = new HedgedRequest<>(http, question, only(place)).start();
        return (isDeep ? asked.exceptionally(failure -> PresenceQuery.Finding.NOT_TOLD) : asked).thenCompose(finding -> switch (finding) {
            case HERE -> found(place) && isDeep ? retrieves(place, order) : CompletableFuture.completedFuture(true);
            case NOT_HERE -> knowsHead(place).thenCompose(knows -> knows ? CompletableFuture.completedFuture(false)
                    : retrieves(place, order));
            case NOT_TOLD -> retrieves(place, order);
        });
    }

    private CompletableFuture<Boolean> retrieves(Place place, int order) {
        return new HedgedRequest<>(http, new ChunkQuery(bundles, manifest, order), only(place)).start().thenApply(data -> {
            synchronized (place) {
                place.headFails |= !place.headWorks;  // it has what HEAD denied, or HEAD was not asked
            }
            return true;
        });
    }

    private static boolean found(Place place) {
        synchronized (place) {
            place.headWorks = true;
        }
        return true;
    }

    /** One that never found anything may not have the route; of a network all have it. */
    private CompletableFuture<Boolean> knowsHead(Place place) {
        synchronized (place) {
            if (place.headWorks) {
                return CompletableFuture.completedFuture(true);
            }
        }
        return elsewhere.network().thenApply(network -> network.filter(known -> known.lists(place.url.get())).isPresent()
                && found(place));
    }

    private static Candidates only(Place place) {
        return Candidates.leastBusyOf(List.of(new Candidate(place.server, 0, place.retrieve)));
    }

    private synchronized void count(Place place, int order, boolean isLive, boolean isNamed) {
        if (isLive) {
            live[order]++;
            place.live.set(order);
        } else if (isNamed) {
            place.missing++;
        }
        progress.advance(isNamed ? 1 : 0);
    }
}
