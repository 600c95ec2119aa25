package apidrive.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import apidrive.client.FakeServer;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {
    @Test
    void retries_while_the_server_with_a_chunk_is_unreachable() throws Exception {
        byte[] problem = Format.BSON.write(new Document().with("type", Problem.CHUNK_UNAVAILABLE.type()));
        AtomicBoolean isFirst = new AtomicBoolean(true);
        try (FakeServer server = FakeServer.start().with((route, exchange) -> {
            FakeServer.answer(exchange, isFirst.getAndSet(false) ? 503 : 200, problem);
            return true;
        }); Http http = new Http(Duration.ofMinutes(1), Tokens.forAll(Optional.empty()))) {
            ServerUrl url = ServerUrl.parse(server.url());

            ServerResponse answer = new RetryPolicy(Duration.ofMinutes(1))
                    .send(url, () -> http.get(url.retrieve(), problem.length));

            assertThat(answer.status()).isEqualTo(200);
        }
    }
}
