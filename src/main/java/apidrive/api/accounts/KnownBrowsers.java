package apidrive.api.accounts;

import java.time.Duration;
import java.util.HexFormat;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.config.KeyRing;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.secret.Secret;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Recognises a browser that has signed in to an account before, by a cookie that outlasts its sessions (OWASP's
 * "device cookie"). The cookie gives no access; it only spares the wait for the wrong passwords of others.
 *
 * @param keys must not be used for anything else
 */
public record KnownBrowsers(Authenticator authenticator, KeyRing keys) {
    private static final String COOKIE = "apidrive_browser";
    private static final Duration LIFETIME = Duration.ofDays(365);
    private static final int MAX_ACCOUNTS = 8;  // of the people who share a browser

    boolean hasSignedIn(HttpServletRequest request, Account account) {
        return keys.all().stream().map(key -> proof(key, account.id()))
                .anyMatch(expected -> proofs(request).anyMatch(sent -> Secret.areEqual(expected, sent)));
    }

    /** Returns the Set-Cookie header that adds an account to those of this browser. */
    String cookie(HttpServletRequest request, UUID account) {
        String proofs = Stream.concat(Stream.of(proof(keys.current(), account)), proofs(request)).distinct()
                .limit(MAX_ACCOUNTS).collect(Collectors.joining("."));
        return authenticator.cookie(request, COOKIE, proofs, "/api/drive", LIFETIME);
    }

    private static Stream<String> proofs(HttpServletRequest request) {
        return Stream.of(AuthHeaders.cookie(request, COOKIE).orElse("").split("\\.", MAX_ACCOUNTS))
                .filter(proof -> proof.matches("[\\w-]{43}"));
    }

    private static String proof(byte[] key, UUID account) {
        return Secret.derive(HexFormat.of().formatHex(key), account.toString());
    }
}
