package apidrive.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import apidrive.client.FakeServer;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestBatcherTest {
    private static final int COUNT = 20;
    private static final Flow.Subscription NO_SUBSCRIPTION = new Flow.Subscription() {
        @Override
        public void request(long count) {
            // the test pushes all data regardless of demand
        }

        @Override
        public void cancel() {
            // nothing more is sent
        }
    };
    private final FakeServer server = FakeServer.start();
    private final Http http = new Http(Duration.ofSeconds(20), Tokens.NONE);
    private final AtomicInteger fastBatches = new AtomicInteger();
    private final CountDownLatch first = new CountDownLatch(1);
    private final CountDownLatch resume = new CountDownLatch(1);

    @AfterEach
    void close() {
        resume.countDown();
        http.close();
        server.close();
    }

    @Test
    void batches_queued_requests_and_answers_each_one() throws Exception {
        server.withBatches();
        List<CompletableFuture<ServerResponse>> answers = storeManyBehindOne();

        for (int i = 0; i < COUNT; i++) {
            assertThat(answer(answers.get(i)).document().id("Id")).contains(chunk(i).id());
        }
        assertThat(server.requests).startsWith("POST store", "POST batch/store").hasSizeLessThan(COUNT / 2)
                .filteredOn("POST store"::equals).hasSize(1);
        assertThat(fastBatches.get()).as("one callback per fast batch").isBetween(0, server.requests.size() - 1);
    }

    @ParameterizedTest
    @CsvSource({"0.5, 2", "1, 4"})
    void starts_a_parallel_batch_once_it_is_full_enough(double minFill, int enough) throws Exception {
        server.withBatches().with(delayFirst((route, exchange) -> false));
        RequestBatcher batcher = batcher(2, minFill);
        List<CompletableFuture<ServerResponse>> answers = new ArrayList<>(List.of(batcher.post(requestBody(0))));
        first.await();
        for (int i = 1; i <= enough; i++) {
            answers.add(batcher.post(requestBody(i)));
        }
        for (CompletableFuture<ServerResponse> answer : answers.subList(1, answers.size())) {
            answer(answer);
        }
        assertThat(server.requests).as("one batch for all").containsExactly("POST store", "POST batch/store");
        resume.countDown();
        answer(answers.get(0));
    }

    @Test
    void reuses_the_connection_after_a_complete_response() throws Exception {
        server.withBatches();
        for (CompletableFuture<ServerResponse> answer : storeManyBehindOne()) {
            answer(answer);
        }

        assertThat(server.requests).hasSizeGreaterThan(2);
        assertThat(server.connections).hasSize(1);
    }

    @Test
    void a_refusal_in_a_batch_affects_only_its_request() throws Exception {
        server.with(delayFirst((route, exchange) -> {
            if (!route.equals("POST batch/store")) {
                return false;
            }
            Document busy = new Document().with("status", 503).with("detail", "too much").with("RetryAfter", 7);
            FakeServer.answer(exchange, 200, Format.BSON.write(IntStream.range(1, 5).mapToObj(i -> i == 3 ? busy
                    : new Document().with("Id", chunk(i).id())).toList()));
            return true;
        }));
        List<CompletableFuture<ServerResponse>> answers = store(5);

        RequestFailure refused = RequestFailure.of(answer(answers.get(3)));
        assertThat(refused.kind()).isEqualTo(RequestFailure.Kind.BUSY);
        assertThat(refused.retryAfter()).contains(Duration.ofSeconds(7));
        assertThat(refused.message()).contains("too much");
        assertThat(answer(answers.get(4)).document().id("Id")).contains(chunk(4).id());
    }

    @Test
    void tries_a_missing_batch_route_only_once() throws Exception {
        List<CompletableFuture<ServerResponse>> answers = storeManyBehindOne();

        for (CompletableFuture<ServerResponse> answer : answers) {
            assertThat(answer(answer).isSuccess()).isTrue();
        }
        assertThat(server.requests).filteredOn("POST batch/store"::equals).hasSize(1);
        assertThat(server.requests).filteredOn("POST store"::equals).hasSize(COUNT);
        assertThat(server.stored).hasSize(COUNT).doesNotHaveDuplicates();
    }

    @Test
    void sends_single_requests_if_a_proxy_refuses_batches() throws Exception {
        server.withBatches().with(delayFirst((route, exchange) -> {
            if (route.equals("POST batch/store")) {
                FakeServer.refuse(exchange, 413, "client intended to send too large body");
                return true;
            }
            return false;
        }));
        for (CompletableFuture<ServerResponse> answer : store(COUNT)) {
            assertThat(answer(answer).isSuccess()).isTrue();
        }
    }

    @Test
    void a_busy_server_fails_all_queued_requests() throws Exception {
        server.with(delayFirst((route, exchange) -> {
            if (route.equals("POST batch/store")) {
                exchange.getResponseHeaders().set("Retry-After", "3");
                FakeServer.refuse(exchange, 503, "starting");
                return true;
            }
            return false;
        }));
        List<CompletableFuture<ServerResponse>> answers = store(COUNT);

        assertThat(RequestFailure.of(answer(answers.get(COUNT - 1))).retryAfter()).contains(Duration.ofSeconds(3));
        assertThat(RequestFailure.of(answer(answers.get(1))).kind()).isEqualTo(RequestFailure.Kind.BUSY);
    }

    @Test
    void requests_without_a_result_in_the_batch_fail() throws Exception {
        server.with(answering(new Document().with("Id", chunk(1).id())));
        List<CompletableFuture<ServerResponse>> answers = store(5);

        assertThat(answer(answers.get(0)).isSuccess()).isTrue();
        assertThat(answer(answers.get(1)).document().id("Id")).contains(chunk(1).id());
        assertThatThrownBy(() -> answer(answers.get(2))).hasMessageContaining("fewer results");
        assertThatThrownBy(() -> answer(answers.get(4))).hasMessageContaining("fewer results");
    }

    @Test
    void an_oversized_result_fails_the_rest_of_the_batch() throws Exception {
        server.with(answering(List.of(new Document().with("Id", chunk(1).id()),
                new Document().with("Detail", "x".repeat(1_024)), new Document().with("Id", chunk(3).id()))));
        List<CompletableFuture<ServerResponse>> answers = store(4);

        assertThat(answer(answers.get(1)).isSuccess()).isTrue();
        assertThatThrownBy(() -> answer(answers.get(2))).hasMessageContaining("longer than 1024 bytes");
        assertThatThrownBy(() -> answer(answers.get(3))).hasMessageContaining("longer than 1024 bytes");
    }

    @Test
    void truncated_or_surplus_results_are_failures() throws Exception {
        byte[] result = Format.BSON.write(new Document().with("Id", chunk(1).id()));
        server.with(answering(Arrays.copyOf(result, result.length - 1)));
        assertThatThrownBy(() -> answer(store(3).get(1))).hasMessageContaining("ends within a document");
        DocumentsBody body = new DocumentsBody(1_024, _ -> {
            throw new IOException("more results than there were chunks");
        });
        body.onSubscribe(NO_SUBSCRIPTION);
        body.onNext(List.of(ByteBuffer.wrap(result)));

        assertThatThrownBy(() -> body.getBody().toCompletableFuture().get()).hasMessageContaining("more results");
    }

    @Test
    void results_are_put_together_from_pieces_of_any_size() throws Exception {
        List<byte[]> results = IntStream.range(0, 3).mapToObj(i -> requestBody(i)).toList();
        byte[] all = Format.BSON.write(IntStream.range(0, 3)
                .mapToObj(i -> new Document().with("Data", chunk(i).data())).toList());
        for (int size = 1; size <= all.length; size++) {
            List<byte[]> received = new ArrayList<>();
            DocumentsBody body = new DocumentsBody(1_024, received::add);
            body.onSubscribe(NO_SUBSCRIPTION);
            for (int from = 0; from < all.length; from += size) {
                body.onNext(List.of(ByteBuffer.wrap(all, from, Math.min(size, all.length - from))));
            }
            body.onComplete();

            assertThat(body.getBody().toCompletableFuture().get()).isEmpty();
            assertThat(received).as("in pieces of " + size).containsExactlyElementsOf(results);
        }
    }

    /** Answers every batch with these documents or raw bytes. */
    private FakeServer.Interceptor answering(Object body) {
        return delayFirst((route, exchange) -> {
            if (route.equals("POST batch/store")) {
                FakeServer.answer(exchange, 200, body instanceof byte[] bytes ? bytes : Format.BSON.write(body));
                return true;
            }
            return false;
        });
    }

    private List<CompletableFuture<ServerResponse>> storeManyBehindOne() throws Exception {
        server.with(delayFirst((route, exchange) -> false));
        return store(COUNT);
    }

    /** Delays the first request until the others are queued. */
    private FakeServer.Interceptor delayFirst(FakeServer.Interceptor then) {
        return (route, exchange) -> {
            if (first.getCount() > 0) {
                first.countDown();
                resume.await();
                return false;
            }
            return then.on(route, exchange);
        };
    }

    private List<CompletableFuture<ServerResponse>> store(int count) throws Exception {
        RequestBatcher batcher = batcher(1, 0.5);
        List<CompletableFuture<ServerResponse>> answers = new ArrayList<>();
        answers.add(batcher.post(requestBody(0)));
        first.await();
        IntStream.range(1, count).forEach(i -> answers.add(batcher.post(requestBody(i))));
        resume.countDown();
        return answers;
    }

    private RequestBatcher batcher(int maxExchanges, double minFill) {
        ServerUrl url = ServerUrl.parse(server.url());
        return new RequestBatcher(http, url.store(), Optional.of(url.storeMany()), 1_024, maxExchanges, minFill,
                () -> fastBatches.incrementAndGet());
    }

    private static ServerResponse answer(CompletableFuture<ServerResponse> future) throws Exception {
        return future.get();
    }

    private static Chunk chunk(int number) {
        return Chunk.of(("chunk " + number).getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] requestBody(int number) {
        return Format.BSON.write(new Document().with("Data", chunk(number).data()));
    }
}
