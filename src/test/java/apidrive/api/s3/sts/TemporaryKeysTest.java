package apidrive.api.s3.sts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;

import apidrive.api.s3.format.S3Failure;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.people.credential.AccessKeys.Key;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TemporaryKeysTest {
    private static final Instant END = Instant.parse("2030-01-01T12:00:00Z");
    private static final Instant BEFORE = END.minusSeconds(1);
    private static final UUID CREDENTIAL = UUID.randomUUID();
    private static final Key MAKER = maker(CREDENTIAL, "first secret");

    private final TemporaryKeys.Issued issued = keys(BEFORE).issue(MAKER, END, Optional.empty());

    @Test
    void a_key_acts_as_its_maker_until_it_expires() {
        assertThat(find(BEFORE, issued.token(), MAKER)).contains(issued.key()).map(Key::identity)
                .contains(MAKER.identity());
        assertThatExceptionOfType(S3Failure.class).isThrownBy(() -> find(END, issued.token(), MAKER))
                .returns("ExpiredToken", S3Failure::code);
    }

    @Test
    void a_key_does_not_pass_to_another_maker_with_the_same_id() {
        assertThat(find(BEFORE, issued.token(), maker(CREDENTIAL, "second secret"))).isEmpty();
        assertThat(find(BEFORE, issued.token(), maker(UUID.randomUUID(), MAKER.secret()))).isEmpty();
    }

    @Test
    void a_key_does_not_work_with_the_token_of_another() {
        assertThat(find(BEFORE, keys(BEFORE).issue(MAKER, END, Optional.empty()).token(), MAKER)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "....", "bnVsbA.a.a.a.a", "e30.a.a.a.a"})
    void refuses_what_is_no_token(String token) {
        assertThatExceptionOfType(S3Failure.class).isThrownBy(() -> find(BEFORE, token, MAKER))
                .returns("InvalidToken", S3Failure::code);
    }

    private Optional<Key> find(Instant now, String token, Key maker) {
        return keys(now).find(issued.key().id(), Optional.of(token), _ -> Optional.of(maker));
    }

    private static TemporaryKeys keys(Instant now) {
        return new TemporaryKeys(new MasterKey(new byte[32]), InstantSource.fixed(now));
    }

    private static Key maker(UUID credential, String secret) {
        return new Key("maker", new Identity("ada", Optional.empty(), false, Optional.empty(),
                Optional.of(credential)), secret, Optional.empty(), Optional.empty());
    }
}
