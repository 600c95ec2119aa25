package apidrive.client.http;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Format;

/**
 * Batches the requests to one route of one server. Requests that queue up while others are in flight go out in one
 * HTTP exchange. If the server has no batch route, or a proxy refuses the large body, all further requests are sent
 * singly. Either way, each request gets its own answer.
 */
final class RequestBatcher {
    private static final int INITIAL_BATCH_SIZE = 4;  // until the speed of the server is known
    private static final int MAX_BATCH_SIZE = 32;  // 2 MiB of full chunks
    private static final long FAST_NANOS = Duration.ofMillis(500).toNanos();
    private static final long SLOW_NANOS = Duration.ofSeconds(2).toNanos();
    private static final int MAX_BATCHES = 4;  // in flight: keeps a server busy, but lets batches fill
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int UNAVAILABLE = 503;

    private record QueuedRequest(byte[] requestBody, CompletableFuture<ServerResponse> answer) {
    }

    private final Http http;
    private final URI singleUrl;
    private final Optional<URI> batchUrl;
    private final int maxAnswerBytes;
    private final int maxExchanges;
    private final double minFill;
    private final Runnable onFastBatch;
    private final Deque<QueuedRequest> queue = new ArrayDeque<>();
    private boolean isBatchingOff;
    private int batchSize = INITIAL_BATCH_SIZE;
    private int inFlight;

    /**
     * @param batchUrl         the batch route; empty if there is none
     * @param maxAnswerBytes   the size limit of the answer to one request
     * @param maxExchanges     the limit of HTTP exchanges in flight
     * @param minFill          how full a batch must be to start while others are in flight, 0 to 1
     * @param onFastBatch      called after each fast batch, a sign that more requests can be in flight
     */
    RequestBatcher(Http http, URI singleUrl, Optional<URI> batchUrl, int maxAnswerBytes, int maxExchanges,
            double minFill, Runnable onFastBatch) {
        this.http = http;
        this.singleUrl = singleUrl;
        this.batchUrl = batchUrl;
        this.maxAnswerBytes = maxAnswerBytes;
        this.maxExchanges = maxExchanges;
        this.minFill = minFill;
        this.onFastBatch = onFastBatch;
        this.isBatchingOff = batchUrl.isEmpty();
    }

    /** Queues a request and returns its answer; the future may be cancelled. */
    CompletableFuture<ServerResponse> post(byte[] requestBody) {
        QueuedRequest request = new QueuedRequest(requestBody, new CompletableFuture<>());
        synchronized (this) {
            queue.add(request);
        }
        advance();
        return request.answer();
    }

    private void advance() {
        for (List<QueuedRequest> batch = next(); !batch.isEmpty(); batch = next()) {
            if (batch.size() == 1) {
                sendOne(batch.get(0));
            } else {
                sendBatch(batch);
            }
        }
    }

    /**
     * Removes the next batch from the queue and counts it as in flight; empty if nothing should be sent now. A batch
     * that is not full enough waits while others are in flight.
     */
    private synchronized List<QueuedRequest> next() {
        int limit = isBatchingOff ? 1 : batchSize;
        boolean isReady = inFlight == 0 || queue.size() >= minFill * limit;
        List<QueuedRequest> batch = new ArrayList<>();
        int maxInFlight = isBatchingOff ? maxExchanges : Math.min(MAX_BATCHES, maxExchanges);
        if (isReady && inFlight < maxInFlight) {
            while (batch.size() < limit && !queue.isEmpty()) {
                QueuedRequest request = queue.remove();
                if (!request.answer().isDone()) {
                    batch.add(request);
                }
            }
        }
        inFlight += batch.isEmpty() ? 0 : 1;
        return batch;
    }

    private void sendOne(QueuedRequest request) {
        CompletableFuture<ServerResponse> exchange = http.post(singleUrl,
                new ByteArraysBody(List.of(request.requestBody())), maxAnswerBytes);
        exchange.whenComplete((answer, failure) -> {
            releaseExchange();
            complete(affectsQueue(answer, failure) ? drainQueueAfter(List.of(request)) : List.of(request), answer,
                    failure);
            advance();
        });
        abortWhenAllCancelled(List.of(request), exchange);
    }

