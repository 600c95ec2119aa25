package apidrive.piece.cloud;

import static apidrive.testing.TestAccounts.administrator;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A real S3 bucket for tests of stores. It belongs to a new account, on the node under test or on another one. */
public final class TestBucket implements AutoCloseable {
    /** The settings that a node needs to use a bucket on loopback. */
    public static final Map<String, String> SETTINGS = Map.of("allow-private-clouds", "true");

    private final TestS3 s3;
    private final String name;
    private final String account = "bucket-" + UUID.randomUUID();

    /** Creates the bucket on {@code host}, which the caller closes. */
    public TestBucket(TestNode host) {
        this.s3 = TestS3.on(host, account);
        this.name = s3.newBucket();
    }

    /** Adds the bucket as a store of a space that {@code owner} manages; returns the id of the store. */
    public UUID addTo(TestClient owner, String space, String storeName) {
        Document store = owner.ok("POST", "/api/drive/storage/clouds", request("Space", space, "Name", storeName));
        return UUID.fromString(store.text("Id").orElseThrow());
    }

    /** Makes the bucket the object store of the drive that {@code node} belongs to. */
    public void useAsObjectStore(TestNode node) {
        administrator(node).ok("PUT", "/api/drive/storage/object-store", "Url", url(), "Bucket", name,
                "AccessKey", s3.key().accessKeyId(), "SecretKey", s3.key().secretAccessKey());
    }

    /** Returns the settings that make the bucket the object store of a node's drive. */
    public Map<String, String> objectStoreSettings() {
        return Map.of("object-store-url", url(), "object-store-bucket", name,
                "object-store-access-key", s3.key().accessKeyId(),
                "object-store-secret-key", s3.key().secretAccessKey());
    }

    /** Returns the members of a request that adds this bucket. {@code others} add or replace members. */
    public Object[] request(Object... others) {
        return Stream.concat(Stream.of("Kind", "s3", "Url", url(), "Bucket", name, "AccessKey", s3.key().accessKeyId(),
                "SecretKey", s3.key().secretAccessKey()), Stream.of(others)).toArray();
    }

    /** The keys of all objects in the bucket. */
    public List<String> objects() {
        return s3.client().listObjectsV2Paginator(request -> request.bucket(name)).contents().stream()
                .map(S3Object::key).toList();
    }

    /** Makes the bucket refuse all requests, or accept them again. */
    public void setDisabled(boolean isDisabled) {
        administrator(s3.node()).ok("PUT", "/api/admin/accounts/" + account, "IsDisabled", isDisabled);
    }

    public String url() {
        return s3.node().uri("/s3").toString();
    }

    public String name() {
        return name;
    }

    /** The name of the account, and so of the space, that has the bucket. */
    public String account() {
        return account;
    }

    /** The owner's key and client. */
    public TestS3 s3() {
        return s3;
    }

    @Override
    public void close() {
        s3.close();
    }
}
