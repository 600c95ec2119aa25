package apidrive.api.s3;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import software.amazon.awssdk.services.s3.S3Client;

/** Base class for tests of S3. The account "owner" has a new, empty bucket in each test. */
abstract class BucketFixture {
    @Shared
    static TestNode node;
    static TestS3 s3;
    static S3Client owner;

    String bucket;

    @BeforeAll
    static void createOwner() {
        s3 = TestS3.on(node, "owner");
        owner = s3.client();
    }

    @AfterAll
    static void closeOwner() {
        s3.close();
    }

    @BeforeEach
    void createBucket() {
        bucket = s3.newBucket();
    }
}
