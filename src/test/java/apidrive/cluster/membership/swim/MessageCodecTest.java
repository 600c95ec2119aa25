package apidrive.cluster.membership.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import apidrive.cluster.membership.SimKeys;
import apidrive.cluster.membership.SimNode;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MessageCodecTest {
    private static final NodeId A = SimKeys.get(0).id();
    private static final NodeId B = SimKeys.get(1).id();
    private static final List<Rumour> RUMOURS = List.of(new Rumour.Suspected(A, 300, B), new Rumour.Died(B, 0, A),
            new Rumour.Announced(Announcement.sign(SimKeys.get(0), "net", SimNode.profile(0), 1L << 40)));

    static Stream<Message> messages() {
        return Stream.of(new Message.Ping(A, 1, B, Long.MAX_VALUE, RUMOURS), new Message.Ping(A, 1, B, 0, List.of()),
                new Message.Ack(B, 127, new LoadReport(1L << 33, 0.75f, 12.5f, true), RUMOURS),
                new Message.PingRequest(A, B, 128, 880, RUMOURS), new Message.Nack(A, B, RUMOURS));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void an_encoded_message_can_be_read_back(Message message) {
        assertThat(MessageCodec.decode(MessageCodec.encode(message))).isEqualTo(message);
    }

    @ParameterizedTest
    @MethodSource("messages")
    void a_truncated_message_is_malformed(Message message) {
        byte[] whole = MessageCodec.encode(message);
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> MessageCodec.decode(cut)).isInstanceOfSatisfying(ProblemException.class,
                    e -> assertThat(e.problem()).isEqualTo(Problem.MALFORMED));
        }
    }

    @Test
    void corrupt_bytes_either_decode_or_are_malformed() {
        SplittableRandom random = new SplittableRandom(1);
        byte[][] valid = messages().map(MessageCodec::encode).toArray(byte[][]::new);
        for (int i = 0; i < 50_000; i++) {
            byte[] bytes = valid[i % valid.length].clone();
            for (int change = random.nextInt(4); change >= 0; change--) {
                bytes[random.nextInt(Math.min(bytes.length, 90))] = (byte) random.nextInt(256);
            }
            try {
                assertThat(MessageCodec.decode(bytes)).isNotNull();
            } catch (ProblemException e) {
                assertThat(e.problem()).isEqualTo(Problem.MALFORMED);
            }
        }
    }

    @Test
    void rejects_an_oversized_message() {
        byte[] tooLong = Arrays.copyOf(MessageCodec.encode(new Message.Nack(A, B, List.of())), Message.MAX_BYTES + 1);

        assertThatThrownBy(() -> MessageCodec.decode(tooLong)).isInstanceOf(ProblemException.class);
    }

    @Test
    void predicts_the_encoded_size_of_a_rumour() {
        int empty = MessageCodec.encode(new Message.Nack(A, B, List.of())).length;
        for (Rumour rumour : RUMOURS) {
            assertThat(MessageCodec.encode(new Message.Nack(A, B, List.of(rumour))).length - empty)
                    .isEqualTo(MessageCodec.size(rumour));
        }
    }
}
