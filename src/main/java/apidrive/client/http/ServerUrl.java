package apidrive.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.client.drive.DrivePath;
import apidrive.wire.ChunkId;

/**
 * The address of an API Drive server.
 *
 * @param base absolute, http or https, with the context path if there is one, without a slash at the end
 */
public record ServerUrl(URI base) {
    private static final String API = "/api/drive";
    private static final String RETRIEVE = API + "/retrieve";
    private static final String STORE = API + "/store";
    private static final Pattern PARENT_SEGMENT = Pattern.compile("(?i)(/|%2f|%5c)(\\.|%2e){2}($|/|;|%2f|%5c)");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    /** Reads what a user types; throws {@link IllegalArgumentException} with words for the user. */
    public static ServerUrl parse(String text) {
        try {
            URI url = new URI(text.strip());
            String scheme = url.getScheme() == null ? "" : url.getScheme().toLowerCase(Locale.ROOT);
            if (!scheme.equals("http") && !scheme.equals("https") || url.getHost() == null) {
                throw new IllegalArgumentException("'" + text + "' is not an absolute http or https URL");
            }
            if (url.getRawQuery() != null || url.getRawFragment() != null || url.getRawUserInfo() != null) {
                throw new IllegalArgumentException("'" + text + "' has parts that a server's URL cannot have");
            }
            String path = url.getRawPath();
            for (String tail : new String[] {"/", STORE, RETRIEVE, API, "/"}) {
                path = without(path, tail);
            }
            return new ServerUrl(URI.create(scheme + "://" + url.getRawAuthority().toLowerCase(Locale.ROOT) + path));
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("'" + text + "' is not a URL: " + e.getReason());
        }
    }

    /** As {@link #parse}; empty for what is no server's address. */
    public static Optional<ServerUrl> understood(String text) {
        try {
            return Optional.of(parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The server that has this retrieve endpoint; empty when its path is not that of an API Drive server. */
    public static Optional<ServerUrl> ofRetrieve(URI retrieve) {
        String path = without(retrieve.getRawPath(), "/");
        if (!path.toLowerCase(Locale.ROOT).endsWith(RETRIEVE) || retrieve.getRawQuery() != null) {
            return Optional.empty();
        }
        return Optional.of(new ServerUrl(URI.create(retrieve.getScheme() + "://" + retrieve.getRawAuthority()
                + without(path, RETRIEVE))));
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
        return base.getScheme().equals("http") && !LOOPBACK.matcher(base.getHost()).matches();
    }

    /** A route of the native API; {@code path} has no slash before it, and may have a query. */
    public URI api(String path) {
        return at(API + "/" + path);
    }

    public URI store() {
        return at(STORE);
    }

    public URI retrieve() {
        return at(RETRIEVE);
    }

    /** The chunk as this server itself keeps it, whatever others of its network do. */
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
    public URI files(String space, DrivePath path, String query) {
        return at(API + "/files/" + encoded(space) + "/" + path.encoded() + query);
    }

    /** Where an upload begins that can be resumed; {@code query} is empty or begins with a question mark. */
    public URI upload(String query) {
        return at(API + "/upload" + query);
    }

    /** Store contracts one after another. */
    URI storeMany() {
        return at(API + "/batch/store");
    }

    /** Retrieve contracts one after another. */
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

    /** The page of its chunks, as its administration lists them, that follows this id; the first where it is empty. */
    public URI chunks(String after) {
        return at("/api/admin/chunks?limit=1000&after=" + after);
    }

    /** What SOS clients stored under an id, as administration knows it. */
    public URI blob(String id) {
        return at("/api/admin/sos/" + encoded(id));
    }

    /** Where its administration compares what it knows with what is kept. */
    public URI fsck() {
        return at("/api/admin/fsck");
    }

    /** {@code path} below the administration of the network, without a slash before it. */
    public URI network(String path) {
        return at("/api/admin/network/" + path);
    }

    /** What holds for the whole network that the server is part of. */
    URI network() {
        return at(API + "/network");
    }

    @Override
    public String toString() {
        return base.toString();
    }

    /** Text as part of a URL, in which nothing has a special meaning. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    private URI at(String path) {
        return URI.create(base + path);
    }

    private static String without(String path, String tail) {
        return path.toLowerCase(Locale.ROOT).endsWith(tail) ? path.substring(0, path.length() - tail.length()) : path;
    }
}
