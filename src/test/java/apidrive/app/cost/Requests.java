package apidrive.app.cost;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** Prepares the requests of {@link RequestCostTest}. Each uses a new file in a folder that exists and has others. */
final class Requests implements AutoCloseable {
    private static final String FOLDER = "photos/2026/";
    private static final String LINK_PASSWORD = "open sesame";

    private final Random random = new Random(1);
    private final TestS3 alice;
    private final S3Client s3;
    private final String bucket;
    private final TestClient dav;
    private final TestClient app;
    private final TestClient files;
    private final TestClient filesWithQuota;
    private final TestClient browser;
    private final TestClient link;
    private final TestClient linkWithPassword;

    Requests(TestNode node) {
        alice = TestS3.on(node, "alice");
        s3 = alice.client();
        bucket = alice.newBucket();
        String folder = "alice/" + bucket + "/";
        TestClient stranger = alice.person().signedOut();
        app = stranger.basic(appPassword(alice.person()));
        dav = app.under("/dav/" + folder);
        files = stranger.bearer(credential(alice.person(), "token")).under(FILES + folder);
        browser = alice.person().under(FILES + folder);
        s3Put(FOLDER + "first", bytes(1));
        link = stranger.under(TestFiles.createLink(alice.person(), folder + "photos/") + "/");
        linkWithPassword = stranger.basic(LINK_PASSWORD).under(TestFiles.createLink(alice.person(), folder,
                "Rights", List.of("read", "add"), "Password", LINK_PASSWORD) + "/");

        TestClient bob = invite(administrator(node), "bob");
        administrator(node).json("PUT", "/api/admin/spaces/bob", "Quota", 1L << 30).is(204);
        filesWithQuota = stranger.bearer(credential(bob, "token")).under(FILES + "bob/");
        filesWithQuota.put(FOLDER + "first", bytes(1)).is(201);
    }

    /** Returns the request with this name, for a file of {@code size} bytes. */
    Runnable prepare(String name, int size) {
        String key = FOLDER + UUID.randomUUID();
        byte[] body = bytes(size);
        return switch (name) {
            case "S3 PUT" -> () -> s3Put(key, body);
            case "S3 upload part" -> uploadPart(key, body);
            case "S3 complete upload" -> completeUpload(key, body);
            case "WebDAV PUT" -> () -> dav.put(key, body).is(201);
            case "native PUT" -> () -> files.put(key, body).is(201);
            case "native PUT, quota" -> () -> filesWithQuota.put(key, body).is(201);
            case "link batch of 3" -> () -> batchOfThree(key, size);
            default -> {
                s3Put(key, bytes(size));
                yield forStoredFile(name, key, body);
            }
        };
    }

    /** A node reuses a credential for one second. On a slow machine, that can pass while a request is prepared. */
    void useCredentials() {
        Stream.of(filesWithQuota, files, dav).forEach(client -> client.head(FOLDER + "first").is(200));
        s3.headObject(request -> request.bucket(bucket).key(FOLDER + "first"));
    }

    @Override
    public void close() {
        alice.close();
    }

    private Runnable forStoredFile(String name, String key, byte[] body) {
        return switch (name) {
            case "S3 overwrite" -> () -> s3Put(key, body);
            case "S3 GET" -> () -> s3.getObjectAsBytes(request -> request.bucket(bucket).key(key));
            case "S3 HEAD" -> () -> s3.headObject(request -> request.bucket(bucket).key(key));
            case "S3 DELETE" -> () -> s3.deleteObject(request -> request.bucket(bucket).key(key));
            case "S3 list folder" ->
                    () -> s3.listObjectsV2(request -> request.bucket(bucket).prefix(FOLDER).delimiter("/"));
            case "S3 list bucket" -> () -> s3.listObjectsV2(request -> request.bucket(bucket));
            case "WebDAV GET" -> () -> dav.get(key).is(200);
            case "WebDAV PROPFIND 0" -> () -> dav.call("PROPFIND", key, null, "Depth", "0").is(207);
            case "WebDAV PROPFIND 1" -> repeated(() -> dav.call("PROPFIND", FOLDER, null, "Depth", "1").is(207));
            case "WebDAV DELETE" -> () -> dav.delete(key).is(204);
            case "sync poll" -> repeated(() -> app.call("PROPFIND", "/remote.php/webdav", null, "Depth", "0").is(207));
            case "sync user" -> () -> app.get("/ocs/v1.php/cloud/user").is(200);
            case "native GET" -> () -> files.get(key).is(200);
            case "native GET, session" -> () -> browser.get(key).is(200);
            case "native HEAD" -> () -> files.head(key).is(200);
            case "native list" -> repeated(() -> files.get(FOLDER).is(200));
            case "native DELETE" -> () -> files.delete(key).is(204);
            case "link GET" -> () -> link.get(key.substring("photos/".length())).is(200);
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** The first listing after a change also updates the sizes of folders, unless the job was faster. */
    private static Runnable repeated(Runnable listing) {
        listing.run();
        return listing;
    }

    private void batchOfThree(String key, int size) {
        String parts = IntStream.range(0, 3)
                .mapToObj(i -> "--next\r\nContent-Location: " + key + i + "\r\n\r\n" + "x".repeat(size) + "\r\n")
                .collect(Collectors.joining());
        Reply reply = linkWithPassword.post("?batch", parts + "--next--\r\n",
                "Content-Type", "multipart/mixed; boundary=next");
        assertThat(reply.all("Results.Status")).containsOnly("201");
    }

    private Runnable uploadPart(String key, byte[] body) {
        String upload = beginUpload(key);
        return () -> putPart(key, upload, body);
    }

    private Runnable completeUpload(String key, byte[] body) {
        String upload = beginUpload(key);
        CompletedPart part = CompletedPart.builder().partNumber(1).eTag(putPart(key, upload, body)).build();
        return () -> s3.completeMultipartUpload(request -> request.bucket(bucket).key(key).uploadId(upload)
                .multipartUpload(parts -> parts.parts(part)));
    }

    private String beginUpload(String key) {
        return s3.createMultipartUpload(request -> request.bucket(bucket).key(key)).uploadId();
    }

    private String putPart(String key, String upload, byte[] body) {
        return s3.uploadPart(request -> request.bucket(bucket).key(key).uploadId(upload).partNumber(1),
                RequestBody.fromBytes(body)).eTag();
    }

    private void s3Put(String key, byte[] body) {
        s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromBytes(body));
    }

    private byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }
}
