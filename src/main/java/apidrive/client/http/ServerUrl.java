package apidrive.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.net.Hosts;
import apidrive.common.wire.ChunkId;

/**
 * The address of an API Drive server.
 *
 * @param base absolute, http or https, with the context path if there is one, without a slash at the end
 */
public record ServerUrl(URI base) {
    private static final String API = "/api/drive";
    private static final String RETRIEVE = API + "/retrieve";
    private static final String STORE = API + "/store";
    private static final Pattern PARENT_SEGMENT = Pattern.compile("(?i)(/|%2f)(\\.|%2e){2}($|/|;|%2f)");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    /** Parses a command-line argument, which may lack the scheme; throws {@link IllegalArgumentException}. */
    public static ServerUrl parseArgument(String text) {
        String authority = text.strip().split("/", 2)[0];
        if (authority.endsWith(":")) {
            return parse(text);
        }
        boolean isHttp = LOOPBACK.matcher(authority).matches() || authority.matches(".*:(?!443$)\\d+");
        return parse((isHttp ? "http://" : "https://") + text.strip());
    }

    /** Parses an absolute URL; throws {@link IllegalArgumentException} with a message for the user. */
    public static ServerUrl parse(String text) {
        try {
            URI url = new URI(text.strip());
            String scheme = url.getScheme() == null ? "" : url.getScheme().toLowerCase(Locale.ROOT);
            if (!scheme.equals("http") && !scheme.equals("https") || url.getHost() == null) {
                throw new IllegalArgumentException("'" + text + "' is not an absolute http or https URL");
            }
            if (url.getRawQuery() != null || url.getRawFragment() != null || url.getRawUserInfo() != null) {
                throw new IllegalArgumentException("'" + text + "' must not have a query, a fragment or a user name");
            }
            if (!Hosts.isCanonical(url)) {
                throw new IllegalArgumentException("'" + text + "' is ambiguous: " + Hosts.RULE);
            }
            String path = url.getRawPath();
            for (String suffix : new String[] {"/", STORE, RETRIEVE, API, "/"}) {
                path = stripSuffix(path, suffix);
            }
            return new ServerUrl(URI.create(scheme + "://" + url.getRawAuthority().toLowerCase(Locale.ROOT) + path));
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("'" + text + "' is not a URL: " + e.getReason());
        }
    }

    /** Parses the URL of a server; empty if it is invalid. */
    public static Optional<ServerUrl> tryParse(String text) {
        try {
            return Optional.of(parse(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The server that has this retrieve endpoint; empty when its path is not that of an API Drive server. */
    public static Optional<ServerUrl> ofRetrieve(URI retrieve) {
        String path = stripSuffix(retrieve.getRawPath(), "/");
        if (!path.toLowerCase(Locale.ROOT).endsWith(RETRIEVE) || retrieve.getRawQuery() != null) {
            return Optional.empty();
        }
        return Optional.of(new ServerUrl(URI.create(retrieve.getScheme() + "://" + retrieve.getRawAuthority()
                + stripSuffix(path, RETRIEVE))));
    }

    /** Whether the URL belongs to the API of this server, and not to another application on the same host. */
    public boolean isRoute(URI url) {
        return url.toString().startsWith(base + "/api/") && !PARENT_SEGMENT.matcher(url.getRawPath()).find();
    }

    /** Whether the URL stores, retrieves or renews chunks on this server. */
    boolean isChunkRoute(URI url) {
        return List.of(store(), retrieve(), storeMany(), retrieveMany(), renew()).contains(url);
    }

    /** Whether requests leave this computer without encryption. */
    public boolean isInsecure() {
        return !isHttps() && !isLoopback();
    }

    boolean isHttps() {
        return base.getScheme().equals("https");
    }

    boolean isLoopback() {
        return LOOPBACK.matcher(base.getHost()).matches();
    }

    /** A route of the native API; {@code path} has no slash before it, and may have a query. */
    public URI api(String path) {
        return at(API + "/" + path);
    }

    /** The page that shows an object in a browser. */
    public URI view(ChunkId root) {
        return at("/view/#" + root);
    }

    URI health() {
        return at("/health/live");
    }

    public URI store() {
        return at(STORE);
    }

    public URI retrieve() {
        return at(RETRIEVE);
    }

    /** The server's own copy of a chunk; the server does not ask its peers. */
    public URI chunkHere(ChunkId id) {
        return at(API + "/chunk/" + id + "?here=true");
    }

    /** The chunk, wherever in the server's network it is kept. */
    public URI chunk(ChunkId id) {
        return at(API + "/chunk/" + id);
    }

    public URI object(ChunkId root) {
        return at(API + "/object/" + root);
    }

    /** A file or folder of a space; {@code query} is empty or begins with a question mark. */
    public URI files(String space, String encodedPath, String query) {
        return at(API + "/files/" + encoded(space) + "/" + encodedPath + query);
    }

    /** The route that starts a resumable upload; {@code query} is empty or begins with a question mark. */
    public URI upload(String query) {
        return at(API + "/upload" + query);
    }

    /** The route that stores a batch of chunks. */
    URI storeMany() {
        return at(API + "/batch/store");
    }

    /** The route that retrieves a batch of chunks. */
    URI retrieveMany() {
        return at(API + "/batch/retrieve");
    }

    public URI renew() {
        return at(API + "/batch/renew");
    }

    public URI slots() {
        return at(API + "/slots");
    }

    URI servers() {
        return at(API + "/servers");
    }

    /** An admin route; {@code path} is encoded, has no slash before it, and may have a query. */
    public URI admin(String path) {
        return at("/api/admin/" + path);
    }

    /** The route that returns the settings of the server's network. */
    URI network() {
        return at(API + "/network");
    }

    @Override
    public String toString() {
        return base.toString();
    }

    /** Percent-encodes text for use in a URL. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    private URI at(String path) {
        return URI.create(base + path);
    }

    private static String stripSuffix(String path, String suffix) {
        return path.toLowerCase(Locale.ROOT).endsWith(suffix) ? path.substring(0, path.length() - suffix.length())
                : path;
    }
}
