package apidrive.piece.cloud;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.secret.Secret;
import apidrive.piece.cloud.TestServer.Call;

/**
 * A cloud provider on loopback. This class is its OAuth server and its download server; subclasses add the API, as the
 * provider documents it. Listings have very small pages. Thread-safe.
 */
abstract class TestProvider implements AutoCloseable {
    static final int PAGE_SIZE = 3;
    static final String CLIENT_ID = "our-app";
    static final String CLIENT_SECRET = "secret of our app&=+";

    /** An account. Its files are sorted by a name that the subclass chooses. */
    static final class Account {
        final String uid;
        final String email;
        final Map<String, byte[]> files = new ConcurrentSkipListMap<>();
        final AtomicInteger refreshes = new AtomicInteger();
        volatile long capacity = 1L << 33;

        Account(String uid, String email) {
            this.uid = uid;
            this.email = email;
        }

        static Account random() {
            String uid = Long.toString(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
            return new Account(uid, "u" + uid + "@example.org");
        }

        long used() {
            return files.values().stream().mapToLong(bytes -> bytes.length).sum();
        }

        boolean hasRoom(int bytes) {
            return used() + bytes <= capacity;
        }
    }

    private record Consent(Account account, Map<String, String> request) {
    }

    final Provider provider;
    /** The account that is signed in at the provider; null if the user refuses consent. */
    volatile Account user;
    volatile int tokenSeconds = 3_600;
    /** The number of API calls that get 429 from now on. */
    final AtomicInteger busyCalls = new AtomicInteger();

    private final boolean rotatesRefreshTokens;
    private final Map<String, String> requiredParameters;
    private final Map<String, Consent> codes = new HashMap<>();
    private final Map<String, Account> accessTokens = new HashMap<>();
    private final Map<String, Account> refreshTokens = new HashMap<>();
    private final Map<String, byte[]> downloads = new HashMap<>();
    private final TestServer server = new TestServer(this::handle);
    private TestServer.Handler outage;

    /** Consent needs the {@code requiredParameters}. A rotated refresh token works only once. */
    TestProvider(Provider provider, boolean rotatesRefreshTokens, Map<String, String> requiredParameters) {
        this.provider = provider;
        this.rotatesRefreshTokens = rotatesRefreshTokens;
        this.requiredParameters = requiredParameters;
    }

    /** Answers a request with a valid token. Its path begins with {@code /api} or {@code /content}. */
    abstract void answer(Call call, Account account) throws IOException;

    /** The settings of a node that uses this provider. The client id and secret have Cloudstrype's names. */
    Map<String, String> settings() {
        return Map.of(provider + "_CLIENT_ID", CLIENT_ID, provider + "_CLIENT_SECRET", CLIENT_SECRET,
                "APIDRIVE_" + provider + "_URLS", Stream.of("authorize", "token", "api", "content")
                        .map(name -> name + "=" + url() + "/" + name).collect(Collectors.joining(",")));
    }

    String url() {
        return server.url();
    }

    /** Returns where the consent page at this URL sends the browser of {@link #user}. */
    synchronized URI consent(URI page) {
        Map<String, String> request = TestServer.parameters(page.getRawQuery());
        assertThat(page.toString()).startsWith(url() + "/authorize?");
        assertThat(request).containsAllEntriesOf(requiredParameters).containsEntry("client_id", CLIENT_ID)
                .containsEntry("response_type", "code").containsEntry("code_challenge_method", "S256");
        String code = UUID.randomUUID().toString();
        codes.put(code, new Consent(user, request));
        return URI.create(request.get("redirect_uri") + "?state=" + request.get("state")
                + (user == null ? "&error=access_denied" : "&code=" + code));
    }

    synchronized void expireAccessTokens() {
        accessTokens.clear();
    }

    synchronized void revoke(Account account) {
        accessTokens.values().removeIf(account::equals);
        refreshTokens.values().removeIf(account::equals);
    }

    /** The tokens that are valid now. */
    synchronized List<String> tokens() {
        return Stream.concat(accessTokens.keySet().stream(), refreshTokens.keySet().stream()).toList();
    }

    /** Lets {@code handler} answer all requests; null ends the outage. */
    synchronized void setOutage(TestServer.Handler handler) {
        outage = handler;
    }

    @Override
    public void close() {
        server.close();
    }

