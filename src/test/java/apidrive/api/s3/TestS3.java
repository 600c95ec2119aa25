package apidrive.api.s3;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;

import java.util.UUID;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.TokenText;
import apidrive.testing.TestClient;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A node, an account with an access key, and an AWS SDK client that does not retry. */
public final class TestS3 implements AutoCloseable {
    private final TestNode node;
    private final boolean ownsNode;
    private final TestClient person;
    private final AwsBasicCredentials key;
    private final S3Client client;

    private TestS3(TestNode node, boolean ownsNode, String account) {
        this.node = node;
        this.ownsNode = ownsNode;
        this.person = invite(administrator(node), account);
        Document created = person.ok("POST", "/api/drive/account/credentials", "Kind", "access-key", "Name", "test");
        this.key = AwsBasicCredentials.create(created.text("User").orElseThrow(),
                created.text("Secret").orElseThrow());
        this.client = clientOf(node);
    }

    /** Returns a new client with this key for any node of the network. The caller closes it. */
    public S3Client clientOf(TestNode endpoint) {
        return client(endpoint, key);
    }

    /** Returns a client with a new key; {@code limit} are members of its request. The caller closes it. */
    public S3Client limitedClient(Object... limit) {
        String secret = credential(person, "access-key", limit);
        return client(node, AwsBasicCredentials.create(TokenText.parse(secret).orElseThrow().id().toString(), secret));
    }

    /** Returns a new client that does not retry. The caller closes it. */
    public static S3Client client(TestNode endpoint, AwsCredentials key) {
        return S3Client.builder().endpointOverride(endpoint.uri("/s3")).region(Region.US_EAST_1)
                .forcePathStyle(true).credentialsProvider(StaticCredentialsProvider.create(key))
                .httpClientBuilder(Apache5HttpClient.builder().connectionTimeout(MAX_WAIT).socketTimeout(MAX_WAIT)
                        .maxConnections(Integer.MAX_VALUE))
                .overrideConfiguration(settings -> settings.retryStrategy(AwsRetryStrategy.doNotRetry())).build();
    }

    /** Starts a node with the account {@code alice}. */
    public static TestS3 start() {
        return new TestS3(TestNode.start(), true, "alice");
    }

    /** Creates an account on a node that the caller closes. */
    public static TestS3 on(TestNode node, String account) {
        return new TestS3(node, false, account);
    }

    public TestNode node() {
        return node;
    }

    /** The account's browser, for the native API. */
    public TestClient person() {
        return person;
    }

    public AwsBasicCredentials key() {
        return key;
    }

    public S3Client client() {
        return client;
    }

    /** Creates a bucket with a new name. */
    public String newBucket() {
        String name = "bucket-" + UUID.randomUUID();
        client.createBucket(request -> request.bucket(name));
        return name;
    }

    @Override
    public void close() {
        client.close();
        if (ownsNode) {
            node.close();
        }
    }
}
