package apidrive.bench.race;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

import apidrive.bench.client.Bucket;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.Signer;
import apidrive.bench.race.Workload.Access;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** Creates accounts with buckets on a node, as its administrator. Not thread-safe. */
final class NodeAccounts {
    private static final String PASSWORD = "correct horse battery";
    private static final long QUOTA_BYTES = 1_000_000_000_000L;

    private record Account(Bucket s3, Bucket webDav, Bucket topFolder) {
    }

    private final int port;
    private final int s3Port;
    private final String adminToken;
    private final Map<String, Account> accounts = new HashMap<>();

    NodeAccounts(int port, int s3Port, String adminToken) {
        this.port = port;
        this.s3Port = s3Port;
        this.adminToken = adminToken;
    }

    /** Returns the name of a client's account. */
    static String name(Access access, int client) {
        return switch (access) {
            case S3, WEBDAV -> "ada";
            case QUOTA -> "limited";
            case ACCOUNTS -> "client" + client;
        };
    }

    /** Returns the bucket of a client; creates its account at the first use. */
    Bucket bucket(Access access, int client) throws IOException {
        String name = name(access, client);
        if (!accounts.containsKey(name)) {
            accounts.put(name, create(name));
            if (access == Access.QUOTA) {
                putAsAdministrator("/api/admin/spaces/" + name, new Document().with("Quota", QUOTA_BYTES));
            }
        }
        return access == Access.WEBDAV ? accounts.get(name).webDav() : accounts.get(name).s3();
    }

    /** Returns the folder above the bucket of a client that has its own account. */
    Bucket topFolder(int client) throws IOException {
        bucket(Access.ACCOUNTS, client);
        return accounts.get(name(Access.ACCOUNTS, client)).topFolder();
    }

    /** Throws unless the answer is a success. */
    void getAsAdministrator(String path) throws IOException {
        try (HttpConnection connection = new HttpConnection(port)) {
            connection.exchange(("GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\nAuthorization: Bearer "
                    + adminToken + "\r\n\r\n").getBytes(US_ASCII));
        }
    }

    /** Throws unless the answer is a success. */
    void putAsAdministrator(String path, Document document) throws IOException {
        send("PUT " + path, adminToken, document);
    }

    private Account create(String name) throws IOException {
        String link = text(send("POST /api/admin/accounts", adminToken, new Document().with("Name", name)), "Url");
        send("POST /api/drive/password-link", null,
                new Document().with("Token", link.split("#")[1]).with("Password", PASSWORD));
        String jwt = text(send("POST /api/drive/jwt", null,
                new Document().with("Name", name).with("Password", PASSWORD)), "AccessToken");
        byte[] key = credential(jwt, "access-key");
        Bucket bucket = Bucket.s3(s3Port, Entrant.BUCKET, new Signer(text(key, "User"), text(key, "Secret")));
        bucket.create();
        String secret = text(credential(jwt, "app-password"), "Secret");
        return new Account(bucket, Bucket.webDav(port, "/dav/" + name + bucket.path(), name, secret),
                Bucket.webDav(port, "/dav/" + name, name, secret));
    }

    private byte[] credential(String jwt, String kind) throws IOException {
        return send("POST /api/drive/account/credentials", jwt, new Document().with("Kind", kind).with("Name", kind));
    }

    /** {@code token} is null for a request without one. */
    private byte[] send(String methodAndPath, String token, Document document) throws IOException {
        byte[] body = Format.JSON.write(document);
        try (HttpConnection connection = new HttpConnection(port)) {
            connection.send((methodAndPath + " HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\n"
                    + (token == null ? "" : "Authorization: Bearer " + token + "\r\n") + "Content-Type: "
                    + Format.JSON_TYPE + "\r\nContent-Length: " + body.length + "\r\n\r\n").getBytes(US_ASCII));
            connection.exchange(body);
            return connection.body();
        }
    }

    private static String text(byte[] json, String member) {
        return Format.JSON.readDocument(json).text(member).orElseThrow();
    }
}
