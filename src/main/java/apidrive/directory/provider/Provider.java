package apidrive.directory.provider;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.directory.account.Account;

/**
 * The settings of an identity provider. The constructor throws MALFORMED.
 *
 * @param name     1 to 64 characters, which people see on the sign-in page
 * @param issuer   the authority within which a subject identifies a person, 1 to 500 characters. With another issuer,
 *                 no earlier link applies
 * @param settings what only the client of this kind of provider reads; no secrets
 * @param secret   the client secret or bind password, which is stored encrypted
 */
public record Provider(ProviderKind kind, String name, String issuer, Document settings, Optional<String> secret,
        GroupRules groups) {
    private static final int MAX_ISSUER = 500;  // with a subject, it must fit an entry of an index

    public Provider {
        name = Account.label(name);
        if (!Person.isText(issuer, MAX_ISSUER)) {
            throw MALFORMED.because("an issuer has 1 to " + MAX_ISSUER + " characters");
        }
    }

    /** Omits the secret, so that it is never logged. */
    @Override
    public String toString() {
        return kind.text() + " " + issuer;
    }
}