    private void sendBatch(List<QueuedRequest> batch) {
        long startNanos = System.nanoTime();
        Iterator<QueuedRequest> unanswered = batch.iterator();
        CompletableFuture<ServerResponse> exchange = http.postMany(batchUrl.orElseThrow(),
                new ByteArraysBody(batch.stream().map(QueuedRequest::requestBody).toList()), maxAnswerBytes,
                result -> answerNext(unanswered, result));
        exchange.whenComplete((answer, failure) -> {
            releaseExchange();
            if (affectsQueue(answer, failure)) {
                complete(drainQueueAfter(batch), answer, failure);
            } else if (failure != null) {
                complete(batch, null, failure);
            } else if (answer.isSuccess()) {
                adaptBatchSize(batch.size(), System.nanoTime() - startNanos);
                complete(batch, null, new IOException("it returned fewer results than there were chunks"));
            } else if (answer.status() >= SERVER_ERROR && answer.status() != NOT_IMPLEMENTED) {
                complete(batch, answer, null);
            } else {
                requeueUnbatched(batch);
            }
            advance();
        });
        abortWhenAllCancelled(batch, exchange);
    }

    private static void answerNext(Iterator<QueuedRequest> unanswered, byte[] result) throws IOException {
        if (!unanswered.hasNext()) {
            throw new IOException("it returned more results than there were chunks");
        }
        QueuedRequest request = unanswered.next();
        try {
            request.answer().complete(ServerResponse.ofResult(Format.BSON.readDocument(result)));
        } catch (ProblemException e) {
            request.answer().completeExceptionally(new IOException("its answer cannot be read: " + e.detail(), e));
        }
    }

    /** Doubles the batch size after a fast batch. Halves it after a slow one, to avoid timeouts. */
    private void adaptBatchSize(int size, long tookNanos) {
        synchronized (this) {
            if (tookNanos > SLOW_NANOS) {
                batchSize = Math.max(1, Math.min(batchSize, size) / 2);
            } else if (tookNanos < FAST_NANOS && 2 * size >= batchSize) {
                batchSize = Math.min(MAX_BATCH_SIZE, batchSize * 2);
            }
        }
        if (tookNanos < FAST_NANOS) {
            onFastBatch.run();
        }
    }

    private synchronized void releaseExchange() {
        inFlight--;
    }

    /** Whether the server is unreachable or busy, in which case the queued requests fail without being sent. */
    private static boolean affectsQueue(ServerResponse answer, Throwable failure) {
        return failure != null ? !(failure instanceof CancellationException)
                : answer.status() == TOO_MANY_REQUESTS || answer.status() == UNAVAILABLE;
    }

    private synchronized List<QueuedRequest> drainQueueAfter(List<QueuedRequest> batch) {
        List<QueuedRequest> all = new ArrayList<>(batch);
        all.addAll(queue);
        queue.clear();
        return all;
    }

    /** Completes each request that has no answer yet. */
    private static void complete(List<QueuedRequest> all, ServerResponse answer, Throwable failure) {
        for (QueuedRequest request : all) {
            if (failure != null) {
                request.answer().completeExceptionally(failure);
            } else {
                request.answer().complete(answer);
            }
        }
    }

    private synchronized void requeueUnbatched(List<QueuedRequest> batch) {
        isBatchingOff = true;
        for (int i = batch.size() - 1; i >= 0; i--) {
            queue.addFirst(batch.get(i));
        }
    }

    /** Aborts the exchange once all of its unanswered requests are cancelled. */
    private static void abortWhenAllCancelled(List<QueuedRequest> batch, CompletableFuture<ServerResponse> exchange) {
        AtomicInteger pending = new AtomicInteger(batch.size());
        batch.forEach(request -> request.answer().whenComplete((answer, failure) -> {
            if (pending.decrementAndGet() == 0 && request.answer().isCancelled()) {
                exchange.cancel(true);
            }
        }));
    }
}
