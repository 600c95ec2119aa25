package apidrive.directory.account;

import static apidrive.common.problem.Problem.LOCKED_OUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.directory.RowsOnly;
import apidrive.directory.factor.SecondFactors;
import apidrive.directory.secret.MasterKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PasswordCheckTest extends RowsOnly {
    private static final String PASSWORD = "granite walrus tango";
    private static final String HOME = "192.0.2.1/32";
    private static final String ELSEWHERE = "192.0.2.2/32";

    private final LoginThrottle throttle = new LoginThrottle(runner, InstantSource.system());
    private final PasswordCheck check = new PasswordCheck(runner, throttle, PasswordSource.NONE);

    @BeforeEach
    void signInAtHome() {
        Passwords passwords = new Passwords(runner, InstantSource.system(), PasswordSource.NONE,
                new SecondFactors(runner, new MasterKey(new byte[32]), InstantSource.system()));
        passwords.createAccount(Accounts.Draft.person("cy", Optional.empty(), Optional.empty()), PASSWORD, ADMIN);
        passwords.signIn("cy", PASSWORD, Optional.empty(),
                new Sessions.Device(Sessions.Kind.BROWSER, HOME, "", false));
    }

    @Test
    void guesses_from_many_addresses_lock_out_only_new_addresses() {
        assertThat(check.verify("cy", "wrong", ELSEWHERE)).isEmpty();

        guessFromManyAddresses(99, false);

        assertThatThrownBy(() -> check.verify("cy", PASSWORD, ELSEWHERE)).matches(LOCKED_OUT::matches);
        assertThat(check.verify("cy", PASSWORD, HOME)).isPresent();
    }

    @Test
    void known_addresses_have_a_limit_of_their_own() {
        guessFromManyAddresses(100, true);

        assertThatThrownBy(() -> check.verify("cy", PASSWORD, HOME)).matches(LOCKED_OUT::matches);
    }

    private void guessFromManyAddresses(int guesses, boolean areKnown) {
        IntStream.range(0, guesses).forEach(number ->
                throttle.attempt("account cy", "198.51.100." + number + "/32", () -> areKnown, Optional::empty));
    }
}
