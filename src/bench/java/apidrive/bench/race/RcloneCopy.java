package apidrive.bench.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

import apidrive.bench.client.Bucket;
import apidrive.bench.client.Signer;
import apidrive.bench.race.Workload.Access;
import apidrive.bench.server.Programs;

/** Copies a folder with {@code rclone copy} and its defaults. rclone itself compares the MD5 of each stored file. */
final class RcloneCopy extends Load {
    static final String PROGRAM = "rclone";
    static final String NAME = "rclone copy";

    private final Path tree;
    private int files;

    RcloneCopy(Entrant entrant, Path tree) {
        super(NAME, entrant, new Shape(0, 1, Access.S3));
        this.tree = tree;
    }

    @Override
    public boolean isSingleExchange() {
        return true;
    }

    @Override
    public void prepare() throws IOException {
        try (Stream<Path> paths = Files.walk(tree)) {
            files = (int) paths.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)).count();
        }
    }

    @Override
    public Worker worker(int number) throws Exception {
        Bucket bucket = bucket(number);
        List<String> command = List.of(PROGRAM, "copy", "--config=", "--retries=1", "--s3-provider=Other",
                "--s3-region=" + Signer.REGION, "--s3-no-check-bucket",
                "--s3-endpoint=http://127.0.0.1:" + bucket.port(), "--s3-access-key-id=" + bucket.signer().key(),
                "--s3-secret-access-key=" + bucket.signer().secret(), tree.toString(),
                ":s3:" + Entrant.BUCKET + "/" + key(ThreadLocalRandom.current().nextLong()));
        return () -> {
            Programs.run(command);
            return files;
        };
    }
}
