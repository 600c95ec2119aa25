package apidrive.api.files;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.batch.Bulkhead;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.FilePath;
import apidrive.directory.listing.Listing;
import apidrive.directory.right.Right;
import apidrive.drive.Drive;
import apidrive.drive.ZipArchive;
import apidrive.drive.ZipMemory;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import apidrive.http.LargeBodies;
import apidrive.http.RequestScope;
import apidrive.http.download.ObjectResponder;
import com.github.benmanes.caffeine.cache.Cache;

/**
 * Answers with a folder, or a selection from it, as one zip file. A selection can be too long for a URL, so the client
 * posts it first and gets a short id. The id grants no rights. Thread-safe.
 */
public final class ZipDownloads {
    private static final int MAX_SELECTION_BYTES = 1 << 20;

    private final Listing listing;
    private final ObjectResponder responder;
    private final ZipMemory memory = new ZipMemory();
    /** One body at a time, because hostile JSON can take 30 times its size in memory. */
    private final Bulkhead parsers = new Bulkhead(1, "too many selections are waiting");
    private final LargeBodies bodies = new LargeBodies();
    private final ZipSelections selections = new ZipSelections();

    public ZipDownloads(Listing listing, ObjectResponder responder) {
        this.listing = listing;
        this.responder = responder;
    }

    /** Saves a selection, and answers with the query that downloads it. */
    Answer select(FileRequest request, Drive drive) throws IOException {
        listing.require(request.path(), drive.caller(), Right.READ);
        return bodies.read(request.http().getInputStream(), MAX_SELECTION_BYTES,
                body -> save(request, drive.caller().client(), body));
    }

    private Answer save(FileRequest request, String address, byte[] body) {
        if (!request.path().isFolder() || !names(body).stream().allMatch(ZipDownloads::isOneName)) {
            throw MALFORMED.because("Names must be names directly in a folder, such as a.txt and sub/");
        }
        String id = selections.add(address, body, Instant.now());
        return request.answer(new Document().with("Query", "zip&selection=" + id));
    }

    /**
     * Answers with the zip file. Throws TOO_LARGE and BUSY. A failure while it is sent aborts the connection, also one
     * of {@code beforeEnd}, which runs before the list of names that ends a zip file.
     */
    Answer download(FileRequest request, Drive drive, Runnable beforeEnd) {
        FilePath folder = request.path();
        listing.require(folder, drive.caller(), Right.READ);
        String name = (folder.isTop() ? folder.space() : folder.name()) + ".zip";
        Answer answer = Answer.of(200).with("Content-Type", "application/zip").with("Cache-Control", "no-store")
                .with("Content-Disposition", Disposition.of(true, Optional.of(name)));
        if (request.http().getMethod().equals("HEAD")) {
            return answer.body(OutputStream::flush);  // otherwise the container adds Content-Length: 0
        }
        responder.countDownload();
        ZipArchive archive = new ZipArchive(drive, folder, memory);
        RequestScope.onEnd(archive::close);
        if (request.has("selection")) {
            archive.add(selection(request.text("selection")));
        } else {
            archive.addAll();
        }
        return answer.body(out ->
                AbortedResponseFilter.guard(request.http(), "zip", () -> archive.writeTo(out, beforeEnd)));
    }

    private List<String> selection(String id) {
        return selections.find(id, Instant.now()).map(this::names)
                .orElseThrow(() -> NOT_FOUND.because("this selection has expired; start the download again"));
    }

    private List<String> names(byte[] body) {
        return parsers.run(() -> parseNames(body));
    }

    private static List<String> parseNames(byte[] body) {
        List<?> names = Format.JSON.readDocument(body).get("Names", List.class).orElse(List.of());
        if (names.isEmpty() || !names.stream().allMatch(String.class::isInstance)) {
            throw MALFORMED.because("Names must be a list of one or more strings");
        }
        return names.stream().map(String.class::cast).distinct().toList();
    }

    private static boolean isOneName(String name) {
        return FilePath.parse("", name).keys().size() == 1;
    }
}
