package apidrive.piece.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.hc.core5.http.HttpStatus.SC_CREATED;
import static org.apache.hc.core5.http.HttpStatus.SC_INSUFFICIENT_STORAGE;
import static org.apache.hc.core5.http.HttpStatus.SC_MULTI_STATUS;
import static org.apache.hc.core5.http.HttpStatus.SC_NOT_FOUND;
import static org.apache.hc.core5.http.HttpStatus.SC_NO_CONTENT;
import static org.apache.hc.core5.http.HttpStatus.SC_OK;
import static org.apache.hc.core5.http.HttpStatus.SC_UNAUTHORIZED;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;

/**
 * Stores each piece as the file {@code apidrive-STORE/XX/KEY} on a WebDAV server (RFC 4918). XX is the first two
 * digits of the key; this keeps the folders small, because WebDAV cannot list a folder in pages.
 *
 * <p>Any web server can answer 200 or 404, so these count only if the server also answers a PROPFIND.
 */
final class WebDavStore implements ByteStore {
    static final String URL = "Url";
    static final String USER = "User";
    static final String PASSWORD = "Password";

    private static final String PROPFIND = """
            <?xml version="1.0" encoding="utf-8"?><propfind xmlns="DAV:"><prop>%s</prop></propfind>""";
    private static final String TYPE = "<resourcetype/>";
    private static final String QUOTA = "<quota-used-bytes/><quota-available-bytes/>";  // RFC 4331
    private static final int MAX_LISTING_BYTES = 8 << 20;  // about 20,000 pieces in one of 256 folders
    private static final int MAX_PROPERTY_BYTES = 64 << 10;
    private static final Set<Integer> STORED = Set.of(SC_OK, SC_CREATED, SC_NO_CONTENT);
    private static final Set<Integer> REFUSED = Set.of(SC_UNAUTHORIZED, SC_INSUFFICIENT_STORAGE);

    private final CloudHttp http;
    private final Supplier<Map<String, String>> secrets;
    private final String root;
    private final String folder;

    WebDavStore(CloudHttp http, StoreAddress address, Supplier<Map<String, String>> secrets) {
        this.http = http;
        this.secrets = secrets;
        this.root = address.settings().get(URL) + "/";
        this.folder = root + PieceNames.folder(address.id()) + "/";
    }

    @Override
    public void put(UUID key, byte[] data) {
        CloudRequest put = file("PUT", key).withBody(CloudRequest.BYTES_TYPE, data);
        CloudReply reply = send(put);
        if (!STORED.contains(reply.status()) && !REFUSED.contains(reply.status())) {
            // Servers report a missing folder as 403, 404, 409 or 500. If MKCOL fails, so does the second PUT.
            send(CloudRequest.of("MKCOL", folder));
            send(CloudRequest.of("MKCOL", subfolder(key)));
            reply = send(put);
        }
        if (!STORED.contains(reply.status())
                || reply.status() == SC_OK && !Arrays.equals(data, get(key).orElse(null))) {
            throw reply.unexpected();
        }
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        CloudReply reply = http.send(authorize(file("GET", key)));
        if (reply.status() == SC_NOT_FOUND) {
            requireWebDav();
            return Optional.empty();
        }
        if (reply.status() != SC_OK) {
            throw reply.unexpected();
        }
        if (!reply.header("Content-Type").orElse("").startsWith(CloudRequest.BYTES_TYPE)) {
            requireWebDav();  // some servers guess the type, so another one does not prove that this is an error page
        }
        return Optional.of(reply.pieceOfAnyType());
    }

    @Override
    public void delete(UUID key) {
        CloudReply reply = send(file("DELETE", key));
        if (reply.status() == SC_OK || reply.status() == SC_NOT_FOUND) {
            requireWebDav();
        } else if (reply.status() != SC_NO_CONTENT) {
            throw reply.unexpected();
        }
    }

    @Override
    public boolean list(Consumer<List<UUID>> pages) {
        TreeSet<String> subfolders = new TreeSet<>(names(folder));
        subfolders.removeIf(name -> !name.matches("[0-9a-f]{2}"));
        if (!subfolders.isEmpty()) {
            PieceNames.list(cursor -> {
                String name = cursor.orElse(subfolders.first());
                return new PieceNames.Page(names(folder + name + "/"), Optional.ofNullable(subfolders.higher(name)));
            }, pages);
        }
        return true;
    }

    @Override
    public StoreUsage usage() {
        Xml quota = multistatus(propfind(root, 0, TYPE + QUOTA));
        long used = bytes(quota, "quota-used-bytes").orElse(0L);
        return new StoreUsage(bytes(quota, "quota-available-bytes").map(available -> used + available), used);
    }

    /** Nextcloud writes a negative number for "no limit". */
    private static Optional<Long> bytes(Xml quota, String name) {
        return quota.text(name).filter(text -> text.matches("\\d{1,18}")).map(Long::parseLong);
    }

    /** Returns the names of a folder and its children; none if it does not exist. */
    private List<String> names(String url) {
        CloudReply reply = propfind(url, 1, TYPE);
        if (reply.status() == SC_NOT_FOUND) {
            requireWebDav();
            return List.of();
        }
        return multistatus(reply).texts("href").stream()
                .map(href -> href.endsWith("/") ? href.substring(0, href.length() - 1) : href)
                .map(href -> href.substring(href.lastIndexOf('/') + 1)).toList();
    }

    private void requireWebDav() {
        multistatus(propfind(root, 0, TYPE));
    }

    private CloudReply propfind(String url, int depth, String properties) {
        CloudRequest request = CloudRequest.of("PROPFIND", url).with("Depth", Integer.toString(depth))
                .withBody("application/xml; charset=utf-8", PROPFIND.formatted(properties).getBytes(UTF_8));
        return http.send(authorize(request), depth == 0 ? MAX_PROPERTY_BYTES : MAX_LISTING_BYTES);
    }

    private static Xml multistatus(CloudReply reply) {
        return Xml.parse(reply.body(), "multistatus").filter(_ -> reply.status() == SC_MULTI_STATUS)
                .orElseThrow(reply::unexpected);
    }

    private CloudRequest file(String method, UUID key) {
        return CloudRequest.of(method, subfolder(key) + key);
    }

    private String subfolder(UUID key) {
        return folder + key.toString().substring(0, 2) + "/";
    }

    private CloudReply send(CloudRequest request) {
        return http.send(authorize(request), CloudHttp.MAX_SHORT_ANSWER_BYTES);
    }

    private CloudRequest authorize(CloudRequest request) {
        Map<String, String> login = secrets.get();
        byte[] pair = (login.get(USER) + ":" + login.get(PASSWORD)).getBytes(UTF_8);
        return request.with("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair));
    }
}
