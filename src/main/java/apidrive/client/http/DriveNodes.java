package apidrive.client.http;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.wire.Document;

/**
 * The full nodes that can answer in place of the server of a command, and the one that gets the requests now. A node
 * gets the user's token, so it must have been named by that server, or by another node that it has named. Thread-safe.
 */
public final class DriveNodes {

    /** How long a command waits for a directory: a failover takes about half of this. */
    public static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private static final int MAX_NODES = 32;
    /** Below the base of a server: the routes that all full nodes answer alike. */
    private static final Pattern SHARED_ROUTE = Pattern.compile("/health/live|/s/.*|/api/drive/(?!slots).*");
    private static final Set<String> GONE = Set.of("dead", "left");

    /**
     * How a command waits for the drive.
     *
     * @param maxWait how long it waits while all nodes answer that they are not ready
     * @param notes   gets messages for the user
     */
    public record Patience(Duration maxWait, Consumer<String> notes) {
    }

    private final ServerUrl server;
    private final Patience patience;
    private final Consumer<List<ServerUrl>> saver;
    private List<ServerUrl> others;
    private Set<ServerUrl> saved;
    private ServerUrl current;
    private OptionalLong waitingSince = OptionalLong.empty();

    /** {@code known} is from an earlier command; {@code saver} gets the list for the next one when it changes. */
    public DriveNodes(ServerUrl server, List<ServerUrl> known, Consumer<List<ServerUrl>> saver, Patience patience) {
        this.server = server;
        this.patience = patience;
        this.saver = saver;
        this.others = usable(known.stream());
        this.saved = Set.copyOf(others);
        this.current = server;
    }

    /** The server as the user named it. Requests are made for its URLs. */
    public ServerUrl server() {
        return server;
    }

    /** Returns what follows the server's base in a URL; empty if no other node may answer it. */
    Optional<String> route(URI url) {
        return Optional.of(url.toString()).filter(text -> text.startsWith(server + "/"))
                .map(text -> text.substring(server.toString().length())).filter(SHARED_ROUTE.asMatchPredicate());
    }

    synchronized ServerUrl current() {
        return current;
    }

    /** Stops using a node. Concurrent requests that fail on the same node count as one. */
    synchronized void skip(ServerUrl failed, String reason) {
        List<ServerUrl> all = all();
        if (failed.equals(current) && all.size() > 1) {
            current = all.get((all.indexOf(failed) + 1) % all.size());
            if (waitingSince.isEmpty()) {
                patience.notes().accept(failed + ": " + reason + "; going on with " + current);
            }
        }
    }

    /** Returns the current node, or else any other, that is not among these; empty if there is none. */
    synchronized Optional<ServerUrl> untried(Set<ServerUrl> tried) {
        return Stream.concat(Stream.of(current), all().stream()).filter(node -> !tried.contains(node)).findFirst();
    }

    /** Whether to wait this long for a node to become ready. All waits since the last success share one limit. */
    synchronized boolean mayWait(Duration pause, String reason) {
        long now = System.nanoTime();
        if (now + pause.toNanos() - waitingSince.orElse(now) > patience.maxWait().toNanos()) {
            return false;
        }
        if (waitingSince.isEmpty()) {
            waitingSince = OptionalLong.of(now);
            patience.notes().accept("the drive is not ready (" + reason + "); waiting up to "
                    + patience.maxWait().toSeconds() + " s");
        }
        return true;
    }

    synchronized void recordSuccess() {
        waitingSince = OptionalLong.empty();
    }

    /**
     * Replaces the nodes by the full nodes in a list of servers. An empty list is from a node that cannot tell. The
     * only full node of a drive is no substitute for the server: it is that server, perhaps behind a proxy.
     */
    synchronized void learn(List<Document> servers) {
        List<Document> full = servers.stream().filter(node -> node.text("Role").equals(Optional.of("full"))
                && !GONE.contains(node.text("State").orElse(""))).toList();
        if (full.isEmpty()) {
            return;
        }
        others = full.size() == 1 && current.equals(server) ? List.of()
                : usable(full.stream().flatMap(node -> node.text("Url").flatMap(ServerUrl::tryParse).stream()));
        if (!saved.equals(Set.copyOf(others))) {
            saved = Set.copyOf(others);
            saver.accept(others);
        }
    }

    private List<ServerUrl> all() {
        return Stream.concat(Stream.of(server), others.stream()).toList();
    }

    /** A loopback address of a remote drive would be this computer, and http would reveal what https has hidden. */
    private List<ServerUrl> usable(Stream<ServerUrl> named) {
        return named.filter(node -> !node.equals(server) && (server.isLoopback() || !node.isLoopback())
                && (server.isInsecure() || !node.isInsecure()) && (node.isHttps() || !server.isHttps()))
                .distinct().limit(MAX_NODES).toList();
    }
}
