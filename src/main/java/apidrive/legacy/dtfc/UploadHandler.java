package apidrive.legacy.dtfc;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;

import apidrive.common.tree.Label;
import apidrive.directory.base.right.Caller;
import apidrive.drive.Drive;
import apidrive.drive.upload.Upload;
import apidrive.http.Conditions;
import apidrive.http.Drives;
import apidrive.http.LazyBody;
import apidrive.http.UploadRequest;
import apidrive.http.auth.Authenticator;
import apidrive.http.download.ObjectResponder;
import apidrive.object.write.UploadPreconditions;
import jakarta.servlet.http.HttpServletRequest;

/** Stores and deletes files. */
public final class UploadHandler {
    private final Drives drives;
    private final DtfcFiles files;
    private final CopyRules rules;
    private final Authenticator authenticator;

    public UploadHandler(Drives drives, DtfcFiles files, CopyRules rules, Authenticator authenticator) {
        this.drives = drives;
        this.files = files;
        this.rules = rules;
        this.authenticator = authenticator;
    }

    /** Stores the request's body under a file name, and returns when it is durable. */
    DtfcFile store(String fileName, HttpServletRequest request) throws IOException {
        if (request.getHeader("Content-Range") != null) {
            throw MALFORMED.because("a file cannot be stored in parts");
        }
        Label label = Label.of(FileNames.type(fileName).orElse(request.getHeader("Content-Type")), fileName);
        return write(new LazyBody(request), request.getContentLengthLong(), UploadPreconditions.NONE,
                UploadRequest.withHeaders(label, request), label.fileName().orElse(""), request);
    }

    /**
     * Stores a download from a dtfc server if it has this SHA-512. It counts against the quota of {@code request}.
     * Throws DIGEST_MISMATCH, and what {@link #store} throws.
     */
    DtfcFile storeDownload(String sha512, PeerDownload download, HttpServletRequest request) throws IOException {
        String fileName = download.fileName().orElse(sha512);
        Label label = Label.of(FileNames.type(fileName).orElse(null), fileName);
        return write(download, -1, UploadPreconditions.ofSha512(sha512), label, fileName, request);
    }

    private DtfcFile write(InputStream in, long length, UploadPreconditions condition, Label label, String fileName,
            HttpServletRequest request) throws IOException {
        String sanitized = FileNames.sanitize(fileName);
        Drive drive = drives.of(caller(request), request).withCopies(rules.of(sanitized, label.plainType()), null);
        return files.put(drive, new Upload(in, length, label, Map.of(DtfcFiles.FILE_NAME, sanitized), condition));
    }

    Optional<DtfcFile> delete(String sha512, HttpServletRequest request) {
        return files.delete(sha512, caller(request), file -> Conditions.require(request,
                Optional.of(ObjectResponder.tag(file.object())), Optional.of(file.storedAt())));
    }

    Caller caller(HttpServletRequest request) {
        return Caller.ofProtocol(DtfcFiles.SPACE, authenticator.client(request), authenticator.owner(request));
    }
}
