package apidrive.client.transfer;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.cli.UserFolders;
import apidrive.client.drive.SecretFile;
import apidrive.client.http.Http;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.RetryPolicy;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.wire.ChunkId;

/**
 * Stores a file as an object on one server, in parts (tus 1.0), and goes on with an upload that was interrupted, in this run or an
 * earlier one.
 */
public final class ObjectPut {
    /** The header with the key of a private upload. */
    public static final String KEY = "Apidrive-Key";

    /**
     * How an object is stored.
     *
     * @param query     the write concern: empty, or from the question mark on
     * @param lifetime  how long the object is kept
     * @param isPrivate whether the server encrypts the bytes before it stores them
     */
    public record Options(String query, Optional<String> lifetime, boolean isPrivate) {
    }

    /** The object that a file has become. Only a private one has a {@code key}; {@code sha256} is of the file. */
    public record Done(ChunkId root, URI url, long bytes, String sha256, Optional<String> key, URI upload) {
    }

    private static final long PART_BYTES = 32 << 20;
    private static final int MOST_ANSWER = 64 << 10;
    private static final int OFFSET_MISMATCH = 409;
    private static final int LOCKED = 423;
    private static final Duration LOCKED_PAUSE = Duration.ofSeconds(1);
    private static final Map<String, String> PROTOCOL = Map.of("Tus-Resumable", "1.0.0");

    private final Http http;
    private final ServerUrl server;
    private final Options options;
    private final Duration patience;

    public ObjectPut(Http http, ServerUrl server, Options options, Duration patience) {
        this.http = http;
        this.server = server;
        this.options = options;
        this.patience = patience;
    }

    /**
     * Throws a {@link CommandFailure}.
     *
     * @param journal says how far the upload came; the caller deletes it when the object is stored
     */
    public Done put(Path file, Path journal, Progress progress) throws IOException, InterruptedException {
        long length = Files.size(file);
        String state = length + " " + Files.getLastModifiedTime(file).toMillis();
        RetryPolicy perseverance = new RetryPolicy(patience);
        URI upload = resumed(journal, state);
        ServerResponse standing = upload == null ? null : standing(upload, perseverance);
        if (standing == null || !standing.isSuccess()) {
            upload = created(file, length, perseverance);
            Files.deleteIfExists(journal);
            Files.createFile(journal, UserFolders.onlyForOwner());  // the URL gives access to the bytes
            Files.writeString(journal, upload + "\n" + state + "\n");
            standing = standing(upload, perseverance);
        }
        long offset = offset(standing);
        if (options.isPrivate() && standing.headers().firstValue(KEY).isEmpty()) {
            Files.delete(journal);
            throw new CommandFailure(ExitCode.FAILED, server + " would not encrypt the upload, so it was not sent");
        }
        progress.advance(offset);
        while (offset < length) {
            ServerResponse answer = part(file, upload, offset, Math.min(PART_BYTES, length - offset), perseverance);
            long now = offset(answer);
            progress.advance(now - offset);
            if (now > offset) {
                perseverance.progressed();
            }
            offset = now;
            standing = answer;
        }
        return done(upload, standing, length, file, journal);
    }

    /** Deletes a finished upload; its object stays. A failure does no harm, because the upload expires anyway. */
    public void deleteUpload(Done done) {
        http.exchange("DELETE", done.upload(), BodyPublishers.noBody(), PROTOCOL, MOST_ANSWER)
                .exceptionally(failure -> null).join();
    }

