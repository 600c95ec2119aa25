package apidrive.api.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.directory.FilePath;
import apidrive.directory.FileVersion;
import apidrive.directory.Precondition;
import apidrive.directory.Trash;
import apidrive.directory.WrittenVersion;
import apidrive.directory.right.Caller;
import apidrive.directory.secret.Secret;
import apidrive.drive.Files;
import apidrive.drive.SpaceTransfer;
import apidrive.http.Answer;
import apidrive.http.Conditions;
import apidrive.http.FileUrl;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.limit.UploadRateLimit;
import jakarta.servlet.http.HttpServletRequest;

/** Serves files and folders by their paths. */
public final class FilesHandler extends FileRoutes {
    public FilesHandler(Parts parts, UploadRateLimit rateLimit) {
        super(parts, rateLimit);
    }

    @Override
    public Map<String, Set<String>> methods() {
        return Map.of(FileUrl.PATH + "/{space}/{path}", METHODS);
    }

    /** Handles a request. A client that sends no secret is given one, so that it can change its public files later. */
    @Override
    public Answer answer(HttpServletRequest http) throws IOException {
        FileRequest request = new FileRequest(http, FileUrl.path(http, FileUrl.PATH));
        boolean isPublic = request.path().isPublic();
        if (isPublic) {
            parts.authenticator().requireSignInUnlessPublic(http);
        }
        String secret = AuthHeaders.secret(http).orElseGet(Secret::random);
        Caller caller = parts.authenticator().caller(http, Optional.of(secret));
        String shownSecret = caller.account().isEmpty() ? secret : null;
        try {
            Answer answer = switch (http.getMethod()) {
                case "PUT" -> put(request, caller, isPublic ? shownSecret : null);
                case "POST" -> request.has("zip") ? parts.zips().select(request, caller)
                        : change(request, caller, shownSecret);
                case "DELETE" -> delete(request, caller);
                default -> get(request, caller);
            };
            return isPublic ? answer : asPrivate(answer);
        } catch (ProblemException e) {
            if (!isPublic && (e.problem() == FILE_NOT_FOUND || e.problem() == FORBIDDEN)) {
                parts.authenticator().require(http);  // many clients send their password only after a 401
            }
            throw e;
        }
    }

    private Answer get(FileRequest request, Caller caller) {
        FilePath path = request.path();
        if (request.has("trash")) {
            List<Trash.Item> items = parts.trash().items(path.space(), caller, request.number("after"),
                    request.limit());
            String next = items.size() < request.limit() ? null : Long.toString(items.get(items.size() - 1).number());
            return request.answer(new Document().with("Entries", items.stream().map(FileDocuments::item).toList())
                    .with("Next", next));
        }
        if (path.isFolder()) {
            return request.has("zip") ? parts.zips().download(request, caller) : list(request, caller);
        }
        if (request.has("versions")) {
            Map<Integer, String> authors = parts.listing().authors(path, caller);
            return request.answer(new Document().with("Entries", parts.listing().versions(path, caller).stream()
                    .map(version -> FileDocuments.file(path.name(), version)
                            .with("ModifiedBy", authors.get(version.number()))).toList()));
        }
        if (request.isSet("info")) {
            FileVersion version = parts.listing().open(path, caller, request.version());
            return request.answer(FileDocuments.info(path, version)
                    .with("ModifiedBy", parts.listing().authors(path, caller).get(version.number()))
                    .with("Rights", parts.listing().rights(path, caller).texts()));
        }
        Files.Open file = parts.files().open(path, caller, request.version());
        return request.has("thumbnail") ? thumbnail(request, file) : bytes(request, file);
    }

    /** Writes a file, or creates a folder. The answer for a new one contains {@code secret}, which may be null. */
    private Answer put(FileRequest request, Caller caller, String secret) throws IOException {
        FilePath path = request.path();
        if (path.isFolder()) {
            boolean isNew = parts.directory().createFolder(path, caller);
            if (!isNew) {
                Conditions.require(request.http(), Optional.of(Conditions.FOLDER_TAG), Optional.empty());
            }
            return request.answer(isNew ? 201 : 200,
                    new Document().with("Path", path.toString()).with("Secret", isNew ? secret : null));
        }
        if (request.isSet("check")) {
            return check(request, caller);
        }
        WrittenVersion written = write(request, caller);
        return request.answer(written.isNew() ? 201 : 200, FileDocuments.file(path.name(), written.version())
                .with("Path", path.toString()).with("Secret", written.isNew() ? secret : null))
                .with("ETag", FileDocuments.tag(written.version())).with("Location", FileUrl.of(request.http(), path));
    }

    /** Moves or copies a file or folder, moves it to the trash, or restores it. */
    private Answer change(FileRequest request, Caller caller, String secret) throws IOException {
        FilePath path = request.path();
        Precondition condition = request.condition();
        boolean isOverwrite = request.isSet("overwrite");
        if (request.has("move")) {
            FilePath to = request.path("move");
            return to.space().equals(path.space())
                    ? moved(request, parts.directory().move(path, to, caller, condition, isOverwrite), null)
                    : moved(request, transfer(request, caller).move(path, to, condition, parts.trash()), secret);
        }
        if (request.has("copy")) {
            FilePath to = request.path("copy");
            return moved(request, to.space().equals(path.space())
                    ? parts.directory().copy(path, request.version(), to, caller, condition, isOverwrite)
                    : transfer(request, caller).copy(path, request.version(), to, condition), secret);
        }
        if (request.has("trash")) {
            parts.trash().add(path, caller, condition);
            return Answer.of(204);
        }
        if (request.has("restore")) {
            return moved(request, parts.trash().restore(path.space(), request.number("restore"), caller), null);
        }
        throw MALFORMED.because("the query needs one of the parameters move, copy, trash, restore and zip");
    }

    private SpaceTransfer transfer(FileRequest request, Caller caller) {
        return new SpaceTransfer(parts.files(), parts.directory(), parts.listing(), caller, request.isSet("overwrite"),
                writeConcern(request), () -> rateLimit.admit(request.http()));
    }

    private Answer delete(FileRequest request, Caller caller) {
        if (request.has("trash")) {
            parts.trash().delete(request.path().space(), request.number("trash"), caller);
        } else {
            parts.directory().delete(request.path(), caller, request.condition(), request.isSet("recursive"));
        }
        return Answer.of(204);
    }

    private static Answer moved(FileRequest request, FilePath path, String secret) {
        Document document = new Document().with("Path", path.toString());
        return request.answer(secret != null && path.isPublic() ? document.with("Secret", secret) : document)
                .with("Location", FileUrl.of(request.http(), path));
    }
}
