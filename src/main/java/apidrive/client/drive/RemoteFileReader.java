package apidrive.client.drive;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.Http;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.RetryPolicy;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.StreamedBody;

/** Reads the bytes of one version of a file in order, in parts, and continues after a connection that broke. */
final class RemoteFileReader {
    private static final long PART_BYTES = 32 << 20;
    private static final int PARTIAL = 206;
    private static final int CHANGED = 412;

    private final DriveFiles files;
    private final Duration patience;

    RemoteFileReader(DriveFiles files, Duration patience) {
        this.files = files;
        this.patience = patience;
    }

    /** Writes the bytes from {@code position} on. Throws a {@link CommandFailure} if the file changes meanwhile. */
    void read(DrivePath path, DriveFile file, long position, StreamedBody.Sink sink)
            throws IOException, InterruptedException {
        RetryPolicy perseverance = new RetryPolicy(patience);
        long next = position;
        while (next < file.size()) {
            long length = Math.min(PART_BYTES, file.size() - next);
            StreamedBody body = new StreamedBody(length, sink);
            RequestFailure outcome = outcome(path, file.sha256(), next, length, body);
            long written = body.end();
            next += written;
            if (written > 0) {
                perseverance.progressed();
            }
            if (written < length) {
                perseverance.pause(files.server(), outcome);
            }
        }
    }

    /**
     * Asks for one part of the version with this digest. {@code If-Match} is for the server, {@code If-Range} for
     * caches, which may ignore the other (RFC 9110 §13.1.1).
     */
    private RequestFailure outcome(DrivePath path, String sha256, long from, long length, StreamedBody body)
            throws InterruptedException {
        String tag = '"' + sha256 + '"';
        Map<String, String> fields = Map.of("Range", "bytes=" + from + "-" + (from + length - 1), "If-Match", tag,
                "If-Range", tag);
        try {
            ServerResponse answer = files.read(path, fields, head -> head.statusCode() == PARTIAL ? body
                    : Http.whole(Http.MOST_CHUNK_ANSWER).apply(head)).get();
            if (answer.status() == CHANGED) {
                throw new CommandFailure(ExitCode.INCOMPLETE, path + " was changed while it was being read; "
                        + "the same command reads it anew");
            }
            return answer.isSuccess() ? RequestFailure.wrong("it sent other bytes than requested") : RequestFailure.of(answer);
        } catch (ExecutionException e) {
            return RequestFailure.of(e.getCause());
        }
    }
}
