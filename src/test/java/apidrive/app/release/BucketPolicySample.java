package apidrive.app.release;

import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import apidrive.api.s3.TestS3;
import apidrive.testing.TestClient;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.services.s3.S3Client;

/** A policy that denies something, on a bucket that another account has accepted. */
final class BucketPolicySample implements Sample {
    private static final String ACCEPTED = "/api/drive/account/accepted-buckets";
    private static final String POLICY = """
            {"Statement": [
                {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::offered/*"},
                {"Effect": "Deny", "Principal": "*", "Action": "s3:GetObject",
                 "Resource": "arn:aws:s3:::offered/denied"}]}""";

    @Override
    public void store(SampleDrive drive) {
        TestClient ada = drive.signIn("ada");
        ada.put(FILES + "ada/offered/allowed", "text").is(201);
        ada.put(FILES + "ada/offered/denied", "text").is(201);
        try (S3Client s3 = TestS3.client(drive.node(),
                AwsBasicCredentials.create(drive.recall("access-key"), drive.recall("secret-key")))) {
            s3.putBucketPolicy(put -> put.bucket("offered").policy(POLICY));
        }
        drive.signIn("mia").ok("POST", ACCEPTED, "Owner", "ada", "Name", "offered");
    }

    @Override
    public void check(SampleDrive drive) {
        drive.stranger().get("/s3/offered/allowed").is(200);
        drive.stranger().get("/s3/offered/denied").is(403);
        assertThat(drive.signIn("mia").read(ACCEPTED)).contains("offered");
    }
}
