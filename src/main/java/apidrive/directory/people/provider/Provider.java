package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Collection;
import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;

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

    /** Returns the provider with rules that are {@link GroupRules#following following} a list of its groups. */
    public Provider following(Collection<Group> listed) {
        return new Provider(kind, name, issuer, settings, secret, groups.following(listed));
    }

    /** Identifies the server that vouches for people. Links outlast a change of it, unless the issuer changes too. */
    String server() {
        Hasher hash = Hashing.sha256().newHasher().putUnencodedChars(issuer);
        kind.serverMembers.forEach(member -> hash.putChar('\0').putUnencodedChars(settings.text(member).orElse("")));
        return hash.hash().toString();
    }

    /** Omits the secret, so that it is never logged. */
    @Override
    public String toString() {
        return kind.text() + " " + issuer;
    }
}
