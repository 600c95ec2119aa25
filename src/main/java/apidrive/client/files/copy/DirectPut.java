package apidrive.client.files.copy;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.client.chunks.ObjectPut;
import apidrive.client.chunks.UploadSource;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.crypto.EncryptedUpload;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.RetryPolicy;
import apidrive.client.http.ServerResponse;
import apidrive.common.problem.Problem;
import apidrive.common.tree.TagHasher;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;

/**
 * Sends a large file to a space whose bytes go to the object store while they arrive: whole, or in parts. The name of
 * an upload in parts derives from the file and its target, so a later run resumes it.
 */
final class DirectPut {
    /** The header with which the answer to {@code ?check} says that a file goes there. */
    static final String HEADER = "Apidrive-Direct";

    private static final long MAX_REQUEST_BYTES = 256 << 20;  // one piece of the object store
    private static final long MIN_PART_BYTES = 32 << 20;  // what a proxy must allow for any upload
    private static final String OFFSET = "Upload-Offset";
    private static final Set<Problem> OUT_OF_STEP = Set.of(Problem.OFFSET_MISMATCH, Problem.UPLOAD_NOT_FOUND);

    private final DriveFiles files;
    private final UploadSource file;
    private final DrivePath target;
    private final Progress progress;
    private final Duration retryTimeout;
    private final long size;
    private final String query;
    private final AtomicLong position = new AtomicLong();

    DirectPut(DriveFiles files, UploadSource file, DrivePath target, Progress progress, Duration retryTimeout)
            throws IOException {
        this.files = files;
        this.file = file;
        this.target = target;
        this.progress = progress;
        this.retryTimeout = retryTimeout;
        this.size = file.size();
        this.query = "?upload=" + Digest.ofText(String.join("\n", target.path(), file.name(), file.state()));
    }

    /** Whether the file fits into one request, and no earlier run has sent parts of it. */
    boolean isWorthOneRequest() throws InterruptedException {
        return size <= MAX_REQUEST_BYTES && arrived() == 0;
    }

    /** Writes the file with one request. */
    CompletableFuture<ServerResponse> sendWhole(Map<String, String> headers) {
        return send("PUT", "", 0, size, headers);
    }

    /** Sends the bytes that the server lacks. Returns the hash that the file will have, after verifying it. */
    String sendParts() throws IOException, InterruptedException {
        RetryPolicy retry = new RetryPolicy(retryTimeout);
        long partBytes = MAX_REQUEST_BYTES;
        long before = -1;
        for (long offset = arrived(); offset < size; offset = arrived()) {
            if (offset == before) {  // a proxy may limit the size or the duration of a request
                partBytes = Math.max(MIN_PART_BYTES, partBytes / 2);
            }
            Optional<RequestFailure> failure = sendPart(offset, Math.min(partBytes, size - offset));
            if (offset > before) {
                retry.reset();
            }
            if (failure.isPresent()) {
                retry.pause(files.server(), failure.get());
            }
            before = offset;
        }
        show(size);
        return verifiedTag();
    }

    /** Writes the file from the parts. */
    CompletableFuture<ServerResponse> join(Map<String, String> headers) {
        return files.requests().put(target, query + "&size=" + size, BodyPublishers.noBody(), headers);
    }

    /** Shows that the bytes before this position are sent. */
    void show(long sent) {
        progress.advance(sent - position.getAndSet(sent));
    }

    private Optional<RequestFailure> sendPart(long offset, long length) throws IOException, InterruptedException {
        try {
            ServerResponse answer = send("PATCH", query, offset, length, Map.of(OFFSET, Long.toString(offset))).get();
            if (answer.problem().filter(OUT_OF_STEP::contains).isPresent()
                    || (answer.status() == Problem.TOO_LARGE.status() && length > MIN_PART_BYTES)) {
                return Optional.of(new RequestFailure(RequestFailure.Kind.BUSY, answer.describe(), Optional.empty()));
            }
            return answer.isSuccess() ? Optional.empty() : Optional.of(RequestFailure.of(answer));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UncheckedIOException unreadable) {
                throw unreadable.getCause();
            }
            return Optional.of(RequestFailure.of(e.getCause()));
        }
    }

    private CompletableFuture<ServerResponse> send(String method, String parameters, long offset, long length,
            Map<String, String> headers) {
        show(offset);
        BodyPublisher body = ObjectPut.body(file, offset, length, this::show);
        return files.requests().upload(method, target, parameters, body, headers, position::get);
    }

    private String verifiedTag() throws IOException, InterruptedException {
        Document sent = ask("GET").document();
        List<?> sizes = sent.get("PartSizes", List.class).orElse(List.of());
        TagHasher hasher = new TagHasher(sizes.stream().map(bytes -> ((Number) bytes).longValue()).toList());
        try (InputStream in = file.open(0)) {
            in.transferTo(hasher);
        }
        if (file instanceof EncryptedUpload) {
            file.sha256();  // throws unless the plain bytes still match the header
        }
        String tag = hasher.tag();
        if (!sent.text("ETag").equals(Optional.of('"' + tag + '"'))) {
            ask("DELETE");
            throw new CommandFailure(ExitCode.FAILED,
                    target + ": the bytes that arrived differ from the file; run the same command again");
        }
        return tag;
    }

    private long arrived() throws InterruptedException {
        return ask("HEAD").headers().firstValueAsLong(OFFSET).orElseThrow(
                () -> new CommandFailure(ExitCode.FAILED, files.server() + ": its answer has no " + OFFSET));
    }

    private ServerResponse ask(String method) throws InterruptedException {
        return DriveFiles.requireSuccess(target, new RetryPolicy(retryTimeout).send(files.server(),
                () -> files.requests().request(method, target, query)));
    }
}
