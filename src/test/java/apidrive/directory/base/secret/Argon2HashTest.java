package apidrive.directory.base.secret;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class Argon2HashTest {
    @Test
    void matches_its_secret_and_no_other() {
        String hash = Argon2Hash.of("a secret");

        assertThat(Argon2Hash.matches(hash, "a secret")).isTrue();
        assertThat(Argon2Hash.matches(hash, "a secret ")).isFalse();
        assertThat(Argon2Hash.of("a secret")).as("salted").isNotEqualTo(hash);
    }

    /** Made by the reference program: {@code echo -n password | argon2 somesalt -id -t 2 -k 65536 -p 1 -l 32 -e}. */
    @Test
    void verifies_a_hash_from_the_reference_implementation() {
        String hash = "$argon2id$v=19$m=65536,t=2,p=1$c29tZXNhbHQ$CTFhFdXPJO1aFaMaO6Mm5c8y7cJHAph8ArZWb2GRPPc";

        assertThat(Argon2Hash.matches(hash, "password")).isTrue();
        assertThat(Argon2Hash.matches(hash, "Password")).isFalse();
    }

    @Test
    void refuses_a_hash_that_costs_too_much_or_cannot_be_computed() {
        String hash = "$argon2id$v=19$m=65536,t=4,p=1$c29tZXNhbHQ$CTFhFdXPJO1aFaMaO6Mm5c8y7cJHAph8ArZWb2GRPPc";

        assertThat(Argon2Hash.isSupported(hash)).isTrue();
        assertThat(Argon2Hash.isSupported(hash.replace("t=4", "t=11"))).isFalse();
        assertThat(Argon2Hash.isSupported(hash.replace("t=4", "t=0"))).isFalse();
        assertThat(Argon2Hash.isSupported(hash + "AA")).isFalse();
        assertThat(Argon2Hash.matches(hash.replace("65536", "9999999"), "password")).isFalse();
    }

    @Test
    void rejects_text_that_is_not_an_argon2id_hash() {
        assertThat(Argon2Hash.matches("", "")).isFalse();
        assertThat(Argon2Hash.matches("$argon2i$v=19$m=65536,t=2,p=1$c29tZXNhbHQ$AAAA", "password")).isFalse();
    }
}
