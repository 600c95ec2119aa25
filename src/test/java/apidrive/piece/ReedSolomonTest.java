package apidrive.piece;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReedSolomonTest {
    private final Random random = new Random(1);

    /** The vectors come from Intel's ISA-L: {@code gf_gen_cauchy1_matrix} and {@code ec_encode_data}. */
    @ParameterizedTest
    @CsvSource({
        "4, The quick brown fox jumps, 940106ef554955 76dfc565d54466",
        "2, API Drive, 800f733322",
        "10, Any ten of fourteen pieces do, e412cc 26ace3 f1a4a9 857756"})
    void computes_the_same_parity_as_another_implementation(int data, String text, String parity) {
        String[] expected = parity.split(" ");

        List<byte[]> pieces = new ReedSolomon(data).encode(text.getBytes(US_ASCII), expected.length);

        assertThat(pieces.subList(data, pieces.size())).map(HexFormat.of()::formatHex).containsExactly(expected);
    }

    @Test
    void data_pieces_are_the_bytes_padded_with_zeros() {
        assertThat(new ReedSolomon(4).encode(new byte[] {1, 2, 3, 4, 5}, 0))
                .containsExactly(new byte[] {1, 2}, new byte[] {3, 4}, new byte[] {5, 0}, new byte[] {0, 0});
    }

    @Test
    void with_one_data_piece_all_pieces_are_copies() {
        byte[] stripe = stripe(100);

        assertThat(new ReedSolomon(1).encode(stripe, 3)).containsExactly(stripe, stripe, stripe, stripe);
    }

    @Test
    void any_four_of_six_pieces_give_all_six() {
        List<byte[]> pieces = new ReedSolomon(4).encode(stripe(1_001), 2);
        for (int subset = 0; subset < 1 << 6; subset++) {
            int bits = subset;
            if (Integer.bitCount(bits) == 4) {
                assertRebuilds(pieces, IntStream.range(0, 6).filter(i -> (bits >> i & 1) == 1).boxed().toList());
            }
        }
    }

    @Test
    void every_layout_rebuilds_from_random_pieces_in_any_order() {
        for (int data = 1; data <= 16; data++) {
            for (int parity = 0; parity <= 7; parity++) {
                List<Integer> numbers = new ArrayList<>(IntStream.range(0, data + parity).boxed().toList());
                Collections.shuffle(numbers, random);

                assertRebuilds(new ReedSolomon(data).encode(stripe(1 + random.nextInt(99)), parity),
                        numbers.subList(0, data));
            }
        }
    }

    private static void assertRebuilds(List<byte[]> pieces, List<Integer> numbers) {
        Map<Integer, byte[]> known = new LinkedHashMap<>();
        numbers.forEach(number -> known.put(number, pieces.get(number)));
        for (int wanted = 0; wanted < pieces.size(); wanted++) {
            assertThat(new ReedSolomon(known.size()).rebuild(wanted, known)).as("%d from %s", wanted, numbers)
                    .isEqualTo(pieces.get(wanted));
        }
    }

    private byte[] stripe(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }
}
