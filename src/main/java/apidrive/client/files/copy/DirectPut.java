package apidrive.client.files.copy;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.client.chunks.ObjectPut;
import apidrive.client.chunks.UploadSource;
import apidrive.client.cli.Progress;
import apidrive.client.files.DrivePath;
import apidrive.client.files.FileRequests;
import apidrive.client.http.ServerResponse;

/** Sends a large file to a space whose bytes go to the object store while they arrive. */
final class DirectPut {
    /** The header with which the answer to {@code ?check} says that a file goes there. */
    static final String HEADER = "Apidrive-Direct";
    /** One piece of the object store, and the most that a failure can lose. */
    static final long MAX_REQUEST_BYTES = 256 << 20;

    private final FileRequests requests;
    private final UploadSource file;
    private final DrivePath target;
    private final Progress progress;
    private final AtomicLong position = new AtomicLong();

    DirectPut(FileRequests requests, UploadSource file, DrivePath target, Progress progress) {
        this.requests = requests;
        this.file = file;
        this.target = target;
        this.progress = progress;
    }

    /** Writes the file with one request. */
    CompletableFuture<ServerResponse> sendWhole(Map<String, String> headers) throws IOException {
        BodyPublisher body = ObjectPut.body(file, 0, file.size(), this::show);
        return requests.upload("PUT", target, "", body, headers, position::get);
    }

    /** Shows that the bytes before this position are sent. */
    void show(long sent) {
        progress.advance(sent - position.getAndSet(sent));
    }
}
