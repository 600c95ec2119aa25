package apidrive.client.desktop;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import apidrive.common.net.DesktopAddresses;
import apidrive.common.net.DesktopUrl;

/**
 * Keeps one {@link ServerLink} for each node: to the addresses of the member's identity, and to those that the nodes
 * tell it. It saves the latter, so that it can start while the former are dead. Thread-safe.
 */
final class ServerLinks {

    private static final String FILE = "servers.txt";
    private static final long STOP_SECONDS = 30;

    private final Path file;
    private final DesktopIdentity identity;
    private final PieceFolder pieces;
    private final PrintWriter out;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Void> failure = new CompletableFuture<>();
    private final Map<DesktopUrl, ServerLink> links = new HashMap<>();
    /** Other names of nodes that the identity names already. A node closes a member's older connection. */
    private final Set<DesktopUrl> duplicates = new HashSet<>();

    ServerLinks(Path folder, DesktopIdentity identity, PieceFolder pieces, PrintWriter out) {
        this.file = folder.resolve(FILE);
        this.identity = identity;
        this.pieces = pieces;
        this.out = out;
    }

    /** Runs the links until one of them throws, or until this thread is interrupted. */
    void run() throws IOException, InterruptedException, ExecutionException {
        try {
            connect(identity.isExtended() && Files.exists(file)
                    ? DesktopAddresses.parse(Files.readAllBytes(file)).all()
                    : List.of());
            failure.get();
        } finally {
            stop();
            threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Connects first, because a full disk must not keep the member from a node. */
    private synchronized void learn(DesktopUrl sender, DesktopAddresses addresses) throws IOException {
        if (threads.isShutdown()) {
            return;
        }
        if (identity.servers().contains(sender) && !addresses.own().contains(sender)) {
            duplicates.addAll(addresses.own());
        }
        List<DesktopUrl> learned = addresses.all().stream().filter(url -> !duplicates.contains(url)).toList();
        connect(learned);
        DurableFiles.write(file, DesktopUrl.join(learned).getBytes(US_ASCII), file.resolveSibling(FILE + ".tmp"));
    }

    private synchronized void connect(List<DesktopUrl> learned) throws IOException {
        List<DesktopUrl> wanted = Stream.concat(identity.servers().stream(), learned.stream()).toList();
        for (DesktopUrl url : List.copyOf(links.keySet())) {
            if (!wanted.contains(url)) {
                links.remove(url).stop();
            }
        }
        wanted.forEach(url -> links.computeIfAbsent(url, this::start));
    }

    private ServerLink start(DesktopUrl url) {
        ServerLink link = new ServerLink(url, identity, pieces, out, addresses -> learn(url, addresses));
        CompletableFuture.runAsync(link, threads).exceptionally(thrown -> {
            failure.completeExceptionally(thrown);
            return null;
        });
        return link;
    }

    private synchronized void stop() throws IOException {
        threads.shutdown();
        for (ServerLink link : links.values()) {
            link.stop();
        }
    }
}
