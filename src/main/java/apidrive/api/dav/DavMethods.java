package apidrive.api.dav;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.lock.Locks;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.directory.protocols.dav.DeadProperties;
import apidrive.http.Answer;
import apidrive.http.Drives;
import apidrive.http.KnownParameters;
import apidrive.http.download.ObjectResponder;
import jakarta.servlet.http.HttpServletRequest;

/** The methods of WebDAV, for any mapping between URLs and paths. Thread-safe. */
public final class DavMethods {
    /** Writes the file of a request from bytes that are not its body. */
    @FunctionalInterface
    public interface FileWriter {
        WrittenVersion write(Label label, FileStat stat, Precondition condition) throws IOException;
    }

    private final Drives drives;
    private final DavQueries queries;
    private final FileMethods files;
    private final LockMethods locks;
    private final Proppatch proppatch;

    public DavMethods(Drives drives, DavQueries queries, ObjectResponder responder) {
        this.drives = drives;
        this.queries = queries;
        this.files = new FileMethods(queries.directory(), responder);
        this.locks = new LockMethods(new Locks(queries.directory()), files);
        this.proppatch = new Proppatch(new DeadProperties(queries.directory()));
    }

    /** Answers OPTIONS. Office asks before it signs in, and opens files read-only unless it gets both headers. */
    public static Answer options() {
        return Answer.of(200).with("DAV", "1, 2").with("MS-Author-Via", "DAV").with("Allow", DavRequest.METHODS);
    }

    /** Reads a request for the file or folder at {@code path}. Throws MALFORMED. */
    public DavRequest request(HttpServletRequest http, Caller caller, DavUrls urls, FilePath path) {
        return new DavRequest(http, caller, urls, path, drives, queries);
    }

    /** Answers a request with any method but OPTIONS. */
    public Answer answer(DavRequest request) throws IOException {
        requireValid(request);
        try {
            return dispatch(request);
        } catch (ProblemException e) {
            throw request.caller().limit().explain(e);
        }
    }

    /** Answers like a PUT, with its checks and conditions, but lets {@code writer} write the file. */
    public Answer put(DavRequest request, FileWriter writer) throws IOException {
        requireValid(request);
        FileMethods.requireFile(request);
        FileStat stat = StatProperties.read(request.http());
        return FileMethods.written(writer.write(FileMethods.label(Label.NONE, request.path()), stat,
                request.condition(request.path())), stat);
    }

    /** Answers a GET, and passes the version that it is about to send to {@code listener}. */
    Answer get(DavRequest request, Consumer<FileVersion> listener) {
        requireValid(request);
        return files.get(request, listener);
    }

    /** Answers a PUT that has a further condition, and passes the new version to {@code listener}. */
    Answer put(DavRequest request, Precondition further, Consumer<FileVersion> listener) throws IOException {
        requireValid(request);
        return files.put(request, further, listener);
    }

    /**
     * Answers a PROPPATCH. {@code first} gets the updates of the body, and answers if they name its own property.
     * {@code isShown} says by their names which dead properties the caller's listings return; others are refused.
     */
    public Answer proppatch(DavRequest request, Predicate<String> isShown,
            Function<List<PropertyUpdate>, Optional<Answer>> first) throws IOException {
        requireValid(request);
        List<PropertyUpdate> updates = PropertyUpdate.readAll(request.http());
        return first.apply(updates).orElseGet(() -> proppatch.answer(request, updates, isShown));
    }

    private static void requireValid(DavRequest request) {
        KnownParameters.require(request.http());
        request.requireIfHeader();
    }

    private Answer dispatch(DavRequest request) throws IOException {
        return switch (request.http().getMethod()) {
            case "GET", "HEAD" -> files.get(request, _ -> { });
            case "PUT" -> files.put(request, Precondition.NONE, _ -> { });
            case "MKCOL" -> files.createFolder(request);
            case "DELETE" -> files.delete(request);
            case "COPY" -> files.transfer(request, false);
            case "MOVE" -> files.transfer(request, true);
            case "PROPFIND" -> new Propfind(request).answer();
            case "PROPPATCH" -> proppatch.answer(request, PropertyUpdate.readAll(request.http()), _ -> true);
            case "LOCK" -> locks.lock(request);
            case "UNLOCK" -> locks.unlock(request);
            default -> throw request.notAllowed("WebDAV has no such method");
        };
    }
}
