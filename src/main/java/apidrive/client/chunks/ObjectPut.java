package apidrive.client.chunks;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.cli.UserFolders;
import apidrive.client.files.SecretFile;
import apidrive.client.http.Http;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.RetryPolicy;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.common.problem.Problem;
import apidrive.common.wire.BulkFilter;
import apidrive.common.wire.ChunkId;

/**
 * Stores a file as an object on one server, in parts (tus 1.0). Resumes an upload that was interrupted in this run or
 * an earlier one.
 */
public final class ObjectPut {
    /** The header with the key of a private upload. */
    public static final String KEY = "Apidrive-Key";

    /**
     * How an object is stored.
     *
     * @param query     the write concern as a query string with its question mark, or empty
     * @param lifetime  how long the object is kept
     * @param isPrivate whether the server encrypts the bytes before it stores them
     */
    public record Options(String query, Optional<String> lifetime, boolean isPrivate) {
    }

    /** A stored object. Only a private one has a {@code key}; {@code sha256} is the digest of the file. */
    public record Done(ChunkId root, URI url, long bytes, String sha256, Optional<String> key, URI upload) {
    }

    /** The server has refused to begin an upload, because it does not fit into the quota of the uploader. */
    public static final class OverQuota extends CommandFailure {
        private OverQuota(String message) {
            super(ExitCode.FAILED, message);
        }
    }

    private static final long PART_BYTES = 32 << 20;
    private static final int MAX_ANSWER_BYTES = 64 << 10;
    private static final int OFFSET_MISMATCH = 409;
    private static final int LOCKED = 423;
    private static final Duration LOCKED_PAUSE = Duration.ofSeconds(1);
    private static final Map<String, String> PROTOCOL = Map.of("Tus-Resumable", "1.0.0");

    private final Http http;
    private final ServerUrl server;
    private final Options options;
    private final Duration retryTimeout;

    public ObjectPut(Http http, ServerUrl server, Options options, Duration retryTimeout) {
        this.http = http;
        this.server = server;
        this.options = options;
        this.retryTimeout = retryTimeout;
    }

    /**
     * Uploads the file; throws a {@link CommandFailure} if that fails.
     *
     * @param journal records the URL of the upload; the caller deletes it when the object is stored
     */
    public Done put(UploadSource file, Path journal, Progress progress) throws IOException, InterruptedException {
        long length = file.size();
        String state = file.state();
        RetryPolicy retry = new RetryPolicy(retryTimeout);
        URI upload = readJournal(journal, state);
        ServerResponse uploadStatus = upload == null ? null : uploadStatus(upload, retry);
        if (uploadStatus == null || !uploadStatus.isSuccess()) {
            upload = createUpload(file, length, retry);
            Files.deleteIfExists(journal);
            Files.createFile(journal, UserFolders.onlyForOwner());  // the URL gives access to the bytes
            Files.writeString(journal, upload + "\n" + state + "\n");
            uploadStatus = uploadStatus(upload, retry);
        }
        long offset = offset(uploadStatus);
        if (options.isPrivate() && uploadStatus.headers().firstValue(KEY).isEmpty()) {
            Files.delete(journal);
            throw new CommandFailure(ExitCode.FAILED, server + " would not encrypt the upload, so it was not sent");
        }
        progress.advance(offset);
        while (offset < length) {
            ServerResponse answer = sendPart(file, upload, offset, Math.min(PART_BYTES, length - offset), retry);
            long newOffset = offset(answer);
            progress.advance(newOffset - offset);
            if (newOffset > offset) {
                retry.reset();
            }
            offset = newOffset;
            uploadStatus = answer;
        }
        return done(upload, uploadStatus, length, file, journal);
    }

    /** Deletes a finished upload; its object stays. A failure does no harm, because the upload expires anyway. */
    public void deleteUpload(Done done) {
        http.exchange("DELETE", done.upload(), BodyPublishers.noBody(), PROTOCOL, MAX_ANSWER_BYTES)
                .exceptionally(_ -> null).join();
    }

