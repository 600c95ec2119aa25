package apidrive.bench.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.util.Base64;
import java.util.Map;

/**
 * A place for files on a server: an S3 bucket, or a WebDAV folder. Thread-safe.
 *
 * @param path   the start of all URL paths, without a slash at the end
 * @param signer signs S3 requests; null for WebDAV
 * @param basic  the Authorization header for WebDAV; null for S3
 */
public record Bucket(int port, String path, Signer signer, String basic) {
    public static Bucket s3(int port, String name, Signer signer) {
        return new Bucket(port, "/" + name, signer, null);
    }

    public static Bucket webDav(int port, String path, String user, String password) {
        return new Bucket(port, path, null,
                "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(US_ASCII)));
    }

    /** Returns the head of a request with a body of {@code length} bytes; {@code target} follows the path. */
    public byte[] head(String method, String target, long length) {
        String host = "127.0.0.1:" + port;
        Map<String, String> headers = signer == null ? Map.of("Authorization", basic)
                : signer.headers(method, host, path + target, "UNSIGNED-PAYLOAD");
        StringBuilder head = new StringBuilder(method + " " + path + target + " HTTP/1.1\r\nHost: " + host + "\r\n");
        headers.forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        return head.append("Content-Length: ").append(length).append("\r\n\r\n").toString().getBytes(US_ASCII);
    }

    /** Creates the S3 bucket. */
    public void create() throws IOException {
        send("PUT", "");
    }

    /** Creates a folder where the protocol needs that. */
    public void createFolder(String name) throws IOException {
        if (signer == null) {
            send("MKCOL", "/" + name);
        }
    }

    private void send(String method, String target) throws IOException {
        try (HttpConnection connection = new HttpConnection(port)) {
            connection.exchange(head(method, target, 0));
        }
    }
}
