package apidrive.legacy.dtfc;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.http.auth.AuthHeaders;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.servlet.http.HttpServletRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies a request's user by a CouchDB session cookie. It sends the cookie to CouchDB ({@code GET /_session}), and
 * caches the answer for a minute. Thread-safe.
 */
final class CouchSessions {
    private static final Logger LOG = LoggerFactory.getLogger(CouchSessions.class);
    private static final String COOKIE = "AuthSession";
    /** Base64 as CouchDB writes it: without characters that could end the header field. */
    private static final Pattern VALUE = Pattern.compile("[A-Za-z0-9+/=_-]{1,1024}");
    private static final String PREFIX = "couchdb:";
    private static final int MAX_BYTES = 64 * 1024;
    private static final int MAX_NAME_LENGTH = 256;
    private static final int MAX_CACHED = 10_000;
    private static final int MAX_CONCURRENT_LOOKUPS = 4;  // per address, since a client may send bogus cookies
    private static final Duration CACHE_TTL = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Optional<URI> sessionUrl;
    private final ConcurrencyLimit lookupLimit = new ConcurrencyLimit(MAX_CONCURRENT_LOOKUPS);
    /** The users by the SHA-256 of their cookies: a cookie is as secret as a password. */
    private final Cache<Digest, Optional<String>> cache =
            Caffeine.newBuilder().maximumSize(MAX_CACHED).expireAfterWrite(CACHE_TTL).executor(Runnable::run).build();

    /** {@code couch} is the URL of the CouchDB; if it is empty, no request has a user. */
    CouchSessions(Optional<URI> couch) {
        this.sessionUrl = couch.map(url -> URI.create(url + "/_session"));
    }

    /**
     * Returns a key that identifies the user and cannot collide with an address; empty if the request has no session,
     * or CouchDB does not answer.
     */
    Optional<String> user(HttpServletRequest request, String address) {
        return sessionUrl.flatMap(_ -> AuthHeaders.cookie(request, COOKIE)).filter(VALUE.asMatchPredicate())
                .flatMap(value -> user(value, address)).map(PREFIX::concat);
    }

    private Optional<String> user(String cookie, String address) {
        Digest key = Digest.of(cookie.getBytes(StandardCharsets.US_ASCII));
        Optional<String> cached = cache.getIfPresent(key);
        if (cached != null) {
            return cached;
        }
        try {
            lookupLimit.enter(address);
        } catch (ProblemException _) {
            return Optional.empty();
        }
        try {
            Optional<String> name = fetchUser(cookie);
            cache.put(key, name);
            return name;
        } catch (IOException | ProblemException e) {
            LOG.warn("CouchDB session not checked url={} cause={}", sessionUrl.get(), e.toString());
            return Optional.empty();
        } finally {
            lookupLimit.leave(address);
        }
    }

    private Optional<String> fetchUser(String cookie) throws IOException {
        HttpURLConnection request = (HttpURLConnection) sessionUrl.get().toURL().openConnection();
        request.setConnectTimeout((int) TIMEOUT.toMillis());
        request.setReadTimeout((int) TIMEOUT.toMillis());
        request.setInstanceFollowRedirects(false);
        request.setRequestProperty("Accept", Format.JSON_TYPE);
        request.setRequestProperty("Cookie", COOKIE + "=" + cookie);
        try (DelayedAction timeout = new DelayedAction(TIMEOUT, request::disconnect)) {
            int status = request.getResponseCode();
            if (status == 401) {
                return Optional.empty();
            }
            if (status != 200) {
                throw new IOException("status " + status);
            }
            try (InputStream body = request.getInputStream()) {
                return name(body.readNBytes(MAX_BYTES));
            }
        } finally {
            request.disconnect();
        }
    }

    /** Reads the name of the user; empty if there is no session. */
    private static Optional<String> name(byte[] body) throws IOException {
        if (body.length == MAX_BYTES) {
            throw new IOException("more than " + MAX_BYTES + " bytes");
        }
        return Format.JSON.readDocument(body).get("userCtx", Document.class).flatMap(user -> user.text("name"))
                .filter(name -> !name.isEmpty() && name.length() <= MAX_NAME_LENGTH);
    }
}
