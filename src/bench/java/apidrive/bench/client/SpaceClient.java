package apidrive.bench.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.util.Base64;
import java.util.Map;

import apidrive.bench.contender.FileStore;
import apidrive.bench.server.Server;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;

/** Makes requests for a private space. It signs them itself: an SDK would take much CPU time from the node. */
public final class SpaceClient {
    public static final String PASSWORD = "correct horse battery";
    public static final String NO_BODY = Hashing.sha256().hashString("", US_ASCII).toString();

    public enum Protocol {
        NATIVE("native API", "/api/drive/files/ada/"), S3("S3", "/s3/"), DAV("WebDAV", "/dav/ada/");

        public final String label;
        public final String root;

        Protocol(String label, String root) {
            this.label = label;
            this.root = root;
        }
    }

    private final Server node;
    private final String basic;
    private final Signer signer;

    /** Registers an account at a node that allows registration. */
    public SpaceClient(Server node) throws IOException {
        this.node = node;
        Document account = new Document().with("Name", "ada").with("Password", PASSWORD);
        post("registration", Map.of(), account);
        String jwt = post("jwt", Map.of(), account).text("AccessToken").orElseThrow();
        String password = credential(jwt, "app-password").text("Secret").orElseThrow();
        basic = "Basic " + Base64.getEncoder().encodeToString(("ada:" + password).getBytes(US_ASCII));
        Document key = credential(jwt, "access-key");
        signer = new Signer(key.text("User").orElseThrow(), key.text("Secret").orElseThrow());
    }

    public Server node() {
        return node;
    }

    /** Returns a request without a body. */
    public byte[] request(Protocol protocol, String method, String path) {
        return head(protocol, method, path, 0, NO_BODY);
    }

    /** Returns a signed request to S3. A query in {@code path} must be sorted and encoded. */
    public byte[] s3(String method, String path, String xml) {
        byte[] body = xml.getBytes(US_ASCII);
        String sha256 = Hashing.sha256().hashBytes(body).toString();
        return Bytes.concat(head(Protocol.S3, method, path, body.length, sha256), body);
    }

    /** Returns a whole request to any route. */
    public byte[] request(String method, String target, Map<String, String> headers, String type, byte[] body) {
        return Bytes.concat(head(method, target, headers, type, body.length), body);
    }

    /** Returns the header with the account's app password. */
    public Map<String, String> basic() {
        return Map.of("Authorization", basic);
    }

    /** Returns a request that searches; {@code text} must need no encoding. */
    public byte[] search(String text) {
        return head("GET", "/api/drive/search?q=" + text, basic(), FileStore.TYPE, 0);
    }

    /** Returns the start of a request whose body has this length and SHA-256. */
    public byte[] head(Protocol protocol, String method, String path, long length, String sha256) {
        return head(method, protocol.root + path, authorization(protocol, method, path, sha256), FileStore.TYPE,
                length);
    }

    /** Returns the headers that authenticate a request. A query in {@code path} must be sorted and encoded. */
    public Map<String, String> authorization(Protocol protocol, String method, String path, String sha256) {
        return protocol == Protocol.S3 ? signer.headers(method, host(), protocol.root + path, sha256) : basic();
    }

    public String host() {
        return "127.0.0.1:" + node.port();
    }

    /** Posts to a route below {@code /api/drive/}, and returns the answer. */
    public Document post(String route, Map<String, String> headers, Document document) throws IOException {
        byte[] body = Format.JSON.write(document);
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.send(head("POST", "/api/drive/" + route, headers, Format.JSON_TYPE, body.length));
            connection.exchange(body);
            return Format.JSON.readDocument(connection.body());
        }
    }

    private Document credential(String jwt, String kind) throws IOException {
        return post("account/credentials", Map.of("Authorization", "Bearer " + jwt),
                new Document().with("Kind", kind).with("Name", kind));
    }

    /** Returns the start of a request to any route. */
    public byte[] head(String method, String target, Map<String, String> headers, String type, long length) {
        StringBuilder head = new StringBuilder(method + " " + target + " HTTP/1.1\r\nHost: " + host() + "\r\n");
        headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        return (head + "Content-Type: " + type + "\r\nContent-Length: " + length + "\r\n\r\n").getBytes(US_ASCII);
    }
}
