package apidrive.client.files;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Table;
import apidrive.client.crypto.SpaceKey;
import apidrive.client.files.Change.Outcome;
import apidrive.client.files.copy.LocalListing;
import apidrive.client.http.Http;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.GroupNames;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;

/**
 * The files and folders of all spaces on one server. Methods throw a {@link CommandFailure} if the server refuses or
 * does not answer. All paths are plain; {@link FileRequests} encrypts those of an encrypted space.
 */
public final class DriveFiles {
    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int PRECONDITION_FAILED = 412;
    private static final Duration HEADER_RETRY_TIMEOUT = Duration.ofMinutes(1);  // if the server stops answering

    private final FileRequests requests;

    DriveFiles(Http http, ServerUrl server, Supplier<String> defaultSpace, Optional<String> secret) {
        this.requests = new FileRequests(http, server, defaultSpace, secret);
    }

    public FileRequests requests() {
        return requests;
    }

    public ServerUrl server() {
        return requests.server();
    }

    /** The name of the space that contains the path. */
    public String space(DrivePath path) {
        return requests.space(path);
    }

    /** The key of the path's space; empty if it is not encrypted. Throws a {@link CommandFailure} if it is locked. */
    public Optional<SpaceKey> key(DrivePath path) {
        return requests.key(path);
    }

    public boolean isPrivate(DrivePath path) {
        return !space(path).equals(DrivePath.PUBLIC);
    }

    /**
     * Finds the file at the path, or else the folder. A path that ends in a slash matches only a folder. A path that
     * the caller may not see counts as missing rather than as an error, because the caller may still be allowed to add
     * files there.
     */
    public Optional<DriveFile> find(DrivePath path) throws InterruptedException {
        return find(path, Set.of(Problem.FILE_NOT_FOUND, Problem.FORBIDDEN));
    }

    private Optional<DriveFile> find(DrivePath path, Set<Problem> absent) throws InterruptedException {
        if (!path.isFolder()) {
            ServerResponse answer = requests.await(requests.head(path));
            if (answer.status() != NOT_FOUND && answer.status() != FORBIDDEN) {  // a folder may have other rights
                DriveFile stored = file(path.name(), requireSuccess(path, answer), () -> info(path));
                return Optional.of(decryption(path).map(one -> one.file(path, path.name(), stored)).orElse(stored));
            }
        }
        ServerResponse answer = requests.get(path.asFolder(), "?limit=1");
        if (answer.problem().filter(absent::contains).isPresent()) {
            return Optional.empty();
        }
        requireSuccess(path, answer);
        return Optional.of(folder(path.name()));
    }

