package apidrive.client.chunks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.http.Candidates;
import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.Discovery;
import apidrive.client.http.HedgedRequest;
import apidrive.client.http.Http;
import apidrive.client.http.NetworkView;
import apidrive.client.http.Query;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.Login;
import apidrive.common.job.Futures;
import apidrive.common.manifest.Manifest;

/**
 * Finds chunks whose servers are gone. A network heals lost copies onto servers that the manifest does not list, and
 * any server of the network can fetch them from there. Thread-safe.
 */
final class NetworkFallback {
    private static final int MAX_DISCOVERY_SERVERS = 32;
    private static final int MAX_SERVERS = 6;  // per chunk; each server searches the whole network

    private final Http http;
    private final Manifest manifest;
    private final List<ServerUrl> extraServers;
    private final Optional<ServerUrl> loginServer = Login.read().map(Login::server);
    private final Function<String, Server> newServer;
    private final Map<ServerUrl, Server> servers = new ConcurrentHashMap<>();
    private CompletableFuture<Optional<NetworkView>> network;

    /** Asks {@code extraServers} in addition to the servers of the network. */
    NetworkFallback(Http http, Manifest manifest, List<ServerUrl> extraServers,
            TransferOptions transfer, Progress progress) {
        this.http = http;
        this.manifest = manifest;
        this.extraServers = extraServers;
        this.newServer = name -> new Server(name, transfer.retryTimeout(), progress::printNote);
    }

    /** Returns a server for each endpoint of the manifest, in order. The fallback shares their state. */
    List<Server> registerEndpoints() {
        return manifest.endpoints().stream().map(endpoint -> ServerUrl.ofRetrieve(endpoint).map(this::server)
                .orElseGet(() -> newServer.apply(endpoint.toString()))).toList();
    }

    /** Returns the network of the manifest's servers, which the first call discovers. */
    synchronized CompletableFuture<Optional<NetworkView>> network() {
        if (network == null) {
            List<ServerUrl> known = new ArrayList<>();
            manifest.endpoints().forEach(endpoint -> ServerUrl.ofRetrieve(endpoint).ifPresent(known::add));
            Collections.shuffle(known);
            Set<ServerUrl> seeds = new LinkedHashSet<>(extraServers);
            known.stream().limit(MAX_DISCOVERY_SERVERS).forEach(seeds::add);
            network = new Discovery(http).any(seeds);
        }
        return network;
    }

    /**
     * Returns servers that may have the chunk but are not listed for it in the manifest, most likely first. The extra
     * servers are used only if there is no network, so that no server appears under two addresses.
     */
    CompletableFuture<List<ServerUrl>> serversFor(int order) {
        return network().thenApply(found -> {
            Set<ServerUrl> servers = new LinkedHashSet<>(found.map(known -> known.ranking(manifest.id(order)))
                    .orElse(extraServers));
            manifest.urls(order).forEach(endpoint -> ServerUrl.ofRetrieve(endpoint).ifPresent(servers::remove));
            return List.copyOf(servers);
        });
    }

    /**
     * Asks the servers of the manifest. If they lack the chunk or require a long wait, asks some other servers. A
     * failure lists the errors of all of them.
     */
    <T> CompletableFuture<T> find(Query<T> query, int order, Candidates named) {
        return new HedgedRequest<>(http, query, named).withFallback(() -> serversFor(order).thenCompose(found ->
                        new HedgedRequest<>(http, query, candidates(selectServers(found))).withoutWaiting().start()))
                .start().exceptionallyCompose(failure -> findElsewhere(query, order, failure));
    }

    /** Asks other servers after those of the manifest failed with {@code before}. A failure reports both errors. */
    private <T> CompletableFuture<T> findElsewhere(Query<T> query, int order, Throwable before) {
        return serversFor(order).thenApply(this::selectServers).thenCompose(found -> found.isEmpty()
                ? CompletableFuture.<T>failedFuture(Futures.unwrap(before))
                : new HedgedRequest<>(http, query, candidates(found)).start().exceptionallyCompose(failure ->
                        CompletableFuture.failedFuture(new CommandFailure(ExitCode.INCOMPLETE,
                                Futures.unwrap(before).getMessage() + "; also not found elsewhere in the network: "
                                        + Futures.unwrap(failure).getMessage()))));
    }

    /** Asks a few random servers of the network. */
    <T> CompletableFuture<T> askAny(Query<T> query) {
        return network().thenCompose(found -> {
            List<ServerUrl> all = new ArrayList<>();
            found.ifPresent(known -> all.addAll(known.servers()));
            Collections.shuffle(all);
            return new HedgedRequest<>(http, query, candidates(selectServers(all))).start();
        });
    }

    /** Returns the first few servers found plus the extra servers, whose addresses may be the only reachable ones. */
    private Set<ServerUrl> selectServers(List<ServerUrl> found) {
        Set<ServerUrl> all = new LinkedHashSet<>();
        found.stream().limit(MAX_SERVERS).forEach(all::add);
        all.addAll(extraServers);
        loginServer.ifPresent(all::add);  // may be the only server of the network that lets the user read
        return all;
    }

    private Candidates candidates(Set<ServerUrl> found) {
        List<Candidate> all = new ArrayList<>();
        found.forEach(url -> all.add(new Candidate(server(url), all.size(), url.retrieve())));
        return new Candidates(all, Candidate::number);
    }

    private Server server(ServerUrl url) {
        return servers.computeIfAbsent(url, _ -> newServer.apply(url.toString()));
    }
}
