package apidrive.api.dav;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.METHOD_NOT_ALLOWED;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.HeaderText;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.protocols.dav.Resource;
import apidrive.drive.Drive;
import apidrive.http.Conditions;
import apidrive.http.Drives;
import jakarta.servlet.http.HttpServletRequest;

/** A WebDAV request: its caller, path, headers and conditions. Methods throw MALFORMED. */
public final class DavRequest {
    static final String METHODS =
            "OPTIONS, GET, HEAD, PUT, DELETE, MKCOL, COPY, MOVE, PROPFIND, PROPPATCH, LOCK, UNLOCK";

    /** How far below a folder a method applies (RFC 4918 §10.2). */
    enum Depth { ZERO, ONE, INFINITY }

    private final HttpServletRequest http;
    private final DavUrls urls;
    private final FilePath path;
    private final IfHeader ifHeader;
    private final DavTree tree;
    private final Drive drive;
    private final Map<FilePath, IfHeader.State> states = new HashMap<>();

    DavRequest(HttpServletRequest http, Caller caller, DavUrls urls, FilePath path, Drives drives,
            DavQueries queries) {
        this.http = http;
        this.urls = urls;
        this.path = path;
        this.ifHeader = IfHeader.parse(header("If").orElse(""), path, urls);
        this.tree = new DavTree(queries, caller.withLockTokens(ifHeader.tokens()));
        this.drive = drives.of(tree.caller(), http);
    }

    HttpServletRequest http() {
        return http;
    }

    DavUrls urls() {
        return urls;
    }

    DavTree tree() {
        return tree;
    }

    public Drive drive() {
        return drive;
    }

    ProblemException notAllowed(String detail) {
        return METHOD_NOT_ALLOWED.because(detail).with("Allow", Stream.of(METHODS.split(", "))
                .filter(method -> !method.equals(http.getMethod())).collect(Collectors.joining(", ")));
    }

    Caller caller() {
        return tree.caller();
    }

    /** The path as the client wrote it; that of a folder may lack its slash. */
    public FilePath path() {
        return path;
    }

    /** Returns the file or folder at the path. Throws FILE_NOT_FOUND. */
    Resource resource() {
        return tree.find(path).orElseThrow(() -> FILE_NOT_FOUND.because("there is no file or folder '" + path + "'"));
    }

    Optional<String> header(String name) {
        return Optional.ofNullable(http.getHeader(name)).map(HeaderText::decode);
    }

    /** Reads the header Depth, whose default is infinity. */
    Depth depth() {
        return switch (LowerCase.of(header("Depth").orElse(""))) {
            case "0" -> Depth.ZERO;
            case "1" -> Depth.ONE;
            case "infinity", "" -> Depth.INFINITY;
            default -> throw MALFORMED.because("Depth must be 0, 1 or infinity");
        };
    }

    /** Whether the depth is infinity, for methods that do not allow 1. */
    boolean isRecursive() {
        if (depth() == Depth.ONE) {
            throw MALFORMED.because("Depth must be 0 or infinity");
        }
        return depth() == Depth.INFINITY;
    }

    /** Whether a COPY or MOVE may replace its destination, which is the default (RFC 4918 §10.6). */
    boolean isOverwrite() {
        return header("Overwrite").orElse("T").equalsIgnoreCase("T");
    }

    FilePath destination() {
        return urls.toPath().apply(urls.destinationText(http));
    }

    /** Checks the If header against the current ETags and locks. Throws PRECONDITION_FAILED if it is false. */
    void requireIfHeader() {
        for (FilePath named : ifHeader.paths()) {
            Optional<Resource> resource = tree.findVisible(named);
            states.put(named, new IfHeader.State(resource.map(tree::withTotal).flatMap(EntityTags::find),
                    tree.lockTokens(resource.map(Resource::path).orElse(named))));
        }
        ifHeader.require(states);
    }

    /** Returns the If header as a condition, so that a transaction checks it again with a file's current ETag. */
    Precondition ifCondition(FilePath file) {
        return current -> {
            states.computeIfPresent(file,
                    (named, old) -> new IfHeader.State(current.map(EntityTags::of), old.tokens()));
            ifHeader.require(states);
        };
    }

    /** Returns all conditions on the request's file or folder, whose exact path is {@code target}. */
    public Precondition condition(FilePath target) {
        if (target.isFolder()) {
            // Read before the transaction, so a change below the folder can still come between the two.
            String tag = header("If-Match").or(() -> header("If-None-Match")).flatMap(_ -> tree.findVisible(target))
                    .map(tree::withTotal).flatMap(EntityTags::find).orElse(Conditions.FOLDER_TAG);
            return _ -> Conditions.require(http, Optional.of(tag), Optional.empty());
        }
        return current -> {
            Conditions.require(http, current.map(EntityTags::of), current.map(FileVersion::storedAt));
            ifCondition(target).require(current);
        };
    }
}
