package apidrive.api.s3.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;

import org.junit.jupiter.api.Test;

class ChecksumAlgorithmTest {
    /** The values are the "check" of each algorithm in the catalogue of CRC RevEng. */
    @Test
    void each_crc_has_its_published_value_however_the_bytes_are_split() {
        byte[] bytes = "123456789".getBytes(UTF_8);
        Map.of(ChecksumAlgorithm.CRC32, "cbf43926", ChecksumAlgorithm.CRC32C, "e3069283",
                ChecksumAlgorithm.CRC64NVME, "ae8b14860a799888").forEach((algorithm, expected) -> {
            MessageDigest digest = algorithm.begin();
            for (int split = 0; split <= bytes.length; split++) {
                digest.update(bytes, 0, split);
                digest.update(bytes, split, bytes.length - split);
                assertThat(HexFormat.of().formatHex(digest.digest())).isEqualTo(expected);
                assertThat(algorithm.concatenate(digest.digest(Arrays.copyOf(bytes, split)),
                        digest.digest(Arrays.copyOfRange(bytes, split, bytes.length)), bytes.length - split))
                        .isEqualTo(HexFormat.of().parseHex(expected));
            }
        });
    }
}
