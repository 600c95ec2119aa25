package apidrive.client.http;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.common.wire.Document;

/** Finds out which network a server belongs to. A server that does not answer in time counts as standalone. */
public final class Discovery {
    private static final int MAX_INFO_BYTES = 64 * 1_024;
    private static final int MAX_PAGE_BYTES = 16 << 20;
    private static final int MAX_SERVERS = 100_000;  // longer lists are cut off, so writes may need forwarding
    private static final long TIMEOUT_SECONDS = 15;

    private final Http http;

    public Discovery(Http http) {
        this.http = http;
    }

    /** Returns the network that all of the servers belong to; empty if there is none. */
    public Optional<NetworkView> common(List<ServerUrl> servers) {
        List<CompletableFuture<Optional<NetworkView>>> requests = servers.stream().map(this::networkOf).toList();
        List<Optional<NetworkView>> answers = requests.stream().map(CompletableFuture::join).toList();
        Optional<NetworkView> known = answers.stream().flatMap(Optional::stream).findFirst();
        for (int i = 0; i < servers.size() && known.isPresent(); i++) {
            ServerUrl server = servers.get(i);
            NetworkView first = known.get();
            boolean isMember = answers.get(i).map(first::isSameAs).orElseGet(() -> first.lists(server));
            known = isMember ? known : Optional.empty();
        }
        return known;
    }

    /** Returns the first network that one of the servers reports; empty if none reports one. */
    public CompletableFuture<Optional<NetworkView>> any(Collection<ServerUrl> servers) {
        CompletableFuture<Optional<NetworkView>> first = new CompletableFuture<>();
        AtomicInteger left = new AtomicInteger(servers.size());
        if (servers.isEmpty()) {
            first.complete(Optional.empty());
        }
        for (ServerUrl server : new ArrayList<>(servers)) {
            networkOf(server).thenAccept(network -> {
                if (network.isPresent() || left.decrementAndGet() == 0) {
                    first.complete(network);
                }
            });
        }
        return first;
    }

    /** Asks a server for its network. Any failure gives an empty result. */
    private CompletableFuture<Optional<NetworkView>> networkOf(ServerUrl server) {
        return http.get(server.network(), MAX_INFO_BYTES).thenCompose(info -> !info.isSuccess()
                ? CompletableFuture.completedFuture(Optional.<NetworkView>empty())
                : list(server, ServerPage.first(server, ""), new ArrayList<>())
                        .thenApply(list -> NetworkView.of(info.document(), list)))
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).exceptionally(_ -> Optional.empty());
    }

    private CompletableFuture<List<Document>> list(ServerUrl server, URI from, List<Document> collected) {
        return http.get(from, MAX_PAGE_BYTES).thenCompose(answer -> {
            if (!answer.isSuccess()) {
                return CompletableFuture.completedFuture(List.<Document>of());
            }
            ServerPage page = ServerPage.of(answer);
            collected.addAll(page.servers());
            return page.next().isEmpty() || collected.size() >= MAX_SERVERS
                    ? CompletableFuture.completedFuture(collected)
                    : list(server, page.next(server).get(), collected);
        });
    }
}
