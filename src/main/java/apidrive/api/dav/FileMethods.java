package apidrive.api.dav;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;
import static apidrive.common.problem.Problem.UNSUPPORTED_MEDIA_TYPE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.MediaTypes;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.directory.protocols.dav.DavCopyOrMove;
import apidrive.directory.protocols.dav.Resource;
import apidrive.drive.upload.StoredUpload;
import apidrive.drive.upload.Upload;
import apidrive.http.Answer;
import apidrive.http.UploadRequest;
import apidrive.http.download.ObjectResponder;
import apidrive.object.write.UploadPreconditions;

/** GET, HEAD, PUT, MKCOL, DELETE, COPY and MOVE. Thread-safe. */
record FileMethods(Directory directory, ObjectResponder responder) {
    private static final String FOLDER_TEXT =
            "This is a WebDAV folder. Open its address in a file manager, and sign in with an app password.\n";

    Answer get(DavRequest request, Consumer<FileVersion> listener) {
        FilePath path = request.path();
        Optional<FileVersion> found = path.isFolder() ? Optional.empty() : request.drive().find(path);
        if (found.isEmpty() && request.resource().path().isFolder()) {
            return Answer.of(200).body("text/plain" + Answer.CHARSET, FOLDER_TEXT.getBytes(UTF_8));
        }
        FileVersion file = found.orElseThrow(() -> FILE_NOT_FOUND.because("there is no file '" + path + "'"));
        listener.accept(file);
        return responder.of(request.drive().open(path, file), EntityTags.of(file), file.label(),
                file.storedAt(), Map.of(), request.http());
    }

    Answer put(DavRequest request, Precondition further, Consumer<FileVersion> listener) throws IOException {
        FilePath path = request.path();
        requireFile(request);
        UploadRequest sent = UploadRequest.of(request.http(), "");  // the path gives the name
        PutBody body = PutBody.of(request.http());
        Upload upload = new Upload(body, body.length(), label(sent.label(), path), Map.of(),
                UploadPreconditions.ofSha256(sent.condition().expected()), StatProperties.read(request.http()));
        WrittenVersion written = request.drive().write(path, upload, current -> {
            request.condition(path).require(current);
            further.require(current);
        });
        listener.accept(written.version());
        return written(written, upload.stat());
    }

    /** Checks that the request's path is a file, or a free name in a folder that exists. */
    static void requireFile(DavRequest request) {
        if (request.tree().isPlaceForFile(request.path())) {
            return;  // nearly always; the checks below take three lookups for a new file
        }
        Optional<Resource> existing = request.tree().findVisible(request.path());
        if (existing.isEmpty()) {
            request.tree().requireParent(request.path());
        }
        if (existing.map(Resource::path).orElse(request.path()).isFolder()) {
            throw request.notAllowed("PUT cannot write a folder");
        }
    }

    /** The answer to a PUT. The sync apps read the tag from a header that no proxy changes. */
    static Answer written(WrittenVersion written, FileStat sent) {
        String tag = EntityTags.of(written.version());
        Answer answer = Answer.of(written.isNew() ? 201 : 204).with("ETag", tag).with("OC-ETag", tag)
                .with("OC-FileId", written.file().entry().orElseThrow());
        sent.modifiedAt().ifPresent(_ -> answer.with(StatProperties.MTIME, "accepted"));
        sent.createdAt().ifPresent(_ -> answer.with(StatProperties.CTIME, "accepted"));
        return answer;
    }

    /** Stores an empty content for the request's path. */
    StoredUpload storeEmpty(DavRequest request) throws IOException {
        return request.drive().store(request.drive().check(request.path(), 0, Precondition.NONE),
                new Upload(InputStream.nullInputStream(), 0, label(Label.NONE, request.path()), Map.of()));
    }

    Answer createFolder(DavRequest request) throws IOException {
        if (request.http().getInputStream().read() >= 0) {
            throw UNSUPPORTED_MEDIA_TYPE.because("MKCOL takes no body");
        }
        if (request.tree().find(request.path().withoutSlash()).isEmpty()) {
            request.tree().requireParent(request.path());
            if (request.drive().createFolder(request.path().asFolder())) {
                return Answer.of(201);
            }
        }
        throw request.notAllowed("a file or folder of this name exists");
    }

    Answer delete(DavRequest request) {
        FilePath path = source(request, true);
        request.drive().moveToTrash(path, request.condition(path));
        return Answer.of(204);
    }

    /** Answers COPY or MOVE. */
    Answer transfer(DavRequest request, boolean isMove) throws IOException {
        FilePath from = source(request, isMove);
        if (!from.space().equals(request.destination().space())) {
            return transfer(request, from, isMove);  // takes many commits, and so cannot begin again
        }
        return Races.retry(request, () -> transfer(request, from, isMove));
    }

    private Answer transfer(DavRequest request, FilePath from, boolean isMove) throws IOException {
        FilePath named = request.destination();
        request.tree().requireParent(named);
        FilePath to = from.isFolder() ? named.asFolder() : named.withoutSlash();
        if (to.name().isEmpty()) {
            throw MALFORMED.because("Destination ends in an empty name");
        }
        Optional<FilePath> replaced = request.tree().findVisible(to)
                .or(() -> request.tree().findVisible(to.withoutSlash())).map(Resource::path);
        boolean isOverwrite = request.isOverwrite();
        if (replaced.isPresent() && !isOverwrite) {
            throw PRECONDITION_FAILED.because("the destination exists, and Overwrite is not T");
        }
        DavCopyOrMove transfer = new DavCopyOrMove(directory, request.caller(), from, to, replaced,
                request.condition(from), request.ifCondition(replaced.orElse(to)));
        try {
            if (from.isFolder() && !request.isRecursive()) {
                transfer.copyFolderOnly();
            } else {
                request.drive().replace(transfer, isMove);
            }
        } catch (ProblemException e) {
            // Another client has created the destination meanwhile.
            throw e.problem() == FILE_EXISTS && !isOverwrite ? PRECONDITION_FAILED.because(e.detail(), e) : e;
        }
        Answer answer = Answer.of(replaced.isPresent() ? 204 : 201);
        request.tree().findVisible(to).ifPresent(arrived -> answer.with("OC-FileId", arrived.id()));
        return answer;
    }

    /** Returns the exact path of what is to be copied or removed. */
    private static FilePath source(DavRequest request, boolean isRemoved) {
        FilePath path = request.resource().path();
        if (path.isTop()) {
            throw FORBIDDEN.because("a space cannot be copied, moved or deleted");
        }
        if (isRemoved && path.isFolder() && !request.isRecursive()) {
            throw MALFORMED.because("a folder is moved or deleted with everything in it, so Depth must be infinity");
        }
        return path;
    }

    /** Most file managers send no media type, so the name gives the one that S3 returns. */
    static Label label(Label sent, FilePath path) {
        return new Label(MediaTypes.declaredOrOfName(sent.mediaType(), path.name()), Optional.of(path.name()),
                sent.headers());
    }
}
