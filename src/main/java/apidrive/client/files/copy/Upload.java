package apidrive.client.files.copy;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;

import apidrive.client.chunks.ObjectPut;
import apidrive.client.chunks.UploadSource;
import apidrive.client.cli.Progress;
import apidrive.client.cli.UserFolders;
import apidrive.client.crypto.EncryptedUpload;
import apidrive.client.crypto.SpaceKey;
import apidrive.client.files.DriveFile;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;
import apidrive.client.files.FileChanged;
import apidrive.client.files.FileMetadata;
import apidrive.client.files.FileRequests;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.RetryPolicy;
import apidrive.client.http.ServerResponse;
import apidrive.common.problem.Problem;

/**
 * Copies a local file to the drive. A small file is sent in one request. If the file is large or that request fails,
 * it is sent as a resumable upload, and appears on the drive once the upload is complete. That upload writes
 * chunks, so a file that goes to the object store is sent by a {@link DirectPut} instead.
 */
public final class Upload {
    private static final long MAX_SINGLE_REQUEST_BYTES = 16 << 20;
    private static final String LIFETIME = "P1D";  // an uploaded object expires unless it is linked to a file

    private final DriveFiles files;
    private final FileRequests requests;
    private final Duration retryTimeout;

    public Upload(DriveFiles files, Duration retryTimeout) {
        this.files = files;
        this.requests = files.requests();
        this.retryTimeout = retryTimeout;
    }

    /**
     * Uploads a file. Returns false if the {@code existing} file at the target already has the same bytes.
     *
     * @param extra headers with {@link FileMetadata} and conditions; a failed condition throws {@link FileChanged}
     */
    public boolean run(Path source, DrivePath target, Optional<DriveFile> existing, Map<String, String> extra,
            Progress progress) throws IOException, InterruptedException {
        long size = Files.size(source);
        if (existing.isPresent() && existing.get().hasBytesOf(source)) {
            progress.advance(size);
            return false;
        }
        Optional<SpaceKey> key = files.key(target);
        UploadSource bytes = key.isPresent() ? EncryptedUpload.of(key.get(), source, target.path())
                : new UploadSource.Plain(source);
        long storedSize = bytes.size();
        boolean isSmall = size <= MAX_SINGLE_REQUEST_BYTES;
        if (isSmall && (tryPut(bytes, target, extra) || isStored(target, bytes.sha256()))) {
            progress.advance(size);
            return true;
        }
        try {
            ServerResponse check = DriveFiles.requireSuccess(target, new RetryPolicy(retryTimeout).send(files.server(),
                    () -> requests.put(target, "?check&size=" + storedSize, BodyPublishers.noBody(), extra)));
            Path journal = journal(source, target);
            if (check.headers().firstValue(DirectPut.HEADER).isPresent() && !Files.exists(journal)) {
                putDirectly(bytes, target, extra, progress);
            } else {
                putResumably(journal, bytes, target, extra, progress);
            }
        } catch (ObjectPut.OverQuota e) {  // one request counts only against the file's space, which has room
            if (!tryPut(bytes, target, extra) && !isStored(target, bytes.sha256())) {
                throw e;
            }
            progress.advance(storedSize);
        } catch (FileChanged e) {
            if (!isStored(target, bytes.sha256())) {  // else an attempt without an answer has made that change
                throw e;
            }
        }
        progress.advance(size - storedSize);  // the total does not count what encryption adds
        return true;
    }

    /** Returns the file that records an unfinished resumable upload. */
    private Path journal(Path source, DrivePath target) throws IOException {
        return UserFolders.resumeFile(files.isPrivate(target) ? "private upload" : "upload", files.server().toString(),
                source.toRealPath().toString(), target.toString());
    }

    /** One request is tried first, because a file in parts has more rows and no SHA-256. */
    private void putDirectly(UploadSource bytes, DrivePath target, Map<String, String> extra, Progress progress)
            throws IOException, InterruptedException {
        DirectPut direct = new DirectPut(files, bytes, target, progress, retryTimeout);
        if (direct.isWorthOneRequest()) {
            String sha256 = bytes.sha256();
            Predicate<ServerResponse> needsParts =
                    answer -> isTransient(answer) || answer.status() == Problem.TOO_LARGE.status();
            if (succeeds(target, direct.sendWhole(headers(bytes, sha256, extra)), needsParts)
                    || isStored(target, sha256)) {
                return;
            }
        }
        String tag = direct.sendParts();
        Map<String, String> headers = withMediaType(bytes, extra);
        DriveFiles.requireSuccess(target, writeOnce(target, tag, () -> direct.join(headers)));
    }