    /** Finds a file or folder like {@link #find}, and throws a {@link CommandFailure} if there is none. */
    public DriveFile require(DrivePath path) throws InterruptedException {
        Optional<DriveFile> found = find(path, Set.of(Problem.FILE_NOT_FOUND));
        if (found.isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, "there is no "
                    + (path.isFolder() ? "folder " : "file or folder ") + path
                    + inGroup(path).map(meant -> "; for the files of your group, write " + meant)
                            .orElse("; apidrive ls shows what is there"));
        }
        return found.get();
    }

    /**
     * Throws a {@link CommandFailure} if a write to this target would create a private top folder with the name of one
     * of the user's groups. A target that names its space is always accepted.
     */
    public void refuseGroupName(DrivePath target) throws InterruptedException {
        Optional<DrivePath> meant = inGroup(target);
        if (meant.isPresent()) {
            throw new CommandFailure(ExitCode.USAGE, target + " would be in your private space. For your group, write "
                    + meant.get() + "; for a private folder of that name, write "
                    + new DrivePath(Optional.of(space(target)), target.path()));
        }
    }

    /** The path that the user probably means, if the first name is missing in the private space but is a group. */
    private Optional<DrivePath> inGroup(DrivePath path) throws InterruptedException {
        if (path.space().isPresent() || path.path().isEmpty() || !isPrivate(path)
                || find(path.top().child(path.path().split("/")[0] + "/")).isPresent()) {
            return Optional.empty();
        }
        return new GroupNames(requests.http(), server()).inGroup(path, space(path));
    }

    /** Passes all files and folders in a folder to {@code entries}; {@code isRecursive} includes its subfolders. */
    public void list(DrivePath folder, boolean isRecursive, Consumer<DriveFile> entries) throws InterruptedException {
        Optional<Decryption> decryption = decryption(folder);
        List<DriveFile> stored = new ArrayList<>();
        listStored(folder, isRecursive, decryption.isPresent() ? stored::add : entries);
        decryption.ifPresent(one -> one.list(folder, stored, entries));
    }

    private void listStored(DrivePath folder, boolean isRecursive, Consumer<DriveFile> entries)
            throws InterruptedException {
        Optional<String> after = Optional.of("");
        while (after.isPresent()) {
            String query = "?limit=1000&after=" + ServerUrl.encoded(after.get()) + (isRecursive ? "&recursive" : "");
            Document page = requireSuccess(folder, requests.get(folder.asFolder(), query)).document();
            if (page.get("Entries", List.class).isEmpty()) {
                throw new CommandFailure(ExitCode.FAILED, server() + " did not answer with a listing of " + folder);
            }
            page.documents("Entries").forEach(entry -> entries.accept(
                    new DriveFile(entry, () -> info(folder.child(entry.text("Name").orElse(""))))));
            after = page.text("Next");
        }
    }

    /** Lists a folder with everything in it, by the same relative paths as {@link LocalListing}. */
    public NavigableMap<String, DriveFile> listAll(DrivePath folder) throws InterruptedException {
        NavigableMap<String, DriveFile> all = new TreeMap<>(Map.of("", folder("")));
        list(folder, true, file -> all.put(file.name() + (file.isFolder() ? "/" : ""), file));
        return all;
    }

    public void createFolder(DrivePath path) throws InterruptedException {
        requireSuccess(path, requests.change("PUT", path.asFolder(), "", Map.of(), () -> Outcome.REPEAT));
    }

    /** Renames or moves a file or folder. If there is a file at {@code to}, it gets a new version. */
    void move(DrivePath from, DrivePath to) throws InterruptedException {
        requireSuccess(from, transfer("move", from, to, () -> {
            if (find(to).isEmpty()) {
                return Outcome.REPEAT;
            }
            return find(from).isEmpty() ? Outcome.DONE : Outcome.UNKNOWN;
        }));
    }

    /** Copies a file or folder; a file at {@code to} gets a new version. Does not throw on an error response. */
    public ServerResponse copy(DrivePath from, DrivePath to) throws InterruptedException {
        // A second copy of a folder is refused, because its target exists.
        return transfer("copy", from, to, () -> from.isFolder() ? Outcome.REPEAT : copied(require(from), to));
    }

    /** Copies a file to an unused path in its space. Throws {@link FileChanged} if it changed since the listing. */
    public void copyIfUnchanged(DrivePath from, DriveFile listed, DrivePath to) throws InterruptedException {
        requireSuccess(from, requests.change("POST", from, "?copy=" + ServerUrl.encoded(requests.stored(to).path()),
                listed.ifUnchanged(), () -> copied(listed, to)));
    }

    /**
     * Changes the time or executable bit of a file; sends no request if {@code changes} is empty. Throws
     * {@link FileChanged} if the file has other bytes by now. Without the right to change the file, prints a note and
     * returns false: a backup that may only add files must not fail because of a date.
     */
    public boolean touch(DrivePath path, DriveFile listed, FileMetadata changes, Progress progress)
            throws InterruptedException {
        if (changes.isEmpty()) {
            return true;
        }
        ServerResponse answer = requests.change("POST", path, "?touch", changes.headers(listed.ifUnchanged()),
                () -> Outcome.REPEAT);
        if (answer.status() == FORBIDDEN) {
            progress.printNote(Table.printable(path + " keeps its date and executable bit: " + answer.describe()));
            return false;
        }
        requireSuccess(path, answer);
        return true;
    }

    void moveToTrash(DrivePath path) throws InterruptedException {
        requireSuccess(path, requests.change("POST", path, "?trash", Map.of(), () -> removed(path, Outcome.UNKNOWN)));
    }

    /** Moves a file to the trash; false if it is gone. Throws {@link FileChanged} if it has changed. */
    public boolean moveToTrashIfUnchanged(DrivePath path, DriveFile listed) throws InterruptedException {
        return isRemoved(path, requests.change("POST", path, "?trash", listed.ifUnchanged(),
                () -> removed(path, Outcome.REPEAT)));
    }

    /** Deletes an empty folder; returns false if it is gone or not empty. */
    public boolean deleteIfEmpty(DrivePath folder) throws InterruptedException {
        return isRemoved(folder, requests.change("DELETE", folder.asFolder(), "", Map.of(),
                () -> removed(folder.asFolder(), Outcome.REPEAT)));
    }

    /** Deletes a file with all its versions, or a folder with everything in it. */
    void delete(DrivePath path) throws InterruptedException {
        ServerResponse answer = requests.change("DELETE", path, path.isFolder() ? "?recursive" : "", Map.of(),
                () -> removed(path, Outcome.UNKNOWN));
        requireSuccess(path, answer);
        if (answer.headers().firstValue("Apidrive-In-Trash").isPresent()) {
            throw new CommandFailure(ExitCode.FAILED, path + " is now in the trash, because a token cannot delete "
                    + "private files for good; its owner can do that in the browser");
        }
    }

    /** Returns a reader that resumes for this long after the server stops answering. */
    public RemoteFileReader reader(Duration retryTimeout) {
        return new RemoteFileReader(server(), requests::read, retryTimeout);
    }

    /** Returns the answer if it is a success. Otherwise throws a {@link CommandFailure} that names the path. */
    public static ServerResponse requireSuccess(DrivePath path, ServerResponse answer) {
        if (answer.status() == BAD_REQUEST && answer.problem().isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, Table.printable(path.toString()) + ": the web server refuses "
                    + "this path; see /docs/reference/limits.html#special-characters on the server");
        }
        if (answer.status() == PRECONDITION_FAILED) {
            throw new FileChanged(path);
        }
        if (!answer.isSuccess()) {
            throw new CommandFailure(ExitCode.FAILED, path + ": " + answer.describe()
                    + (answer.isUnauthorized() ? "; to log in, run apidrive login URL" : ""));
        }
        return answer;
    }

    private static boolean isRemoved(DrivePath path, ServerResponse answer) {
        if (answer.problem().filter(Set.of(Problem.FILE_NOT_FOUND, Problem.FOLDER_NOT_EMPTY)::contains).isPresent()) {
            return false;
        }
        requireSuccess(path, answer);
        return true;
    }

    private Outcome copied(DriveFile source, DrivePath to) throws InterruptedException {
        return find(to).filter(copy -> !copy.isFolder() && copy.storedTag().equals(source.storedTag()))
                .isPresent() ? Outcome.DONE : Outcome.REPEAT;
    }

    private Outcome removed(DrivePath path, Outcome otherwise) throws InterruptedException {
        return find(path).isEmpty() ? Outcome.DONE : otherwise;
    }

    private ServerResponse transfer(String operation, DrivePath from, DrivePath to, Change.Check check)
            throws InterruptedException {
        String query = "?overwrite&" + operation + "=" + ServerUrl.encoded(requests.stored(to).path());
        if (space(from).equals(space(to))) {
            return requests.change("POST", from, query, Map.of(), check);
        }
        if (key(from).isPresent() || key(to).isPresent()) {
            throw new CommandFailure(ExitCode.FAILED, "the server cannot copy or move files into or out of an "
                    + "encrypted space; copy them to this computer first");
        }
        String toOtherSpace = query + "&space=" + ServerUrl.encoded(space(to));
        return requests.slowChange(from, toOtherSpace, check);
    }

    private Document info(DrivePath file) throws InterruptedException {
        return requireSuccess(file, requests.get(file, "?info")).document();
    }

    Optional<Decryption> decryption(DrivePath path) {
        return key(path).map(key -> new Decryption(reader(HEADER_RETRY_TIMEOUT), key));
    }

    private static DriveFile folder(String name) {
        return new DriveFile(new Document().with("Name", name).with("Kind", "folder"));
    }

    /** Describes a file by the answer to a HEAD request. */
    public static DriveFile file(String name, ServerResponse head, DriveFile.Info info) {
        Optional<String> stored = head.headers().firstValue("Last-Modified")
                .map(date -> ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant().toString());
        return new DriveFile(new Document().with("Name", name).with("Kind", "file")
                .with("Size", head.headers().firstValueAsLong("Content-Length").orElse(0))
                .with("MediaType", head.headers().firstValue("Content-Type").orElse(null))
                .with("ContentEncoding", head.headers().firstValue("Content-Encoding").orElse(null))
                .with("ModifiedAt", head.headers().firstValue(FileMetadata.MODIFIED_AT).orElse(null))
                .with("StoredAt", stored.orElse(null))
                .with("IsExecutable", head.headers().allValues(FileMetadata.EXECUTABLE).contains("true"))
                .with("ETag", head.headers().firstValue("ETag").orElse(null)), info);
    }
}
