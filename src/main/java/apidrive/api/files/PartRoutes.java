package apidrive.api.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.tree.Label;
import apidrive.common.wire.BulkFilter;
import apidrive.common.wire.Document;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.sync.SyncUploads;
import apidrive.drive.Drive;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.PartJoiner;
import apidrive.drive.upload.Upload;
import apidrive.http.Answer;
import apidrive.http.Fields;
import apidrive.http.LazyBody;
import apidrive.http.UploadRequest;

/**
 * Resumable uploads to the URL of a private file, with a name that the client chooses in the parameter {@code upload}.
 * HEAD, PATCH and DELETE work as in tus. But each PATCH stores a part, so its bytes can go to the object store.
 */
public record PartRoutes(SyncUploads uploads) {
    private static final String OFFSET = "Upload-Offset";

    /** Answers with what has arrived. An upload that has not begun has no bytes. */
    Answer describe(FileRequest request, Drive drive) {
        List<Multipart.Part> parts = uploads.find(name(request), drive.caller())
                .map(upload -> uploads.withParts(upload).parts()).orElse(List.of());
        return request.answer(new Document().with("PartSizes", parts.stream().map(Multipart.Part::size).toList())
                        .with("ETag", '"' + PartJoiner.digests(parts).composite().orElseThrow() + '"'))
                .with(OFFSET, Long.toString(parts.stream().mapToLong(Multipart.Part::size).sum()));
    }

    /** Adds the body as a part; the first one begins the upload. Throws OFFSET_MISMATCH and DIGEST_MISMATCH. */
    Answer append(FileRequest request, Drive drive) throws IOException {
        request.allowOnly("upload");
        UploadRequest.requireUnencoded(request.http());
        if (request.http().getHeader("Upload-Checksum") != null) {
            throw MALFORMED.because("send the checksum of a part as Content-Digest");
        }
        Upload bytes = new Upload(untilBroken(new LazyBody(request.http())), -1, Label.NONE, Map.of(),
                FileRoutes.upload(request).condition(), FileStat.NONE);
        long offset = Fields.count(OFFSET, String.valueOf(request.http().getHeader(OFFSET)));
        uploads.start(name(request), List.of(request.path()), 0, drive.caller());
        Multipart upload = uploads.get(name(request), drive.caller());
        Destination end = new Destination(request.path().space(), uploads.roomAt(upload, offset, drive.caller()),
                () -> uploads.roomAt(upload, offset, drive.caller()));
        Multipart.Part part =
                drive.parts().store(end, bytes).commit(draft -> uploads.append(upload, offset, draft, drive.caller()));
        return Answer.of(204).with(OFFSET, Long.toString(offset + part.size()));
    }

    /** Writes the file from the parts, which must have {@code size} bytes. The bytes of {@code file} are not read. */
    WrittenVersion complete(FileRequest request, Drive drive, Upload file) throws IOException {
        request.allowOnly("upload", "size");
        Multiparts.WithParts sent = uploads.withParts(uploads.get(name(request), drive.caller()));
        if (sent.parts().isEmpty() || sent.size() != request.number("size")) {
            throw MALFORMED.because("size must be the number of bytes that have arrived: " + sent.size());
        }
        if (file.condition().expected().isPresent()) {
            throw MALFORMED.because("a file in parts has no SHA-256; compare the ETag of the upload instead");
        }
        drive.requireWritable(request.path(), sent.size(), request.condition());
        return drive.parts().join(sent, file.label(), Optional.empty()).commit(list -> uploads.complete(sent,
                request.path(), new VersionDraft(list.content(), list.object(), list.encrypted(), file.metadata(),
                        file.stat()), request.condition(), drive.caller()));
    }

    Answer abort(FileRequest request, Drive drive) {
        request.allowOnly("upload");
        uploads.abort(uploads.get(name(request), drive.caller()), drive.caller());
        return Answer.of(204);
    }

    /** An upload belongs to one space. The names that sync apps choose have no slash. */
    private static String name(FileRequest request) {
        if (request.text("upload").isEmpty() || request.path().isFolder()) {
            throw MALFORMED.because("this needs the path of a file, and a name in the parameter upload");
        }
        return request.path().space() + "/" + request.text("upload");
    }

    /** Ends where the connection breaks, so that the client need not send those bytes again. */
    private static InputStream untilBroken(InputStream body) {
        return new BulkFilter(body) {
            private boolean isBroken;

            @Override
            protected int readSome(byte[] into, int offset, int length) {
                try {
                    return isBroken ? -1 : body.read(into, offset, length);
                } catch (IOException _) {
                    isBroken = true;
                    return -1;
                }
            }
        };
    }
}
