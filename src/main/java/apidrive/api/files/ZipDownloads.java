package apidrive.api.files;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.common.gate.RequestClass;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.listing.Listing;
import apidrive.drive.Drive;
import apidrive.drive.ZipArchive;
import apidrive.drive.ZipMemory;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import apidrive.http.Bodies;
import apidrive.http.RequestScope;

/**
 * Answers with a folder, or a selection from it, as one zip file. A selection can be too long for a URL, so the client
 * posts it first and gets a short id. The id grants no rights. Thread-safe.
 */
public final class ZipDownloads {
    private static final int MAX_SELECTION_BYTES = 1 << 20;

    private final Listing listing;
    private final ZipMemory memory = new ZipMemory();
    private final ZipSelections selections = new ZipSelections();

    public ZipDownloads(Listing listing) {
        this.listing = listing;
    }

    /** Saves a selection, and answers with the query that downloads it. */
    Answer select(FileRequest request, Drive drive) throws IOException {
        listing.require(request.path(), drive.caller(), Right.READ);
        drive.admission().moveTo(RequestClass.HEAVY);  // parsed, JSON can take many times its size
        byte[] body = Bodies.read(request.http().getInputStream(), -1, MAX_SELECTION_BYTES);
        if (!request.path().isFolder() || !names(body).stream().allMatch(ZipDownloads::isOneName)) {
            throw MALFORMED.because("Names must be names directly in a folder, such as a.txt and sub/");
        }
        String id = selections.add(drive.caller().client(), body, Instant.now());
        return request.answer(new Document().with("Query", "zip&selection=" + id));
    }

    /**
     * Answers with the zip file. Throws TOO_LARGE and BUSY. A failure while it is sent aborts the connection, also one
     * of {@code beforeEnd}, which runs before the list of names that ends a zip file.
     */
    Answer download(FileRequest request, Drive drive, Runnable beforeEnd) {
        return download(request, drive, beforeEnd,
                () -> request.has("selection") ? selection(request.text("selection")) : List.of());
    }

    /** Answers with a zip file of the {@code names} in the folder; without any, of the whole folder. */
    Answer download(FileRequest request, Drive drive, Runnable beforeEnd, Supplier<List<String>> names) {
        FilePath folder = request.path();
        listing.require(folder, drive.caller(), Right.READ);
        String name = (folder.isTop() ? folder.space() : folder.name()) + ".zip";
        Answer answer = Answer.of(200).with("Content-Type", "application/zip").with("Cache-Control", "no-store")
                .with("Content-Disposition", Disposition.of(true, Optional.of(name)));
        if (request.http().getMethod().equals("HEAD")) {
            return answer.body(OutputStream::flush);  // otherwise the container adds Content-Length: 0
        }
        ZipArchive archive = new ZipArchive(drive, folder, memory);
        RequestScope.onEnd(archive::close);
        drive.admission().moveTo(RequestClass.HEAVY);
        List<String> selected = names.get();
        if (selected.isEmpty()) {
            archive.addAll();
        } else {
            archive.add(selected);
        }
        drive.admission().moveTo(RequestClass.TRANSFER);
        return answer.body(out ->
                AbortedResponseFilter.guard(request.http(), "zip", () -> archive.writeTo(out, beforeEnd)));
    }

    private List<String> selection(String id) {
        return selections.find(id, Instant.now()).map(ZipDownloads::names)
                .orElseThrow(() -> NOT_FOUND.because("this selection has expired; start the download again"));
    }

    /** Reads a JSON object whose member {@code Names} has the selection. Throws MALFORMED. */
    static List<String> names(byte[] body) {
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
