package apidrive.api.s3.sts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Function;

import apidrive.api.s3.format.S3Error;
import apidrive.common.text.UpperCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.secret.Seal;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.features.access.SessionPolicy;
import apidrive.directory.people.credential.AccessKeys;

/**
 * Access keys that expire. The session token is encrypted, and holds the id of the key that made it, the end, and any
 * session policy. A temporary key authenticates the same client as its maker, so logs name the maker. Thread-safe.
 *
 * @param seal has a key that serves only this purpose
 */
public record TemporaryKeys(Seal seal, InstantSource clock) {
    private static final String ID_PREFIX = "ASIA";  // as at AWS
    private static final int ID_DIGITS = 16;

    /** What a client needs to use a temporary key. */
    record Issued(AccessKeys.Key key, String token) {
    }

    /** The key ends at {@code latest}, or with its maker if that is earlier. Throws MALFORMED_POLICY. */
    Issued issue(AccessKeys.Key maker, Instant latest, Optional<String> policy) {
        Instant end = maker.endsAt().filter(latest::isAfter).orElse(latest).truncatedTo(ChronoUnit.SECONDS);
        Document content = new Document().with("Maker", maker.id()).with("Nonce", Secret.random())
                .with("End", end.toString()).with("Policy", policy.orElse(null));
        return new Issued(key(maker, content), seal.encrypt(Format.toJson(content)));
    }

    /**
     * Returns the key that a request names with its id and any session token; empty if that key or its maker does not
     * work. {@code lasting} finds the keys that need no token. Throws InvalidToken and ExpiredToken.
     */
    public Optional<AccessKeys.Key> find(String id, Optional<String> token,
            Function<String, Optional<AccessKeys.Key>> lasting) {
        if (token.isEmpty()) {
            return lasting.apply(id);
        }
        Document content = token.flatMap(seal::decrypt).map(json -> Format.readSmallJson(json.getBytes(UTF_8)))
                .orElseThrow(() -> S3Error.INVALID_TOKEN.because("The session token is not one of this drive."));
        if (!clock.instant().isBefore(Instant.parse(content.text("End").orElseThrow()))) {
            throw S3Error.EXPIRED_TOKEN.because("The provided token has expired.");
        }
        return content.text("Maker").flatMap(lasting).map(maker -> key(maker, content))
                .filter(key -> key.id().equals(id));
    }

    /** Derives id and secret from those of the maker, so they do not pass to another key that gets the maker's id. */
    private static AccessKeys.Key key(AccessKeys.Key maker, Document content) {
        String seed = content.text("Nonce").orElseThrow() + maker.identity().token().orElseThrow() + maker.secret();
        String id = ID_PREFIX + UpperCase.of(Secret.hash(seed)).substring(0, ID_DIGITS);
        return new AccessKeys.Key(id, maker.identity(), Secret.derive(seed, "temporary key"),
                content.text("End").map(Instant::parse), content.text("Policy").map(SessionPolicy::read));
    }
}
