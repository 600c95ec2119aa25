package apidrive.cluster.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.config.KeyRing;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.Test;

class RequestSignerTest {
    private static final String PATH = "/api/peer/x";
    private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
    private static final NodeKey SENDER = NodeKey.generate(new SecureRandom());
    private static final NodeKey RECEIVER = NodeKey.generate(new SecureRandom());
    private static final Optional<KeyRing> KEY = Optional.of(KeyRing.of("0123456789abcdef".getBytes(US_ASCII)));
    private static final byte[] BODY = "the body".getBytes(US_ASCII);

    private final RequestSigner sender = signer("net", KEY, SENDER);
    private final RequestSigner receiver = signer("net", KEY, RECEIVER);

    @Test
    void verifies_the_sender_in_open_and_closed_networks() {
        for (Optional<KeyRing> key : List.of(KEY, Optional.<KeyRing>empty())) {
            Map<String, String> fields = call(signer("net", key, SENDER));
            RequestSigner other = signer("net", key, RECEIVER);
            assertThat(other.sender(fields::get)).isEqualTo(SENDER.id());
            RequestSigner.VerifiedCall call = other.verify(PATH, fields::get);
            assertThat(call.sender()).isEqualTo(SENDER.id());
            call.check(BODY);
            assertThatThrownBy(() -> call.check(new byte[8])).hasMessageContaining("not the one that was signed");
        }
        assertThat(RequestSigner.digest(List.of(ByteBuffer.wrap(BODY, 0, 3), ByteBuffer.wrap(BODY, 3, 5))))
                .as("in parts").isEqualTo(RequestSigner.digest(List.of(ByteBuffer.wrap(BODY))));
    }

    @Test
    void other_networks_other_receivers_and_unsigned_calls_are_refused() {
        Map<String, String> fields = call(sender);

        assertRefused(Problem.FOREIGN_NETWORK, signer("other", KEY, RECEIVER), fields);
        assertRefused(Problem.FOREIGN_NETWORK, receiver, Map.of());
        assertRefused(Problem.WRONG_RECEIVER, signer("net", KEY, NodeKey.generate(new SecureRandom())), fields);
        for (String name : List.of(RequestSigner.SENDER, RequestSigner.TIME, RequestSigner.NONCE, RequestSigner.DIGEST,
                RequestSigner.PROOF, RequestSigner.PROTOCOL)) {
            assertRefused(Problem.MALFORMED, receiver, with(fields, name, null));
            assertRefused(Problem.MALFORMED, receiver, with(fields, name, "A".repeat(1_000)));
        }
        assertRefused(Problem.MALFORMED, receiver, with(fields, RequestSigner.PROOF, "A".repeat(22)));
    }

    @Test
    void a_partition_mismatch_names_the_setting_and_both_values() {
        Map<String, String> fields = call(sender);
        RequestSigner other = new RequestSigner("net", 12, KEY, RECEIVER, InstantSource.fixed(NOON));

        assertThatThrownBy(() -> other.verify(PATH, fields::get))
                .hasMessageContainingAll("APIDRIVE_PARTITIONS", "4096 on the node that was called",
                        "1024 on the one that called");
        assertRefused(Problem.PARTITION_MISMATCH, other, fields);
        assertThatThrownBy(() -> other.verify(PATH, with(fields, RequestSigner.PARTITIONS, "<b>")::get))
                .hasMessageNotContaining("<b>");
    }

    @Test
    void a_stranger_cannot_report_a_partition_mismatch() {
        Map<String, String> fields = call(signer("net", Optional.empty(), SENDER));

        assertRefused(Problem.WRONG_NETWORK_KEY, receiver, with(fields, RequestSigner.PARTITIONS, "7"));
    }