    /** The upload that was noted for the file as it is; null for none. */
    private URI resumed(Path journal, String state) throws IOException {
        if (!Files.exists(journal)) {
            return null;
        }
        String[] lines = Files.readString(journal).split("\n");
        try {
            return lines.length == 2 && lines[1].equals(state) && lines[0].startsWith(server + "/") ? URI.create(lines[0]) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private URI created(Path file, long length, RetryPolicy perseverance) throws IOException, InterruptedException {
        String type = Files.probeContentType(file);
        String metadata = "filename " + base64(file.getFileName().toString()) + (type == null ? "" : ",filetype " + base64(type))
                + options.lifetime().map(text -> ",lifetime " + base64(text)).orElse("")
                + (options.isPrivate() ? ",private" : "");
        URI url = server.upload(options.query());
        Map<String, String> fields = Map.of("Tus-Resumable", "1.0.0", "Upload-Length", Long.toString(length),
                "Upload-Metadata", metadata, SecretFile.HEADER, SecretFile.ofUser().readOrCreate());
        ServerResponse answer = perseverance.answer(server,
                () -> http.exchange("POST", url, BodyPublishers.noBody(), fields, MOST_ANSWER));
        if (!answer.isSuccess()) {
            throw new CommandFailure(ExitCode.FAILED, server + ": " + answer.words());
        }
        return located(url, answer, "Location");
    }

    private ServerResponse standing(URI upload, RetryPolicy perseverance) throws InterruptedException {
        return perseverance.answer(server, () -> http.exchange("HEAD", upload, BodyPublishers.noBody(), PROTOCOL, 0));
    }

    /** The answer to a part; where that was none, or the upload stands elsewhere, the answer that tells where. */
    private ServerResponse part(Path file, URI upload, long offset, long length, RetryPolicy perseverance)
            throws IOException, InterruptedException {
        RequestFailure outcome;
        try {
            ServerResponse answer = http.exchange("PATCH", upload, body(file, offset, length), Map.of("Tus-Resumable", "1.0.0",
                    "Upload-Offset", Long.toString(offset), "Content-Type", "application/offset+octet-stream"), MOST_ANSWER).get();
            if (answer.isSuccess()) {
                return answer;
            }
            outcome = answer.status() == LOCKED || answer.status() == OFFSET_MISMATCH
                    ? new RequestFailure(RequestFailure.Kind.BUSY, answer.words(), Optional.of(LOCKED_PAUSE)) : RequestFailure.of(answer);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UncheckedIOException unreadable) {
                throw unreadable.getCause();
            }
            outcome = RequestFailure.of(e.getCause());
        }
        perseverance.pause(server, outcome);
        ServerResponse standing = standing(upload, perseverance);
        if (!standing.isSuccess()) {
            throw new CommandFailure(ExitCode.INCOMPLETE, server + ": the upload is gone; the same command begins it anew");
        }
        return standing;
    }

    private Done done(URI upload, ServerResponse answer, long length, Path file, Path journal)
            throws IOException, InterruptedException {
        URI url = located(server.upload(""), answer, "Object-Location");
        String path = url.getPath();
        ChunkId root = ChunkId.parse(path.substring(path.lastIndexOf('/') + 1))
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, server + ": it names no object"));
        String sha256 = FileDigest.of(file);
        if (options.isPrivate()) {  // the object has the digest of the encrypted bytes, so the caller has to compare
            return new Done(root, url, length, sha256, answer.headers().firstValue(KEY), upload);
        }
        ServerResponse object = new RetryPolicy(patience).answer(server, () -> http.head(url));
        if (!object.headers().firstValue("ETag").orElse("").equals('"' + sha256 + '"')) {
            Files.delete(journal);
            throw new CommandFailure(ExitCode.FAILED, "the object is not the file: it was changed meanwhile, or the server took other bytes");
        }
        return new Done(root, url, length, sha256, Optional.empty(), upload);
    }

    private long offset(ServerResponse answer) {
        return answer.headers().firstValueAsLong("Upload-Offset")
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, server + ": it does not tell where the upload stands"));
    }

    /** Where a server points to, which has to be itself. */
    private URI located(URI from, ServerResponse answer, String field) {
        try {
            URI url = from.resolve(answer.headers().firstValue(field).orElseThrow());
            if (url.toString().startsWith(server + "/")) {
                return url;
            }
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw new CommandFailure(ExitCode.FAILED, server + ": its answer has no usable " + field);
        }
        throw new CommandFailure(ExitCode.FAILED, server + ": it points elsewhere");
    }

    /** A part of the file, read as it is sent. */
    private static BodyPublisher body(Path file, long offset, long length) {
        return BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> {
            try {
                FileChannel channel = FileChannel.open(file).position(offset);
                return new Part(Channels.newInputStream(channel), length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }), length);
    }

    /** As much of a stream, and no more. */
    private static final class Part extends FilterInputStream {
        private long left;

        private Part(InputStream in, long length) {
            super(in);
            this.left = length;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            int read = left == 0 ? -1 : super.read(into, from, (int) Math.min(left, length));
            left -= Math.max(0, read);
            return read;
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
