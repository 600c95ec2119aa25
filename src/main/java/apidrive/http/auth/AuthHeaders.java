package apidrive.http.auth;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.credential.ImportedPasswords;
import apidrive.http.RequestPath;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import jakarta.servlet.http.HttpServletRequest;

/** Reads credentials from request headers, and writes authentication challenges. */
public final class AuthHeaders {
    /** The header with the secret of an uploader that has no account. */
    public static final String SECRET = "Apidrive-Secret";
    /** The cookie of a session. */
    public static final String SESSION = "apidrive_session";
    /** The value of WWW-Authenticate that asks for a token (RFC 6750 §3). */
    public static final String BEARER_CHALLENGE = "Bearer realm=\"apidrive\"";

    /** The value of WWW-Authenticate that asks for a name and a password (RFC 7617). */
    public static final String BASIC_CHALLENGE = "Basic realm=\"apidrive\", charset=\"UTF-8\"";
    static final String CSRF = "X-CSRF-Token";
    private static final Pattern BEFORE_SIGNATURE = Pattern.compile("[,:]");
    private static final String CLOUDSTRYPE_CSRF = "X-CSRFToken";
    public static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS", "PROPFIND", "REPORT", "SEARCH");

    private AuthHeaders() {
    }

    /** Returns the password of the Basic scheme (RFC 7617), whatever the user name is. */
    public static Optional<String> basicPassword(HttpServletRequest request) {
        return basic(request).map(text -> text.substring(text.indexOf(':') + 1));
    }

    /** Returns the user name of the Basic scheme (RFC 7617). */
    public static Optional<String> basicUser(HttpServletRequest request) {
        return basic(request).map(text -> text.split(":", 2)[0]);
    }

    private static Optional<String> basic(HttpServletRequest request) {
        try {
            return scheme(request, "Basic ").map(text -> new String(Base64.getDecoder().decode(text), UTF_8));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns the secret that the client chose for its public files. Throws MALFORMED if it could be guessed. */
    public static Optional<String> secret(HttpServletRequest request) {
        Optional<String> secret = Optional.ofNullable(request.getHeader(SECRET)).map(String::strip);
        if (secret.filter(text -> !text.matches("[\\w-]{43,128}")).isPresent()) {
            throw MALFORMED.because(SECRET + " must have 43 to 128 letters, digits, underscores and hyphens");
        }
        return secret;
    }

    /**
     * Returns the first cookie with this name (RFC 6265 §4.2.1); empty if a page of another origin made the browser
     * send it. Do not use {@code getCookies}: Jetty keeps a copy of the field for each invalid character in it.
     */
    public static Optional<String> cookie(HttpServletRequest request, String name) {
        if (isCrossOrigin(request)) {
            return Optional.empty();
        }
        String prefix = name + "=";
        return Collections.list(request.getHeaders("Cookie")).stream()
                .flatMap(Splitter.on(';').trimResults()::splitToStream).filter(pair -> pair.startsWith(prefix))
                .findFirst().map(pair -> CharMatcher.is('"').trimFrom(pair.substring(prefix.length())));
    }

    /** Returns the token that a page must send with its session cookie on writes. Other sites cannot know it. */
    public static String csrfToken(String cookie) {
        return Secret.derive(cookie, "csrf");
    }

    /** Whether a page from another origin made the browser send this request (RFC 6454 §7). */
    public static boolean isCrossOrigin(HttpServletRequest request) {
        String origin = request.getHeader("Origin");
        return origin != null && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(request.getHeader("Host"))
                && !"same-origin".equals(request.getHeader("Sec-Fetch-Site"));  // a proxy may have changed Host
    }

    /** Returns a 401 error. Our pages get no Basic challenge, for which the browser would show its own dialog. */
    public static ProblemException unauthenticated(HttpServletRequest request, String detail) {
        boolean isFromPage = request.getHeader(CSRF) != null || RequestPath.of(request).startsWith("/api/admin/");
        return UNAUTHENTICATED.because(detail)
                .with("WWW-Authenticate", (isFromPage ? "" : BASIC_CHALLENGE + ", ") + BEARER_CHALLENGE);
    }

    /**
     * Returns a Bearer token (RFC 6750 §2.1), or a Basic password that looks like one of our tokens; other passwords
     * may belong to a proxy. Throws FORBIDDEN if another site makes a browser write with a remembered password.
     */
    public static Optional<String> token(HttpServletRequest request) {
        Optional<String> password = basicPassword(request).filter(text -> TokenText.parse(text).isPresent());
        if (password.isPresent() && !isSafe(request) && isCrossOrigin(request)) {
            throw FORBIDDEN.because("a page of another site cannot use a password that the browser remembers");
        }
        return password.or(() -> scheme(request, "Bearer "))
                .or(() -> scheme(request, "Token "));  // as clients of Cloudstrype spell it
    }

    /**
     * Returns a text that is the same for all requests with one credential, in any protocol; empty if there is
     * none. In S3's header, a comma or a colon separates the access key from the signature.
     */
    public static Optional<String> unverifiedCredential(HttpServletRequest request) {
        return Optional.ofNullable(request.getHeader("Authorization")).map(text -> BEFORE_SIGNATURE.split(text, 2)[0])
                .or(() -> Optional.ofNullable(request.getHeader("Cookie")));
    }

    /**
     * Returns a Basic password that looks like an app password of Nextcloud; empty if another site makes a browser
     * write with it. It is no {@link #token}, because an unknown one may belong to a proxy or a link.
     */
    static Optional<String> importedPassword(HttpServletRequest request) {
        return basicPassword(request).filter(ImportedPasswords.TEXT.asMatchPredicate())
                .filter(_ -> isSafe(request) || !isCrossOrigin(request));
    }

    /** Returns the token, or else the cookie of the session, or else an imported app password. */
    static Optional<String> credential(HttpServletRequest request) {
        return token(request).or(() -> session(request)).or(() -> importedPassword(request));
    }

    /** Returns the cookie of the session, if the request only reads or has the session's CSRF token. */
    public static Optional<String> session(HttpServletRequest request) {
        return cookie(request, SESSION).filter(cookie ->
                isSafe(request) || Stream.of(CSRF, CLOUDSTRYPE_CSRF).anyMatch(header ->
                        Secret.areEqual(csrfToken(cookie), String.valueOf(request.getHeader(header)))));
    }

    /** Whether the method only reads (RFC 9110 §9.2.1). */
    public static boolean isSafe(HttpServletRequest request) {
        return SAFE.contains(request.getMethod());
    }

    /** The names of schemes are not case-sensitive (RFC 9110 §11.1). */
    private static Optional<String> scheme(HttpServletRequest request, String prefix) {
        return Optional.ofNullable(request.getHeader("Authorization"))
                .filter(text -> text.regionMatches(true, 0, prefix, 0, prefix.length()))
                .map(text -> text.substring(prefix.length()).strip());
    }
}
