package apidrive.client.storage;

import apidrive.client.cli.Prompt;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code storage add-s3}: adds a bucket as a store. */
@Command(name = "add-s3", description = "Adds an S3 bucket as a store.")
final class AddS3Command extends AddCloudCommand {
    @Option(names = "--url", paramLabel = "URL", required = true, description = "The endpoint, such as "
            + "https://s3.eu-west-1.amazonaws.com.")
    private String url;

    @Option(names = "--bucket", paramLabel = "NAME", description = "The bucket, unless the URL is its own address.")
    private String bucket;

    @Option(names = "--region", paramLabel = "NAME", description = "Default: us-east-1.")
    private String region;

    @Option(names = "--access-key", paramLabel = "ID", required = true, description = "The id of the access key.")
    private String accessKey;

    @Option(names = "--secret-key-file", paramLabel = "FILE", description = "File whose first line is the secret key; "
            + "- reads it from standard input. Default: ask for it.")
    private String secretKeyFile;

    @Override
    Document cloud() {
        return new Document().with("Kind", "s3").with("Url", url).with("Bucket", bucket).with("Region", region)
                .with("AccessKey", accessKey)
                .with("SecretKey", Prompt.secret("Secret key", "--secret-key-file", secretKeyFile));
    }
}
