package apidrive.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Random;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BodiesTest {
    private static final int MAX_BYTES = 4 * 1024 * 1024;
    private static final int INITIAL_BYTES = 72 * 1024;  // size of the first buffer
    private static final int DRIP = 1_000;  // bytes per read

    @ParameterizedTest
    @ValueSource(ints = {0, 1, INITIAL_BYTES - 1, INITIAL_BYTES, INITIAL_BYTES + 1, 4 * INITIAL_BYTES,
            4 * INITIAL_BYTES + 1, 16 * INITIAL_BYTES + 1, MAX_BYTES})
    void reads_bodies_of_any_size_up_to_the_limit(int size) {
        byte[] body = body(size);

        assertThat(Bodies.read(new ByteArrayInputStream(body), size, MAX_BYTES)).isEqualTo(body);
        assertThat(Bodies.read(dripping(body), size, MAX_BYTES)).as("in small pieces").isEqualTo(body);
        assertThat(Bodies.read(dripping(body), -1, MAX_BYTES)).as("of unknown length").isEqualTo(body);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, INITIAL_BYTES, INITIAL_BYTES + 1, 4 * INITIAL_BYTES + 1})
    void a_truncated_body_is_malformed(int declared) {
        assertRefused(Problem.MALFORMED, declared - 1, declared);
    }

    @Test
    void refuses_oversized_bodies_with_or_without_content_length() {
        assertRefused(Problem.TOO_LARGE, 0, MAX_BYTES + 1);
        assertRefused(Problem.TOO_LARGE, MAX_BYTES + 1, -1);
    }

    private static void assertRefused(Problem expected, int size, int declared) {
        assertThatThrownBy(() -> Bodies.read(dripping(body(size)), declared, MAX_BYTES))
                .isInstanceOfSatisfying(ProblemException.class,
                        refused -> assertThat(refused.problem()).isEqualTo(expected));
    }

    private static byte[] body(int size) {
        byte[] body = new byte[size];
        new Random(size).nextBytes(body);
        return body;
    }

    private static InputStream dripping(byte[] body) {
        return new FilterInputStream(new ByteArrayInputStream(body)) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                return super.read(into, from, Math.min(length, DRIP));
            }
        };
    }
}
