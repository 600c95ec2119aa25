package apidrive.client.http;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

import apidrive.common.job.Futures;
import apidrive.common.problem.Problem;

/**
 * Sends one request to one full node after another, until one answers it. A request that changes something is repeated
 * only if it certainly had no effect: it was never sent, or the node refused it. After any other failure its caller
 * must find out what happened; the next request goes to another node.
 */
final class Failover {

    private static final int MISDIRECTED = 421;
    private static final int UNAVAILABLE = 503;
    private static final Set<Problem> NOT_READY = Set.of(Problem.NOT_READY, Problem.DIRECTORY_UNAVAILABLE);
    private static final Duration MIN_PAUSE = Duration.ofMillis(250);
    private static final Set<String> URL_HEADERS = Set.of("location", "object-location");

    /** Sends the request to a URL. */
    interface Sender {
        CompletableFuture<ServerResponse> send(URI url);
    }

    private final DriveNodes nodes;
    private final String route;
    private final boolean isRepeatable;
    private final Sender sender;
    private final BiConsumer<Duration, Runnable> timer;
    private final CompletableFuture<ServerResponse> result = new CompletableFuture<>();
    // Attempts follow one another, so these need no lock.
    private final Set<ServerUrl> tried = new HashSet<>();
    private Optional<ServerResponse> notReady = Optional.empty();

    /**
     * @param route        what follows the base of a node in the URL
     * @param isRepeatable whether the request may be sent again although it may have arrived
     */
    Failover(DriveNodes nodes, String route, boolean isRepeatable, Sender sender,
            BiConsumer<Duration, Runnable> timer) {
        this.nodes = nodes;
        this.route = route;
        this.isRepeatable = isRepeatable;
        this.sender = sender;
        this.timer = timer;
    }

    /** Returns the answer, as if it came from the server of the command. Cancelling it closes the connection. */
    CompletableFuture<ServerResponse> start() {
        tried.clear();
        notReady = Optional.empty();
        attempt(nodes.current());
        return result;
    }

    private void attempt(ServerUrl node) {
        if (result.isDone()) {
            return;
        }
        tried.add(node);
        CompletableFuture<ServerResponse> exchange = sender.send(URI.create(node + route));
        result.whenComplete((answer, failure) -> {
            if (failure != null) {
                exchange.completeExceptionally(failure);
            }
        });
        exchange.handle((answer, failure) -> {
            if (failure == null) {
                onAnswer(node, answer);
            } else {
                onFailure(node, Futures.unwrap(failure));
            }
            return null;
        }).exceptionally(result::completeExceptionally);
    }

    private void onAnswer(ServerUrl node, ServerResponse answer) {
        boolean isNotReady = answer.status() == UNAVAILABLE && isNotReady(answer);
        boolean isRefused = isNotReady || answer.status() == MISDIRECTED;
        if (!isRefused && !answer.isOutcomeUnknown()) {
            nodes.recordSuccess();
            result.complete(node.equals(nodes.server()) ? answer : withUrlsOfServer(node, answer));
            return;
        }
        if (isNotReady) {
            notReady = Optional.of(answer);
        }
        nodes.skip(node, answer.describe());
        if (!(isRefused || isRepeatable) || !goOn()) {
            result.complete(isRefused ? notReady.orElse(answer) : answer);
        }
    }

    /** The answer to HEAD has no body that could say why. */
    private static boolean isNotReady(ServerResponse answer) {
        return answer.body().length == 0 ? answer.headers().firstValue("Retry-After").isPresent()
                : answer.problem().filter(NOT_READY::contains).isPresent();
    }

    private void onFailure(ServerUrl node, Throwable cause) {
        RequestFailure failure = RequestFailure.of(cause);
        boolean isOfNode = failure.kind() == RequestFailure.Kind.UNREACHABLE
                && (cause instanceof IOException || cause instanceof TimeoutException);
        if (isOfNode) {
            nodes.skip(node, failure.message());
        }
        if (!isOfNode || !isRepeatable && !RequestFailure.isUnsent(cause)) {
            result.completeExceptionally(cause);
        } else if (!goOn()) {
            notReady.ifPresentOrElse(result::complete, () -> result.completeExceptionally(cause));
        }
    }

    /** Tries the next node. After the last one, begins again if a node has asked to wait. Returns false to give up. */
    private boolean goOn() {
        Optional<ServerUrl> next = nodes.untried(tried);
        if (next.isPresent()) {
            attempt(next.get());
            return true;
        }
        Optional<Duration> pause = notReady.flatMap(answer -> RequestFailure.of(answer).retryAfter())
                .map(wait -> wait.compareTo(MIN_PAUSE) < 0 ? MIN_PAUSE : wait)
                .filter(wait -> nodes.mayWait(wait, notReady.get().describe()));
        pause.ifPresent(wait -> timer.accept(wait, this::start));
        return pause.isPresent();
    }

    /** Nodes may have different context paths, and a resumable upload must outlive the node that began it. */
    private ServerResponse withUrlsOfServer(ServerUrl node, ServerResponse answer) {
        Map<String, List<String>> headers = new HashMap<>(answer.headers().map());
        headers.replaceAll((name, values) -> !URL_HEADERS.contains(name.toLowerCase(Locale.ROOT)) ? values
                : values.stream().map(url -> onServer(node, url)).toList());
        return ServerResponse.of(answer.url(), answer.status(), HttpHeaders.of(headers, (name, value) -> true),
                answer.body());
    }

    private String onServer(ServerUrl node, String url) {
        String base = url.startsWith("/") ? node.base().getRawPath() : node.toString();
        return url.startsWith(base + "/") ? nodes.server() + url.substring(base.length()) : url;
    }
}
