package apidrive.legacy.sos;

import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.drive.Drive;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.Upload;
import apidrive.http.Answer;
import apidrive.http.Drives;
import apidrive.http.LazyBody;
import apidrive.http.UploadRequest;
import apidrive.http.auth.Authenticator;
import apidrive.http.download.ObjectResponder;
import apidrive.object.read.OpenObject;
import apidrive.object.write.UploadPreconditions;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The blobs of SOS clients: files in the space {@code sos}, whose names are the ids. A SHA-1 is also the id of any
 * other public object with these bytes. Thread-safe.
 */
public final class Blobs {
    private static final String SPACE = "sos";
    private static final FilePath ALL = FilePath.parse(SPACE, "");
    private static final Pattern ID = Pattern.compile("[a-z0-9]+");
    private static final Pattern SHA1 = Pattern.compile("[0-9a-f]{40}");

    /** A blob that was stored. */
    record Stored(String id, long size) {
    }

    private final Drives drives;
    private final ObjectResponder responder;
    private final Authenticator authenticator;
    private final boolean isStrict;

    /** If {@code isStrict}, an id that looks like a SHA-1 must be the SHA-1 of the bytes. */
    public Blobs(Drives drives, ObjectResponder responder, Authenticator authenticator, boolean isStrict) {
        this.drives = drives;
        this.responder = responder;
        this.authenticator = authenticator;
        this.isStrict = isStrict;
    }

    static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    /**
     * Stores the body of a request under an id; if that is empty, under its SHA-1. Throws IOException if the body is
     * truncated, DIGEST_MISMATCH, and what storing an object throws.
     */
    Stored put(Optional<String> id, HttpServletRequest request) throws IOException {
        Map<String, String> metadata = Metadata.of(request);
        UploadPreconditions condition = id.filter(this::mustMatchSha1).map(UploadPreconditions::ofSha1)
                .orElse(UploadPreconditions.NONE);
        Upload upload = new Upload(new LazyBody(request), request.getContentLengthLong(),
                UploadRequest.withHeaders(Metadata.label(metadata), request), metadata, condition);
        Drive drive = drive(request);
        WrittenVersion written = drive.store(Destination.inPublic(SPACE), upload).commit(draft -> {
            FilePath path = path(id.or(draft.object().digests()::sha1).orElseThrow());
            return metadata.isEmpty() ? commitKeepingMetadata(path, request, draft, draft)
                    : drive.commit(path, draft, ObjectResponder.precondition(request));
        });
        StoredObject object = written.version().object();
        return new Stored(id.or(object.digests()::sha1).orElseThrow(), object.size());
    }

    /**
     * Returns the answer to a GET or HEAD; empty if there is no such blob. Throws what {@link ObjectResponder#of}
     * throws.
     */
    Optional<Answer> get(String id, HttpServletRequest request) {
        Drive drive = drive(request);
        Optional<FileVersion> found = drive.find(path(id))
                .filter(file -> !mustMatchSha1(id) || file.object().digests().sha1().equals(Optional.of(id)));
        if (found.isPresent()) {
            FileVersion file = found.get();
            return Optional.of(responder.of(drive.open(file),
                    Label.of(file.object().label().mediaType(), null), file.storedAt(),
                    Metadata.fields(file.metadata()), request));
        }
        Optional<OpenObject> other = isSha1(id) ? drive.openByHash(id) : Optional.empty();
        return other.map(object -> responder.of(object, object.object().label(), Instant.EPOCH, Map.of(), request));
    }

    /** Deletes a blob; returns false if there is none. Other files with the same bytes stay. */
    public boolean delete(String id, Caller administrator) {
        return drives.withoutUploads(administrator).deleteIfPresent(path(id), Precondition.NONE);
    }

    /** Returns all ids in order. Reads the first page now, so that a failure still gets an error status. */
    Stream<String> list(HttpServletRequest request) {
        Drive drive = drive(request);
        drive.admission().beginTransfer();
        return drive.listAll(ALL, "", false).map(Entry::name);
    }

    /**
     * Writes a version, and keeps the blob's metadata and encoding if its bytes are the same. If the result would
     * differ from {@code expected}, for example after a concurrent upload, rereads the blob and tries again.
     */
    private WrittenVersion commitKeepingMetadata(FilePath path, HttpServletRequest request, VersionDraft sent,
            VersionDraft expected) {
        Precondition ofClient = ObjectResponder.precondition(request);
        try {
            return drive(request).commit(path, expected, current -> {
                ofClient.require(current);
                if (!withMetadataOf(current, sent).equals(expected)) {
                    throw PRECONDITION_FAILED.because("the blob has other metadata");
                }
            });
        } catch (ProblemException e) {
            if (e.problem() != PRECONDITION_FAILED) {
                throw e;
            }
            Optional<FileVersion> current = drive(request).find(path);
            ofClient.require(current);
            return commitKeepingMetadata(path, request, sent, withMetadataOf(current, sent));
        }
    }

    private static VersionDraft withMetadataOf(Optional<FileVersion> current, VersionDraft sent) {
        StoredObject bytes = sent.object();
        return current.filter(file -> file.object().digests().equals(bytes.digests())).map(file -> {
            Label label = file.object().label();
            StoredObject labelled = new StoredObject(bytes.root(), bytes.size(), bytes.digests(),
                    new Label(label.mediaType(), Optional.empty(), label.headers()));
            return new VersionDraft(sent.content(), labelled, sent.encrypted(), file.metadata());
        }).orElse(sent);
    }

    private Drive drive(HttpServletRequest request) {
        return drives.of(Caller.ofProtocol(SPACE, authenticator.client(request), authenticator.owner(request)),
                request);
    }

    private static FilePath path(String id) {
        return FilePath.parse(SPACE, id);
    }

    private boolean mustMatchSha1(String id) {
        return isStrict && isSha1(id);
    }

    private static boolean isSha1(String id) {
        return SHA1.matcher(id).matches();
    }
}
