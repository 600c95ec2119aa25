package apidrive.api.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Page;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.log.LoggedChange;
import apidrive.directory.files.log.Slice;
import apidrive.directory.files.rewind.LogActors;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.drive.Drive;
import apidrive.drive.OpenFile;
import apidrive.drive.PastFiles;
import apidrive.http.Answer;
import apidrive.http.Conditions;
import apidrive.http.FileUrl;
import apidrive.http.auth.AuthHeaders;
import jakarta.servlet.http.HttpServletRequest;

/** Serves files and folders by their paths or ids. */
public final class FilesHandler extends FileRoutes {
    private final PartRoutes resumable;
    private final RestrictRoutes restricted;
    private final OpeningRoutes opening;

    public FilesHandler(Parts parts, PartRoutes resumable, RestrictRoutes restricted, OpeningRoutes opening) {
        super(parts);
        this.resumable = resumable;
        this.restricted = restricted;
        this.opening = opening;
    }

    @Override
    public Map<String, Set<String>> methods() {
        return Map.of(FileUrl.PATH + "/{space}/{path}", Set.of("GET", "HEAD", "PUT", "POST", "PATCH", "DELETE"));
    }

    /** Handles a request. A client that sends no secret is given one, so that it can change its public files later. */
    @Override
    public Answer answer(HttpServletRequest http) throws IOException {
        FileRequest sent = new FileRequest(http, FileUrl.path(http, FileUrl.PATH));
        if (sent.path().isPublic()) {
            parts.authenticator().requireSignInUnlessPublic(http);
        }
        return parts.authenticator().run(http, http.getQueryString() == null, client -> answer(sent, client));
    }

    private Answer answer(FileRequest sent, Optional<Identity> client) throws IOException {
        HttpServletRequest http = sent.http();
        boolean isPublic = sent.path().isPublic();
        String secret = AuthHeaders.secret(http).orElseGet(Secret::random);
        Drive drive = parts.drives().of(parts.authenticator().caller(http, client, Optional.of(secret)), http);
        String shownSecret = drive.caller().account().isEmpty() ? secret : null;
        try {
            FileRequest request = sent.has("at") ? sent.withPresentName() : resolveId(sent.withPresentName(), drive);
            Answer answer = switch (http.getMethod()) {
                case "PUT" -> put(request, drive, isPublic ? shownSecret : null);
                case "POST" -> request.has("batch") ? UploadBatch.answer(request, this::answer)
                        : change(request, drive, shownSecret);
                case "PATCH" -> resumable.append(request, drive);
                case "DELETE" -> request.has("upload") ? resumable.abort(request, drive) : delete(request, drive);
                default -> request.has("upload") ? resumable.describe(request, drive) : get(request, drive);
            };
            return isPublic ? answer : asPrivate(answer);
        } catch (ProblemException e) {
            boolean mayLackSignIn = client.isEmpty() || !AuthHeaders.isSafe(http);  // an upload can outlast its token
            if (!isPublic && mayLackSignIn && (e.problem() == FILE_NOT_FOUND || e.problem() == FORBIDDEN)) {
                parts.authenticator().require(http);  // many clients send their password only after a 401
            }
            throw drive.caller().limit().explain(e);
        }
    }

