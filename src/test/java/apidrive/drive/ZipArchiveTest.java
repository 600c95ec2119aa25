package apidrive.drive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

class ZipArchiveTest {
    @Test
    void names_with_one_hash_code_do_not_collide_as_entries() {
        IntStream hashCodes = IntStream.range(256, 512)
                .mapToObj(bits -> Integer.toBinaryString(bits).replace("0", "Aa").replace("1", "BB"))
                .map(ZipArchive.IdentityEntry::new).mapToInt(Object::hashCode);

        assertThat(hashCodes.distinct().count()).isGreaterThan(250);
    }
}
