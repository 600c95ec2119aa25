package apidrive.client.files;

import java.io.IOException;
import java.net.http.HttpResponse.BodyHandler;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.Http;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.RetryPolicy;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.StreamedBody;

/** Reads one version of a file in consecutive ranges, and resumes after a broken connection. */
public final class RemoteFileReader {
    private static final long PART_BYTES = 32 << 20;
    private static final int PARTIAL = 206;
    private static final int CHANGED = 412;

    /** Sends a GET for a file. */
    @FunctionalInterface
    interface Get {
        CompletableFuture<ServerResponse> send(DrivePath path, Map<String, String> headers, BodyHandler<byte[]> body);
    }

    private final ServerUrl server;
    private final Get get;
    private final Duration retryTimeout;

    RemoteFileReader(ServerUrl server, Get get, Duration retryTimeout) {
        this.server = server;
        this.get = get;
        this.retryTimeout = retryTimeout;
    }

    /** Writes the bytes from {@code position} on. Throws a {@link CommandFailure} if the file changes meanwhile. */
    public void read(DrivePath path, DriveFile file, long position, StreamedBody.Sink sink)
            throws IOException, InterruptedException {
        if (file.encrypted().isPresent()) {
            file.encrypted().get().read((from, to, stored) -> readStored(path, file, from, to, stored), position,
                    sink);
        } else {
            readStored(path, file, position, file.size(), sink);
        }
    }

    /** Writes the bytes that the server has, from {@code position} up to, but excluding, {@code end}. */
    void readStored(DrivePath path, DriveFile file, long position, long end, StreamedBody.Sink sink)
            throws IOException, InterruptedException {
        RetryPolicy retry = new RetryPolicy(retryTimeout);
        long next = position;
        while (next < end) {
            long length = Math.min(PART_BYTES, end - next);
            StreamedBody body = new StreamedBody(length, sink);
            RequestFailure failure = readRange(path, file.storedTag(), next, length, body);
            long written = body.finish();
            next += written;
            if (written > 0) {
                retry.reset();
            }
            if (written < length) {
                retry.pause(server, failure);
            }
        }
    }

    /**
     * Requests one range of the version with this hash, and returns the failure to report if too few bytes arrived.
     * {@code If-Match} is for the server, {@code If-Range} for caches, which may ignore {@code If-Match} (RFC 9110
     * §13.1.1).
     */
    private RequestFailure readRange(DrivePath path, String hash, long from, long length, StreamedBody body)
            throws InterruptedException {
        String tag = '"' + hash + '"';
        Map<String, String> headers = Map.of("Range", "bytes=" + from + "-" + (from + length - 1), "If-Match", tag,
                "If-Range", tag);
        try {
            ServerResponse answer = get.send(path, headers, head -> head.statusCode() == PARTIAL ? body
                    : Http.collectBody(Http.MAX_CHUNK_ANSWER).apply(head)).get();
            if (answer.status() == CHANGED) {
                throw new CommandFailure(ExitCode.INCOMPLETE, path + " was changed while it was being read; "
                        + "run the same command again");
            }
            return answer.isSuccess() ? RequestFailure.wrong("it sent the wrong range") : RequestFailure.of(answer);
        } catch (ExecutionException e) {
            return RequestFailure.of(e.getCause());
        }
    }
}