    private Answer get(FileRequest request, Drive drive) {
        FilePath path = request.path();
        if (request.has("at")) {
            return getEarlier(request, drive.past());
        }
        if (request.has("rewind")) {
            return RewindRoutes.get(request, drive.past());
        }
        if (request.has("chart")) {
            return RewindRoutes.chart(request, drive.past());
        }
        if (request.has("trash")) {
            return request.answer(FileDocuments.page(drive.trash(path.space(), request.number("after"),
                    request.limit()), FileDocuments::item, Trash.Item::number));
        }
        if (request.isSet("activity")) {
            return request.answer(activity(request, drive));
        }
        if (path.isFolder() && request.isSet("info")) {
            Listing.Folder folder = parts.listing().folder(path, drive.caller());
            return request.answer(FileDocuments.entry(folder.entry()).with("Rights", folder.rights().texts()));
        }
        if (path.isFolder()) {
            return request.has("zip") ? parts.zips().download(request, drive, () -> { }) : list(request, drive);
        }
        if (request.has("versions")) {
            return request.answer(versions(request, drive));
        }
        if (request.isSet("info")) {
            FileVersion version = parts.listing().open(path, drive.caller(), request.version());
            Document info = withPartSizes(FileDocuments.info(path, version), version);
            if (drive.caller().isAdministrator()) {
                info.with("Root", version.object().id());  // also of private bytes, which the block list needs
            }
            FileDocuments.withLock(info, path, parts.listing().locks(List.of(path), drive.caller()), drive.caller());
            Optional<Listing.Authored> written = parts.listing().author(path, drive.caller(), version);
            return request.answer(info.with("Id", Long.toString(parts.listing().id(path, drive.caller())))
                    .with("ModifiedBy", written.flatMap(Listing.Authored::author).orElse(null))
                    .with("SentBy", written.flatMap(Listing.Authored::sender).orElse(null))
                    .with("Rights", parts.listing().rights(path, drive.caller()).texts()));
        }
        OpenFile file = drive.open(path, request.version());
        return wantsPreview(request) ? preview(request, file) : bytes(request, file);
    }

    /** Answers with a folder or file as it was at the time {@code at}. */
    private Answer getEarlier(FileRequest sent, PastFiles past) {
        Stream.of("zip", "version", "versions", "trash", "activity", "rewind", "chart").filter(sent::has).findAny()
                .ifPresent(other -> {
                    throw MALFORMED.because("the parameters at and " + other + " cannot be combined");
                });
        Instant moment = sent.time("at");
        FilePath path = sent.has("id") ? past.path(sent.path(), sent.number("id"), moment) : sent.path();
        FileRequest request = new FileRequest(sent.http(), path);
        if (path.isFolder()) {
            return request.answer(
                    FileDocuments.page(past.list(path, moment, request.listing()), FileDocuments::entry, Entry::path));
        }
        OpenFile file = past.open(path, moment);
        if (request.isSet("info")) {
            return request.answer(withPartSizes(FileDocuments.info(path, file.version()), file.version()));
        }
        return wantsPreview(request) ? preview(request, file) : bytes(request, file);
    }

    private static Document activity(FileRequest request, Drive drive) {
        long before = request.has("after") ? request.number("after") : Long.MAX_VALUE;
        Slice<LoggedChange> found = drive.activity(request.path(), before, request.limit());
        LogActors actors = drive.past().actorsOf(request.path().space(), found.items());
        return FileDocuments.slice(found, row -> FileDocuments.activity(row, actors));
    }

    private Document versions(FileRequest request, Drive drive) {
        FilePath path = request.path();
        Page<Listing.Authored> page =
                parts.listing().versions(path, drive.caller(), request.afterVersion(), request.limit());
        return FileDocuments.page(page, one -> FileDocuments.file(path.name(), one.version())
                .with("ModifiedBy", one.author().orElse(null)).with("SentBy", one.sender().orElse(null)),
                one -> one.version().number());
    }

    /** Writes a file, or creates a folder. The answer for a new one contains {@code secret}, which may be null. */
    private Answer put(FileRequest request, Drive drive, String secret) throws IOException {
        FilePath path = request.path();
        if (path.isFolder()) {
            request.allowOnly();
            boolean isNew = drive.createFolder(path);
            if (!isNew) {
                Conditions.require(request.http(), Optional.of(Conditions.FOLDER_TAG), Optional.empty());
            }
            return request.answer(isNew ? 201 : 200,
                    new Document().with("Path", path.toString()).with("Secret", isNew ? secret : null));
        }
        if (request.isSet("check")) {
            return check(request, drive);
        }
        WrittenVersion written =
                request.has("upload") ? resumable.complete(request, drive, upload(request)) : write(request, drive);
        return request.answer(written.isNew() ? 201 : 200, FileDocuments.file(path.name(), written.version())
                .with("Path", path.toString()).with("Secret", written.isNew() ? secret : null))
                .with("ETag", FileDocuments.tag(written.version())).with("Location", FileUrl.of(request.http(), path));
    }

