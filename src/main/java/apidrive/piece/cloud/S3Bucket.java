package apidrive.piece.cloud;

import static apidrive.piece.cloud.CloudHttp.MAX_ANSWER_BYTES;
import static org.apache.hc.core5.http.HttpStatus.SC_FORBIDDEN;
import static org.apache.hc.core5.http.HttpStatus.SC_NOT_FOUND;
import static org.apache.hc.core5.http.HttpStatus.SC_NO_CONTENT;
import static org.apache.hc.core5.http.HttpStatus.SC_OK;
import static org.apache.hc.core5.http.HttpStatus.SC_PARTIAL_CONTENT;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Digest;

/**
 * Objects of any size in an S3 bucket. Keys must need no percent-encoding. Methods throw STORE_UNAVAILABLE and
 * STORE_FULL. Thread-safe.
 */
public final class S3Bucket {
    private static final int PART_BYTES = 8 << 20;  // in memory; S3 wants at least 5 MiB
    private static final int MAX_PARTS = 10_000;  // the limit of S3

    private final S3Client client;

    /** The settings and secrets are those of {@link CloudSettings}. */
    public S3Bucket(CloudHttp http, Map<String, String> settings, Map<String, String> secrets) {
        this.client = new S3Client(http, settings, () -> secrets);
    }

    /** Passes the key and size of each object whose key begins with {@code prefix}. */
    public void list(String prefix, BiConsumer<String, Long> objects) {
        PieceNames.readPages(cursor -> {
            Xml page = client.list(prefix, cursor, PieceNames.PAGE_SIZE, MAX_ANSWER_BYTES);
            for (int i = 0; i < page.texts("Key").size(); i++) {
                objects.accept(page.texts("Key").get(i), Long.parseLong(page.texts("Size").get(i)));
            }
            return new PieceNames.Page(List.of(), S3Client.next(page));
        }, _ -> { });
    }

    /** Returns the size of an object in bytes; empty if there is none. */
    public Optional<Long> size(String key) {
        CloudReply reply = client.send(client.request("HEAD", key), MAX_ANSWER_BYTES);
        return reply.status() == SC_NOT_FOUND ? Optional.empty()
                : Optional.of(Long.parseLong(header(reply, "Content-Length")));
    }

    /** Returns {@code length} bytes, at least one, which must be within the object. */
    public byte[] read(String key, long from, int length) {
        CloudReply reply = client.send(client.request("GET", key)
                .with("Range", "bytes=" + from + "-" + (from + length - 1)), Math.max(length, MAX_ANSWER_BYTES));
        if (reply.status() != SC_PARTIAL_CONTENT && reply.status() != SC_OK || reply.body().length != length) {
            throw S3Client.failure(reply);
        }
        return reply.body();
    }

    /** Uploads a file; a large one in parts. */
    public void put(String key, Path file) throws IOException {
        if (Files.size(file) <= PART_BYTES) {
            header(put(key, Files.readAllBytes(file)), "ETag");
            return;
        }
        String upload = client.beginUpload(key);
        try {
            client.completeUpload(key, upload, putParts(S3Client.uploadPath(key, upload), file));
        } catch (IOException | ProblemException e) {
            client.send(client.request("DELETE", S3Client.uploadPath(key, upload)), MAX_ANSWER_BYTES);
            throw e;
        }
    }

    /** Deletes an object, or hides it behind a delete marker. Returns false if the bucket forbids that. */
    public boolean delete(String key) {
        CloudReply reply = client.send(client.request("DELETE", key), MAX_ANSWER_BYTES);
        if (reply.status() != SC_NO_CONTENT && reply.status() != SC_FORBIDDEN && !S3Client.isMissing(reply)) {
            throw S3Client.failure(reply);
        }
        return reply.status() != SC_FORBIDDEN;
    }

    /** Returns the tags of the parts. */
    private List<String> putParts(String uploadPath, Path file) throws IOException {
        long size = Files.size(file);
        int partBytes = (int) Math.max(PART_BYTES, size / MAX_PARTS + 1);
        List<String> tags = new ArrayList<>();
        try (InputStream in = Files.newInputStream(file)) {
            for (long part = 1; (part - 1) * partBytes < size; part++) {
                tags.add(header(put(uploadPath + "&partNumber=" + part, in.readNBytes(partBytes)), "ETag"));
            }
        }
        return tags;
    }

    /** A bucket with object lock refuses a body without Content-MD5. */
    private CloudReply put(String path, byte[] body) {
        return client.send(client.request("PUT", path).withBody(CloudRequest.BYTES_TYPE, body).with("Content-MD5",
                Base64.getEncoder().encodeToString(Digest.begin("MD5").digest(body))), MAX_ANSWER_BYTES);
    }

    private static String header(CloudReply reply, String name) {
        return reply.header(name).filter(_ -> reply.status() == SC_OK).orElseThrow(() -> S3Client.failure(reply));
    }
}
