package apidrive.directory.base.secret;

import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.Optional;

import apidrive.common.config.KeyRing;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;

/** Signs and verifies JSON Web Tokens (RFC 7519) with HS256. Thread-safe. */
public final class JwtSigner {
    /** How long a token is valid. */
    public static final Duration LIFETIME = Duration.ofMinutes(15);

    private static final JWSHeader HEADER = new JWSHeader(JWSAlgorithm.HS256);
    /** No other header is parsed: it could contain a certificate of 14 KB that takes 26 MB of heap. */
    private static final String PREFIX = HEADER.toBase64URL() + ".";

    /** A token in compact form. */
    public record Jwt(String text, Instant expiresAt) {
    }

    private final KeyRing keys;
    private final InstantSource clock;

    JwtSigner(KeyRing keys, InstantSource clock) {
        this.keys = keys;
        this.clock = clock;
    }

    /** Signs the members of the document as claims, and adds {@code iat} and {@code exp}. */
    public Jwt sign(Document claims) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Instant end = now.plus(LIFETIME);
        JWTClaimsSet.Builder all = new JWTClaimsSet.Builder().issueTime(Date.from(now)).expirationTime(Date.from(end));
        claims.members().forEach(all::claim);
        SignedJWT jwt = new SignedJWT(HEADER, all.build());
        try {
            jwt.sign(new MACSigner(keys.current()));
        } catch (JOSEException e) {
            throw new IllegalStateException("Java lacks HMAC-SHA256", e);
        }
        return new Jwt(jwt.serialize(), end);
    }

    /** Returns the claims; empty if the token is malformed, is not signed with an accepted key, or has expired. */
    public Optional<Document> verify(String text) {
        return !text.startsWith(PREFIX) ? Optional.empty()
                : keys.all().stream().flatMap(key -> verify(text, key).stream()).findFirst();
    }

    private Optional<Document> verify(String text, byte[] key) {
        try {
            SignedJWT jwt = SignedJWT.parse(text);
            boolean isValid = jwt.verify(new MACVerifier(key))
                    && jwt.getJWTClaimsSet().getExpirationTime().toInstant().isAfter(clock.instant());
            return isValid ? Optional.of(Format.JSON.readDocument(jwt.getPayload().toBytes())) : Optional.empty();
        } catch (ParseException | JOSEException | RuntimeException _) {  // some malformed tokens throw unchecked
            return Optional.empty();
        }
    }
}
