package apidrive.bench.race;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.URLEncoder;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.bench.client.Bucket;
import apidrive.bench.client.BucketClient;
import apidrive.bench.client.Parallel;
import apidrive.bench.client.Payload;

/** Uploads one file in parts of 8 MiB over four connections, and completes it. After the turn it is read back. */
final class Multipart extends Load {
    private static final int PART_MIB = 8;  // the default of the AWS command line
    private static final int CONNECTIONS = 4;
    private static final Pattern UPLOAD_ID = Pattern.compile("<UploadId>([^<]+)<");
    private static final Pattern ETAG = Pattern.compile("(?i)\r\nETag: *([^\r]+)");

    Multipart(String workload, Entrant entrant, Shape shape) {
        super(workload, entrant, shape);
    }

    @Override
    public Worker worker(int number) throws Exception {
        long seed = ThreadLocalRandom.current().nextLong();
        Bucket bucket = bucket(number);
        return new Client(number) {
            private boolean isComplete;

            @Override
            public int exchange() throws Exception {
                String id = find(UPLOAD_ID, files.send("POST", "/" + key(seed) + "?uploads=", ""));
                String upload = "uploadId=" + URLEncoder.encode(id, US_ASCII);
                files.send("POST", "/" + key(seed) + "?" + upload,
                        "<CompleteMultipartUpload>" + putParts(bucket, seed, upload) + "</CompleteMultipartUpload>");
                isComplete = true;
                return 1;
            }

            @Override
            void verify() throws IOException {
                if (isComplete) {
                    files.get(key(seed), seed);
                }
            }
        };
    }

    /** Returns the list of the parts, in XML. */
    private String putParts(Bucket bucket, long seed, String upload) throws Exception {
        String[] parts = new String[shape.bytes() / Payload.MIB / PART_MIB];
        Parallel.run(CONNECTIONS, connection -> {
            try (BucketClient files = new BucketClient(bucket, PART_MIB * Payload.MIB)) {
                for (int part = connection; part < parts.length; part += CONNECTIONS) {
                    files.put(key(seed) + "?partNumber=" + (part + 1) + "&" + upload, seed + part * PART_MIB);
                    parts[part] = "<Part><PartNumber>" + (part + 1) + "</PartNumber><ETag>"
                            + find(ETAG, files.lastHead()) + "</ETag></Part>";
                }
            }
        });
        return String.join("", parts);
    }

    private static String find(Pattern pattern, String answer) throws IOException {
        Matcher found = pattern.matcher(answer);
        if (!found.find()) {
            throw new IOException("an answer lacks " + pattern + ": " + answer);
        }
        return found.group(1);
    }
}