    /** Redirects to a URL that works once, and only without a token. */
    void redirectTo(Call call, byte[] bytes) {
        String path = "/download/" + UUID.randomUUID();
        downloads.put(path, bytes);
        call.with("Location", url() + path).answer(302);
    }

    /** Returns a page of {@code all} as the elements of a JSON array. {@code cursor} is an index, or null. */
    static <T> String page(List<T> all, String cursor, Function<T, String> json) {
        return all.stream().skip(start(cursor)).limit(PAGE_SIZE).map(json).collect(Collectors.joining(","));
    }

    static Optional<Integer> nextCursor(List<?> all, String cursor) {
        return Optional.of(start(cursor) + PAGE_SIZE).filter(next -> next < all.size());
    }

    /** Returns the bodies of the parts of a multipart request. */
    static List<byte[]> parts(Call call, String type) {
        String boundary = call.request().getContentType().substring((type + "; boundary=").length());
        String[] parts = ("\r\n" + new String(call.body(), ISO_8859_1)).split("\r\n--" + boundary);
        assertThat(parts[parts.length - 1]).isEqualTo("--\r\n");
        return Stream.of(parts).limit(parts.length - 1).skip(1)
                .map(part -> part.split("\r\n\r\n", 2)[1].getBytes(ISO_8859_1)).toList();
    }

    private static int start(String cursor) {
        return cursor == null ? 0 : Integer.parseInt(cursor);
    }

    private synchronized void handle(Call call) throws IOException {
        String path = call.request().getRequestURI();
        String authorization = call.request().getHeader("Authorization");
        Account account = accessTokens.get(String.valueOf(authorization).replaceFirst("^Bearer ", ""));
        if (outage != null) {
            outage.handle(call);
        } else if (path.equals("/authorize")) {
            call.answer(200, "text/html", "<!DOCTYPE html><a href='%s'>Allow</a>".formatted(
                    consent(URI.create(url() + path + "?" + call.request().getQueryString()))).getBytes(UTF_8));
        } else if (call.route().equals("POST /token")) {
            token(call, TestServer.parameters(new String(call.body(), UTF_8)));
        } else if (downloads.containsKey(path) && authorization == null) {
            call.answer(200, CloudRequest.BYTES_TYPE, downloads.remove(path));
        } else if (account == null) {
            call.with("WWW-Authenticate", "Bearer error=\"invalid_token\"").answer(401);
        } else if (busyCalls.getAndUpdate(count -> Math.max(0, count - 1)) > 0) {
            call.with("Retry-After", "0").answer(429);
        } else {
            answer(call, account);
        }
    }

    private void token(Call call, Map<String, String> form) throws IOException {
        if (!CLIENT_ID.equals(form.get("client_id")) || !CLIENT_SECRET.equals(form.get("client_secret"))) {
            call.json(401, "{'error':'invalid_client'}");
            return;
        }
        boolean isRefresh = form.get("grant_type").equals("refresh_token");
        Account account = isRefresh ? refresh(form.get("refresh_token")) : redeem(form);
        if (account == null) {
            call.json(400, "{'error':'invalid_grant','error_description':'text of a stranger'}");
            return;
        }
        Document tokens = new Document().with("token_type", "bearer").with("expires_in", tokenSeconds)
                .with("access_token", issue(accessTokens, account));
        if (!isRefresh || rotatesRefreshTokens) {
            tokens.with("refresh_token", issue(refreshTokens, account));
        }
        call.answer(200, Format.JSON_TYPE, Format.JSON.write(tokens));
    }

    private Account refresh(String token) {
        Account account = rotatesRefreshTokens ? refreshTokens.remove(token) : refreshTokens.get(token);
        if (account != null) {
            account.refreshes.incrementAndGet();
        }
        return account;
    }

    private Account redeem(Map<String, String> form) {
        Consent consent = codes.remove(form.get("code"));
        String challenge = Base64.getUrlEncoder().withoutPadding()
                .encodeToString(Secret.sha256(form.get("code_verifier")));
        return consent != null && challenge.equals(consent.request().get("code_challenge"))
                && form.get("redirect_uri").equals(consent.request().get("redirect_uri")) ? consent.account() : null;
    }

    private static String issue(Map<String, Account> tokens, Account account) {
        String token = "token/+" + UUID.randomUUID();
        tokens.put(token, account);
        return token;
    }
}
