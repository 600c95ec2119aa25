package apidrive.common.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MultiHasherTest {
    private static final List<String> ALGORITHMS = List.of("MD5", "SHA-256");

    @ParameterizedTest
    @ValueSource(ints = {1_000, 65_536, 700_001})
    void hashes_and_copies_are_right_however_the_bytes_arrive(int step) {
        byte[] data = new byte[3_000_001];
        new Random(step).nextBytes(data);
        MultiHasher hasher = new MultiHasher();
        ALGORITHMS.stream().map(Digest::begin).forEach(hasher::add);

        for (int from = 0; from < data.length; from += step) {
            byte[] buffer = Arrays.copyOfRange(data, from, Math.min(data.length, from + step));
            hasher.update(buffer, 0, buffer.length);
            Arrays.fill(buffer, (byte) 0);
            hasher = from == data.length / 2 / step * step ? hasher.copy() : hasher;
        }

        for (String algorithm : ALGORITHMS) {
            assertThat(hasher.digest(algorithm)).isEqualTo(Digest.begin(algorithm).digest(data));
        }
    }
}
