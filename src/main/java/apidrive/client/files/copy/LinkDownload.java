package apidrive.client.files.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

import apidrive.client.chunks.TransferOptions;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.files.DriveFile;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.Link;
import apidrive.client.http.Http;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.RetryPolicy;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.StreamedBody;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.Document;

/**
 * Downloads the file behind a link. Asks for the bytes in order, because a shared link with a download limit may end
 * when it has sent the last one.
 */
public final class LinkDownload {
    private static final int MAX_INFO_BYTES = 1 << 20;  // room for the sizes of 10,000 parts

    private final Http http;
    private final Link link;
    private final TransferOptions transfer;
    private final Map<String, String> headers = new HashMap<>();
    private ServerResponse head;

    private LinkDownload(Http http, Link link, TransferOptions transfer) {
        this.http = http;
        this.link = link;
        this.transfer = transfer;
    }

    /** Looks up the file; calls {@code password} only if the link needs one. Throws a {@link CommandFailure}. */
    public static LinkDownload open(Http http, Link link, Supplier<String> password, TransferOptions transfer)
            throws InterruptedException {
        LinkDownload download = new LinkDownload(http, link, transfer);
        download.lookUp(password);
        return download;
    }

    /** The name that the server gives the file, or else the id of an object. It is untrusted. */
    public String name() {
        return head.headers().firstValue("Content-Disposition").flatMap(Disposition::fileName)
                .orElseGet(() -> link.url().getPath().replaceFirst(".*/", ""));
    }

    /** Returns false if the target has these bytes already. Replaces other bytes only if {@code force} is set. */
    public boolean saveAs(Path target, boolean force) throws IOException, InterruptedException {
        DriveFile file = DriveFiles.file(name(), head, this::info);
        boolean hasDigest = head.headers().firstValue("ETag").isPresent();
        if (!force && Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            if (hasDigest && file.hasBytesOf(target)) {
                return false;
            }
            throw new FileAlreadyExistsException(target.toString());
        }
        Optional<Path> part;
        try (Progress progress = transfer.progress("get " + target.getFileName(), file.size(), 0)) {
            part = hasDigest ? Download.fetch((position, sink) -> read(file, position, sink), file, target, progress)
                    : Optional.of(fetchZip(target, progress));
            LocalMetadata.write(part.orElse(target), file.metadata(), progress);
        }
        if (part.isPresent() && force) {
            Files.move(part.get(), target, StandardCopyOption.ATOMIC_MOVE);
        } else if (part.isPresent()) {
            Files.move(part.get(), target);
        }
        return part.isPresent();
    }

    private void lookUp(Supplier<String> password) throws InterruptedException {
        head = send("HEAD", link.url());
        if (head.isUnauthorized() && link.isShared()) {
            byte[] credentials = (":" + password.get()).getBytes(UTF_8);
            headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
            head = send("HEAD", link.url());
        }
        if (!head.isSuccess()) {
            throw new CommandFailure(ExitCode.FAILED, switch (head.status()) {
                case HttpURLConnection.HTTP_UNAUTHORIZED -> link.isShared() ? "the password is wrong"
                        : "it needs a login; run apidrive login " + link.server();
                case HttpURLConnection.HTTP_FORBIDDEN -> "you do not have the right to download it";
                case HttpURLConnection.HTTP_NOT_FOUND -> "not found; the file is gone, or the link has ended";
                default -> link.server() + ": " + head.describe();
            });
        }
    }

    private Document info() throws InterruptedException {
        ServerResponse answer = send("GET", URI.create(link.url() + "&info"));
        if (!answer.isSuccess()) {
            throw new CommandFailure(ExitCode.FAILED, link.server() + ": " + answer.describe());
        }
        return answer.document();
    }

    private ServerResponse send(String method, URI url) throws InterruptedException {
        try {
            return http.exchange(method, url, BodyPublishers.noBody(), headers, MAX_INFO_BYTES).get();
        } catch (ExecutionException e) {
            throw new CommandFailure(ExitCode.INCOMPLETE, RequestFailure.of(e.getCause()).messageFor(link.server()));
        }
    }

    /** Writes the bytes from {@code position} on, and resumes after a broken connection. */
    private void read(DriveFile file, long position, StreamedBody.Sink sink) throws IOException, InterruptedException {
        RetryPolicy retry = new RetryPolicy(transfer.retryTimeout());
        Map<String, String> range = new HashMap<>(headers);
        range.putAll(file.ifUnchanged());
        long next = position;
        while (next < file.size()) {
            range.put("Range", "bytes=" + next + "-");
            StreamedBody body = new StreamedBody(file.size() - next, sink);
            Optional<RequestFailure> failure = http.stream(link.url(), range, HttpURLConnection.HTTP_PARTIAL, body);
            long written = body.finish();
            next += written;
            if (written > 0) {
                retry.reset();
            }
            if (next < file.size()) {
                retry.pause(link.server(), failure.orElse(RequestFailure.wrong("it sent the wrong range")));
            }
        }
    }

    /** Returns the complete partial file. A server creates a zip file while it sends it, so there is no resuming. */
    private Path fetchZip(Path target, Progress progress) throws IOException, InterruptedException {
        Download.requireRegularOrMissing(target);
        Path part = Files.createTempFile(target.toAbsolutePath().getParent(), "apidrive", ".part");
        part.toFile().deleteOnExit();
        try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
            StreamedBody body = new StreamedBody(Long.MAX_VALUE, bytes -> Download.write(bytes, channel, progress));
            Optional<RequestFailure> failure = http.stream(link.url(), headers, HttpURLConnection.HTTP_OK, body);
            body.finish();
            if (failure.isPresent()) {
                throw new CommandFailure(ExitCode.INCOMPLETE, failure.get().messageFor(link.server()));
            }
        }
        return part;
    }
}
