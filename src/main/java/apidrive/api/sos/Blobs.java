package apidrive.api.sos;

import static apidrive.problem.Problem.FILE_NOT_FOUND;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.access.ClientAddresses;
import apidrive.api.http.Answer;
import apidrive.api.http.ClientAddressResolver;
import apidrive.api.http.StoreRateLimit;
import apidrive.api.object.ObjectResponder;
import apidrive.directory.Directory;
import apidrive.directory.FilePath;
import apidrive.directory.FileVersion;
import apidrive.directory.Listing;
import apidrive.directory.Precondition;
import apidrive.directory.WrittenVersion;
import apidrive.directory.right.Caller;
import apidrive.drive.Files;
import apidrive.manifest.Label;
import apidrive.manifest.StoredObject;
import apidrive.object.TransferLimit;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.object.write.ObjectWriter;
import apidrive.object.write.StorePreconditions;
import apidrive.problem.ProblemException;
import apidrive.replication.ReplicatedChunks;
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

    /** The objects that blobs are written and read with. */
    public record Parts(Files files, Directory directory, Listing listing, ObjectWriter writer, ObjectReader reader,
            ObjectResponder handout, ReplicatedChunks chunks, ClientAddresses addresses) {
    }

    /** A blob that was stored. */
    record Stored(String id, long size) {
    }

    private final Parts parts;
    private final TransferLimit places;
    private final StoreRateLimit admission;
    private final boolean isStrict;

    /**
     * {@code places} limits how many downloads run at the same time. If {@code isStrict}, an id that looks like a SHA-1
     * must be the SHA-1 of the bytes.
     */
    public Blobs(Parts parts, TransferLimit places, StoreRateLimit admission, boolean isStrict) {
        this.parts = parts;
        this.places = places;
        this.admission = admission;
        this.isStrict = isStrict;
    }

    static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    /**
     * Stores the body of a request under an id; if that is empty, under its SHA-1. Throws IOException if the body
     * breaks off, DIGEST_MISMATCH, and what storing an object throws.
     */
    Stored put(Optional<String> id, HttpServletRequest request) throws IOException {
        Map<String, String> metadata = Metadata.of(request);
        StorePreconditions condition = isStrict ? id.filter(Blobs::isSha1).map(StorePreconditions::ofSha1).orElse(StorePreconditions.NONE) : StorePreconditions.NONE;
        parts.writer().requireAllowed(request.getContentLengthLong(), condition);
        admission.foresee(request, ObjectWriter.chunks(Math.max(0, request.getContentLengthLong())));
        WrittenVersion written = parts.files()
                .put(object -> path(id.orElse(object.digests().sha1())), caller(request), Precondition.NONE,
                new Files.Upload(request.getInputStream(), request.getContentLengthLong(), Metadata.label(metadata),
                        metadata, condition,
                        parts.chunks().writeConcern(null, null), () -> admission.admit(request)));
        StoredObject object = written.version().object();
        return new Stored(id.orElse(object.digests().sha1()), object.size());
    }

    /** Returns the answer to a GET or HEAD; empty if there is no such blob. Throws what {@link ObjectResponder#of} throws. */
    Optional<Answer> get(String id, HttpServletRequest request) {
        Optional<FileVersion> found = parts.files().find(path(id), caller(request))
                .filter(file -> !isStrict || !isSha1(id) || file.object().digests().sha1().equals(id));
        if (found.isPresent()) {
            FileVersion file = found.get();
            return Optional.of(parts.handout().of(parts.reader().open(file.object()),
                    Label.of(file.object().label().mediaType(), null), file.modifiedAt(),
                    Metadata.fields(file.metadata()), request));
        }
        Optional<OpenObject> other = isSha1(id) ? parts.reader().openByHash(id) : Optional.empty();
        return other.map(object ->
                parts.handout().of(object, object.object().label(), Instant.EPOCH, Map.of(), request));
    }

    /** Deletes a blob; returns false if there is none. Other files with the same bytes stay. */
    public boolean delete(String id, Caller administrator) {
        try {
            parts.directory().delete(path(id), administrator, Precondition.NONE, false);
            return true;
        } catch (ProblemException e) {
            if (e.problem() == FILE_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /** Returns all ids in order. */
    IdList list(HttpServletRequest request) {
        Caller caller = caller(request);
        return new IdList(after ->
                parts.listing().page(ALL, caller, new Listing.Question("", after, IdList.PAGE, false)),
                places.take());
    }

    private Caller caller(HttpServletRequest request) {
        return Caller.ofProtocol(SPACE, ClientAddressResolver.client(parts.addresses(), request));
    }

    private static FilePath path(String id) {
        return FilePath.parse(SPACE, id);
    }

    private static boolean isSha1(String id) {
        return SHA1.matcher(id).matches();
    }
}