    @Test
    void a_change_of_any_signed_field_breaks_the_signature() {
        Map<String, String> fields = call(sender);
        Map<String, String> another = call(signer("net", KEY, NodeKey.generate(new SecureRandom())));

        assertThatThrownBy(() -> receiver.verify("/api/peer/y", fields::get)).hasMessageContaining("signed");
        for (String name : List.of(RequestSigner.SENDER, RequestSigner.NONCE, RequestSigner.PROOF)) {
            assertRefused(Problem.WRONG_NETWORK_KEY, receiver, with(fields, name, another.get(name)));
        }
        assertRefused(Problem.WRONG_NETWORK_KEY, receiver,
                with(fields, RequestSigner.DIGEST, RequestSigner.digest(List.of())));
        assertRefused(Problem.WRONG_NETWORK_KEY, receiver, with(fields, RequestSigner.TIME, "1"));
        assertRefused(Problem.WRONG_NETWORK_KEY, receiver, with(fields, RequestSigner.RECEIVER, null));
        assertRefused(Problem.WRONG_NETWORK_KEY, receiver, call(signer("net", Optional.empty(), SENDER)));
        assertRefused(Problem.WRONG_NETWORK_KEY, signer("net", Optional.empty(), RECEIVER), fields);
        assertRefused(Problem.WRONG_NETWORK_KEY,
                signer("net", Optional.of(KeyRing.of("another".getBytes(US_ASCII))), RECEIVER),
                fields);
        assertThat(receiver.verify(PATH, fields::get).sender()).as("unchanged").isEqualTo(SENDER.id());
    }

    @Test
    void refuses_replayed_and_stale_calls_with_a_retry_time() {
        Map<String, String> fields = call(sender);
        receiver.verify(PATH, fields::get);
        assertRefused(Problem.REPLAYED_CALL, receiver, fields);
        assertRefused(Problem.REPLAYED_CALL, receiver, call(sender, NOON.plusSeconds(60)));
        // the receiver may have answered this call before a restart
        assertRefused(Problem.REPLAYED_CALL, receiver, call(sender, NOON.plusSeconds(29)));

        Map<String, String> late = call(sender, NOON.minus(Duration.ofDays(3)));
        assertThatThrownBy(() -> receiver.verify(PATH, late::get))
                .isInstanceOfSatisfying(ProblemException.class, refused -> {
            String proof = late.get(RequestSigner.PROOF);
            assertThat(sender.retryTime(proof, refused.headers()::get).orElseThrow())
                    .isGreaterThanOrEqualTo(NOON.toEpochMilli());
            assertThat(sender.retryTime(proof, with(refused.headers(), RequestSigner.TIME, "1")::get))
                    .as("changed").isEmpty();
            assertThat(sender.retryTime(fields.get(RequestSigner.PROOF), refused.headers()::get))
                    .as("of another call").isEmpty();
        });
    }

    @Test
    void an_answer_proof_is_valid_for_only_one_call() {
        String call = call(sender).get(RequestSigner.PROOF);
        String another = call(sender).get(RequestSigner.PROOF);
        String proof = receiver.answerProof(call, List.of(ByteBuffer.wrap(BODY))).orElseThrow();

        assertThat(another).as("the same call twice").isNotEqualTo(call);
        assertThat(sender.isAuthentic(call, BODY, proof)).isTrue();
        assertThat(sender.isAuthentic(another, BODY, proof)).isFalse();
        assertThat(sender.isAuthentic(call, new byte[0], proof)).isFalse();
        assertThat(sender.isAuthentic(call, BODY, null)).isFalse();
        assertThat(signer("net", Optional.empty(), SENDER).answerProof("", List.of(ByteBuffer.wrap(BODY)))).isEmpty();
    }

    private static RequestSigner signer(String network, Optional<KeyRing> key, NodeKey node) {
        return new RequestSigner(network, 10, key, node, InstantSource.fixed(NOON));
    }

    private static Map<String, String> call(RequestSigner sender) {
        return call(sender, NOON.plusSeconds(30));
    }

    private static Map<String, String> call(RequestSigner sender, Instant time) {
        return sender.sign(PATH, Optional.of(RECEIVER.id()), time.toEpochMilli(),
                RequestSigner.digest(List.of(ByteBuffer.wrap(BODY))));
    }

    private static Map<String, String> with(Map<String, String> fields, String name, String value) {
        Map<String, String> changed = new HashMap<>(fields);
        changed.put(name, value);
        return changed;
    }

    private static void assertRefused(Problem problem, RequestSigner receiver, Map<String, String> fields) {
        assertThatThrownBy(() -> {
            receiver.sender(fields::get);
            receiver.verify(PATH, fields::get);
        }).isInstanceOfSatisfying(ProblemException.class, refusal -> assertThat(refusal.problem()).isEqualTo(problem));
    }
}