    /** Returns the URL of the upload in the journal; null if there is none or the file has changed. */
    private URI readJournal(Path journal, String state) throws IOException {
        if (!Files.exists(journal)) {
            return null;
        }
        String[] lines = Files.readString(journal).split("\n");
        try {
            boolean isSameFile = lines.length == 2 && lines[1].equals(state);
            return isSameFile && lines[0].startsWith(server + "/") ? URI.create(lines[0]) : null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private URI createUpload(UploadSource file, long length, RetryPolicy retry)
            throws IOException, InterruptedException {
        String metadata = "filename " + base64(file.name())
                + file.mediaType().map(type -> ",filetype " + base64(type)).orElse("")
                + options.lifetime().map(text -> ",lifetime " + base64(text)).orElse("")
                + (options.isPrivate() ? ",private" : "");
        URI url = server.upload(options.query());
        Map<String, String> headers = Map.of("Tus-Resumable", "1.0.0", "Upload-Length", Long.toString(length),
                "Upload-Metadata", metadata, SecretFile.HEADER, SecretFile.ofUser().readOrCreate());
        ServerResponse answer = retry.send(server,
                () -> http.exchange("POST", url, BodyPublishers.noBody(), headers, MAX_ANSWER_BYTES));
        if (!answer.isSuccess()) {
            String message = server + ": " + answer.describe();
            throw answer.problem().filter(Problem.QUOTA_EXCEEDED::equals).isPresent() ? new OverQuota(message)
                    : new CommandFailure(ExitCode.FAILED, message);
        }
        return readLocation(url, answer, "Location");
    }

    private ServerResponse uploadStatus(URI upload, RetryPolicy retry) throws InterruptedException {
        return retry.send(server, () -> http.exchange("HEAD", upload, BodyPublishers.noBody(), PROTOCOL, 0));
    }

    /** Sends one part and returns a response with the server's offset. After a failure, gets the offset with HEAD. */
    private ServerResponse sendPart(UploadSource file, URI upload, long offset, long length, RetryPolicy retry)
            throws IOException, InterruptedException {
        RequestFailure failure;
        try {
            ServerResponse answer = http.exchange("PATCH", upload, body(file, offset, length),
                    Map.of("Tus-Resumable", "1.0.0", "Upload-Offset", Long.toString(offset),
                            "Content-Type", "application/offset+octet-stream"),
                    MAX_ANSWER_BYTES).get();
            if (answer.isSuccess()) {
                return answer;
            }
            failure = answer.status() == LOCKED || answer.status() == OFFSET_MISMATCH
                    ? new RequestFailure(RequestFailure.Kind.BUSY, answer.describe(), Optional.of(LOCKED_PAUSE))
                    : RequestFailure.of(answer);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UncheckedIOException unreadable) {
                throw unreadable.getCause();
            }
            failure = RequestFailure.of(e.getCause());
        }
        retry.pause(server, failure);
        ServerResponse uploadStatus = uploadStatus(upload, retry);
        if (!uploadStatus.isSuccess()) {
            throw new CommandFailure(ExitCode.INCOMPLETE, server + ": the upload is gone; run the same command again");
        }
        return uploadStatus;
    }

    private Done done(URI upload, ServerResponse answer, long length, UploadSource file, Path journal)
            throws IOException, InterruptedException {
        URI url = readLocation(server.upload(""), answer, "Object-Location");
        String path = url.getPath();
        ChunkId root = ChunkId.parse(path.substring(path.lastIndexOf('/') + 1))
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, server + ": its answer has no object id"));
        String sha256 = file.sha256();
        if (options.isPrivate()) {  // the object's digest covers the encrypted bytes, so the caller must verify
            return new Done(root, url, length, sha256, answer.headers().firstValue(KEY), upload);
        }
        ServerResponse object = new RetryPolicy(retryTimeout).send(server, () -> http.head(url));
        if (!object.headers().firstValue("ETag").orElse("").equals('"' + sha256 + '"')) {
            Files.delete(journal);
            throw new CommandFailure(ExitCode.FAILED,
                    "the object differs from the file: the file has changed, or the server stored the wrong bytes");
        }
        return new Done(root, url, length, sha256, Optional.empty(), upload);
    }

    private long offset(ServerResponse answer) {
        return answer.headers().firstValueAsLong("Upload-Offset")
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, server + ": its answer has no Upload-Offset"));
    }

    /** Reads a URL from a response header. The URL must belong to the same server. */
    private URI readLocation(URI from, ServerResponse answer, String header) {
        try {
            URI url = from.resolve(answer.headers().firstValue(header).orElseThrow());
            if (url.toString().startsWith(server + "/")) {
                return url;
            }
        } catch (IllegalArgumentException | NoSuchElementException _) {
            throw new CommandFailure(ExitCode.FAILED, server + ": its answer has no usable " + header);
        }
        throw new CommandFailure(ExitCode.FAILED, server + ": its answer points to another server");
    }

    /** A part of the file, read as it is sent. */
    public static BodyPublisher body(UploadSource file, long offset, long length) {
        return body(file, offset, length, _ -> { });
    }

    /** A part of the file, read as it is sent. {@code onRead} gets the position in the file after each read. */
    public static BodyPublisher body(UploadSource file, long offset, long length, LongConsumer onRead) {
        if (length == 0) {
            return BodyPublishers.noBody();
        }
        return BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> {
            try {
                return new Part(file.open(offset), offset, offset + length, onRead);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }), length);
    }

    /** A stream that is at {@code position} of the file, up to {@code end}. */
    private static final class Part extends BulkFilter {
        private final long end;
        private final LongConsumer onRead;
        private long position;

        private Part(InputStream in, long position, long end, LongConsumer onRead) {
            super(in);
            this.position = position;
            this.end = end;
            this.onRead = onRead;
        }

        @Override
        protected int readSome(byte[] into, int from, int length) throws IOException {
            int read = position == end ? -1 : in.read(into, from, (int) Math.min(end - position, length));
            position += Math.max(0, read);
            onRead.accept(position);
            return read;
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