    private void putResumably(Path journal, UploadSource bytes, DrivePath target, Map<String, String> extra,
            Progress progress) throws IOException, InterruptedException {
        boolean isPrivate = files.isPrivate(target);
        Files.createDirectories(journal.getParent());
        ObjectPut.Options options = new ObjectPut.Options("", Optional.of(LIFETIME), isPrivate);
        ObjectPut upload = new ObjectPut(requests.http(), files.server(), options, retryTimeout);
        ObjectPut.Done object = upload.put(bytes, journal, progress);
        Map<String, String> headers = headers(bytes, object.sha256(), extra);
        object.key().ifPresent(key -> headers.put(ObjectPut.KEY, key));
        ServerResponse answer =
                writeOnce(target, object.sha256(), () -> requests.link(target, object.root(), headers));
        if (answer.isSuccess() || answer.problem().filter(Problem.DIGEST_MISMATCH::equals).isPresent()) {
            Files.delete(journal);
            if (isPrivate) {
                upload.deleteUpload(object);
            }
        }
        DriveFiles.requireSuccess(target, answer);
    }

    /** Before each further attempt, looks whether the last one has succeeded, which would add a version twice. */
    private ServerResponse writeOnce(DrivePath target, String tag, Supplier<CompletableFuture<ServerResponse>> write)
            throws InterruptedException {
        AtomicBoolean isRepeated = new AtomicBoolean();
        return new RetryPolicy(retryTimeout).send(files.server(), () -> !isRepeated.getAndSet(true) ? write.get()
                : requests.confirmedHead(target)
                        .thenCompose(head -> describes(head, tag) || isTransient(head)
                                ? CompletableFuture.completedFuture(head) : write.get()));
    }

    /** Whether the file has these bytes, as it does if a request without an answer has succeeded. */
    private boolean isStored(DrivePath target, String sha256) throws InterruptedException {
        ServerResponse head = new RetryPolicy(retryTimeout).send(files.server(), () -> requests.confirmedHead(target));
        return describes(head, sha256);
    }

    private static boolean describes(ServerResponse head, String tag) {
        return head.isSuccess() && head.headers().allValues("ETag").contains('"' + tag + '"');
    }

    private static boolean isTransient(ServerResponse answer) {
        return !answer.isSuccess() && RetryPolicy.isTransient(RequestFailure.of(answer));
    }

    /** Sends the file in one request; returns false after a failure that is worth a retry. */
    private boolean tryPut(UploadSource source, DrivePath target, Map<String, String> extra)
            throws IOException, InterruptedException {
        Map<String, String> headers = headers(source, source.sha256(), extra);
        BodyPublisher body = ObjectPut.body(source, 0, source.size());
        return succeeds(target, requests.put(target, "", body, headers), Upload::isTransient);
    }

    /** Waits for a write. Returns false if it gets no answer, or one that is worth a retry; throws after others. */
    private static boolean succeeds(DrivePath target, CompletableFuture<ServerResponse> write,
            Predicate<ServerResponse> isWorthRetry) throws InterruptedException {
        try {
            ServerResponse answer = write.get();
            if (isWorthRetry.test(answer)) {
                return false;
            }
            DriveFiles.requireSuccess(target, answer);
            return true;
        } catch (ExecutionException _) {
            return false;
        }
    }

    private static Map<String, String> headers(UploadSource source, String sha256, Map<String, String> extra)
            throws IOException {
        Map<String, String> headers = withMediaType(source, extra);
        byte[] digest = HexFormat.of().parseHex(sha256);
        headers.put("Repr-Digest", "sha-256=:" + Base64.getEncoder().encodeToString(digest) + ":");
        return headers;
    }

    private static Map<String, String> withMediaType(UploadSource source, Map<String, String> extra)
            throws IOException {
        Map<String, String> headers = new HashMap<>(extra);
        source.mediaType().ifPresent(type -> headers.put("Content-Type", type));
        return headers;
    }
}
