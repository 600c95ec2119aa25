package apidrive.bench.race;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

import apidrive.bench.client.Bucket;
import apidrive.bench.client.BucketClient;
import apidrive.bench.client.Payload;
import apidrive.bench.client.Signer;
import apidrive.bench.race.Workload.Access;
import apidrive.testing.Ports;

/** An S3 server of another project, with one access key and one bucket. */
abstract class OtherServer extends Entrant {
    /** In the format that Garage requires. */
    final Signer key = new Signer("GK" + randomHex(12), randomHex(32));
    final int port = Ports.next();
    private final String program;
    private final Bucket bucket = Bucket.s3(port, BUCKET, key);

    OtherServer(String name, String program, Path parent) {
        super(name, parent);
        this.program = program;
    }

    /** Starts the servers, so that they will accept {@link #key} at {@link #port}. */
    abstract void startServers() throws Exception;

    final String program() {
        return program;
    }

    @Override
    final void start() throws Exception {
        startServers();
        retry(bucket::create);
        retry(() -> {
            try (BucketClient client = new BucketClient(bucket, Payload.KIB)) {
                client.put("first", 0);
            }
        });
    }

    @Override
    final Bucket bucket(Access access, int client) {
        return bucket;
    }

    static String randomHex(int bytes) {
        byte[] random = new byte[bytes];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
