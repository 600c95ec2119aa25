package apidrive.api.dtfc;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.problem.ProblemException;
import apidrive.wire.Digest;
import apidrive.wire.Document;
import apidrive.wire.Format;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the user of a request by the session cookie of a CouchDB. It sends the cookie to that CouchDB ({@code GET
 * /_session}), and remembers the answer for a minute. Thread-safe.
 */
final class CouchSessions {
    private static final Logger LOG = LoggerFactory.getLogger(CouchSessions.class);
    private static final String COOKIE = "AuthSession";
    /** Base64 as CouchDB writes it: without characters that could end the header field. */
    private static final Pattern VALUE = Pattern.compile("[A-Za-z0-9+/=_-]{1,1024}");
    private static final String PREFIX = "couchdb:";
    private static final int MOST_BYTES = 64 * 1024;
    private static final int MOST_NAME = 256;
    private static final int MOST_KNOWN = 10_000;
    private static final int ASKED_AT_ONCE = 4;  // requests to CouchDB for one address, which may send invented cookies
    private static final Duration KNOWN = Duration.ofMinutes(1);
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final Optional<URI> session;
    private final ConcurrencyLimit asking = new ConcurrencyLimit(ASKED_AT_ONCE);
    /** The users by the SHA-256 of their cookies: a cookie is as secret as a password. */
    private final Cache<Digest, Optional<String>> known =
            Caffeine.newBuilder().maximumSize(MOST_KNOWN).expireAfterWrite(KNOWN).executor(Runnable::run).build();

    /** {@code couch} is the URL of the CouchDB; if it is empty, no request has a user. */
    CouchSessions(Optional<URI> couch) {
        this.session = couch.map(url -> URI.create(url + "/_session"));
    }

    /**
     * Returns a text that is the same for all requests of a user, and differs from all addresses. It is empty if the
     * request has no session, or CouchDB does not answer.
     */
    Optional<String> user(HttpServletRequest request, String address) {
        if (session.isEmpty() || request.getCookies() == null) {
            return Optional.empty();
        }
        return Arrays.stream(request.getCookies()).filter(cookie -> cookie.getName().equals(COOKIE)).map(Cookie::getValue)
                .filter(value -> VALUE.matcher(value).matches()).findFirst().flatMap(value -> user(value, address)).map(PREFIX::concat);
    }

    private Optional<String> user(String cookie, String address) {
        Digest key = Digest.of(cookie.getBytes(StandardCharsets.US_ASCII));
        Optional<String> before = known.getIfPresent(key);
        if (before != null) {
            return before;
        }
        try {
            asking.enter(address);
        } catch (ProblemException e) {
            return Optional.empty();
        }
        try {
            Optional<String> name = ask(cookie);
            known.put(key, name);
            return name;
        } catch (IOException | ProblemException e) {
            LOG.warn("CouchDB session not checked url={} cause={}", session.get(), e.toString());
            return Optional.empty();
        } finally {
            asking.leave(address);
        }
    }

    private Optional<String> ask(String cookie) throws IOException {
        HttpURLConnection request = (HttpURLConnection) session.get().toURL().openConnection();
        request.setConnectTimeout((int) LIMIT.toMillis());
        request.setReadTimeout((int) LIMIT.toMillis());
        request.setInstanceFollowRedirects(false);
        request.setRequestProperty("Accept", Format.JSON_TYPE);
        request.setRequestProperty("Cookie", COOKIE + "=" + cookie);
        try (DelayedAction alarm = new DelayedAction(LIMIT, request::disconnect)) {
            int status = request.getResponseCode();
            if (status == 401) {
                return Optional.empty();
            }
            if (status != 200) {
                throw new IOException("status " + status);
            }
            try (InputStream body = request.getInputStream()) {
                return name(body.readNBytes(MOST_BYTES));
            }
        } finally {
            request.disconnect();
        }
    }

    /** Reads the name of the user; empty if there is no session. */
    private static Optional<String> name(byte[] body) throws IOException {
        if (body.length == MOST_BYTES) {
            throw new IOException("more than " + MOST_BYTES + " bytes");
        }
        return Format.JSON.readDocument(body).get("userCtx", Document.class).flatMap(user -> user.text("name"))
                .filter(name -> !name.isEmpty() && name.length() <= MOST_NAME);
    }
}