    /** Moves, copies, trashes, restores, rewinds, restricts, locks or opens, sets a date, or zips. */
    private Answer change(FileRequest request, Drive drive, String secret) throws IOException {
        FilePath path = request.path();
        Precondition condition = request.condition();
        boolean isOverwrite = request.isSet("overwrite");
        if (request.has("zip")) {
            request.allowOnly("zip");
            return parts.zips().select(request, drive);
        }
        if (request.has("move")) {
            request.allowOnly("move", "space", "overwrite", "copies", "ack");
            return moved(request, withCopies(drive, request).move(path, request.path("move"), condition, isOverwrite),
                    secret);
        }
        if (request.has("copy")) {
            request.allowOnly("copy", "version", "space", "overwrite", "copies", "ack");
            return moved(request, withCopies(drive, request).copy(path, request.version(), request.path("copy"),
                    condition, isOverwrite), secret);
        }
        if (request.isSet("trash")) {
            request.allowOnly("trash");
            drive.moveToTrash(path, condition);
            return Answer.of(204);
        }
        if (request.has("restore")) {
            return request.has("group") ? restoreGroup(request, drive)
                    : moved(request, restore(request, drive), secret);
        }
        if (request.isSet("touch")) {
            request.allowOnly("touch");
            return touch(request, drive);
        }
        if (request.has("rewind")) {
            return RewindRoutes.start(request, drive.past());
        }
        if (request.isSet("restrict")) {
            return restricted.restrict(request, drive);
        }
        if (request.isSet("unrestrict")) {
            return restricted.unrestrict(request, drive);
        }
        if (request.isSet("lock")) {
            return opening.lock(request, drive);
        }
        if (request.isSet("unlock")) {
            return opening.unlock(request, drive);
        }
        if (request.isSet("address")) {
            return opening.address(request, drive);
        }
        throw MALFORMED.because("the query needs one of the parameters move, copy, trash, restore, rewind, touch, "
                + "restrict, unrestrict, lock, unlock, address, batch and zip");
    }

    private static FilePath restore(FileRequest request, Drive drive) {
        request.allowOnly("restore", "to");
        long item = request.number("restore");
        return request.has("to") ? drive.restoreTo(item, request.path("to"))
                : drive.restore(request.path().space(), item);
    }

    private static Answer restoreGroup(FileRequest request, Drive drive) {
        request.allowOnly("restore", "group");
        if (!request.text("restore").isEmpty() || !request.path().isFolder()) {
            throw MALFORMED.because("with group, restore has no value, and the path is that of a folder");
        }
        Trash.Restored result = drive.restoreGroup(request.path(), request.uuid("group"));
        return request.answer(new Document().with("Restored", result.restored()).with("Taken", result.taken())
                .with("IsComplete", result.isComplete()));
    }

    private static Answer touch(FileRequest request, Drive drive) {
        FileStat stat = StatHeaders.read(request.http());
        if (stat.equals(FileStat.NONE)) {
            throw MALFORMED.because("send the header " + StatHeaders.MODIFIED_AT + " or " + StatHeaders.EXECUTABLE);
        }
        drive.touch(request.path(), stat, request.condition());
        return Answer.of(204);
    }

    private Answer delete(FileRequest request, Drive drive) {
        if (request.has("trash")) {
            request.allowOnly("trash");
            drive.deleteFromTrash(request.path().space(), request.number("trash"));
        } else if (request.has("version")) {
            request.allowOnly("version");
            drive.deleteVersion(request.path(), request.version().orElseThrow(), request.condition());
        } else {
            request.allowOnly("recursive");
            if (!drive.delete(request.path(), request.condition(), request.isSet("recursive"))) {
                return Answer.of(204).with("Apidrive-In-Trash", "true");
            }
        }
        return Answer.of(204);
    }

    /** A copy, or a file from another space, is new, so its answer has the secret that a new public file gets. */
    private static Answer moved(FileRequest request, FilePath path, String secret) {
        Document document = new Document().with("Path", path.toString());
        boolean isNew = request.has("copy") || !path.space().equals(request.path().space());
        return request.answer(isNew && secret != null && path.isPublic() ? document.with("Secret", secret) : document)
                .with("Location", FileUrl.of(request.http(), path));
    }
}
