package apidrive.legacy.dtfc;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.OBJECT_DELETED;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.drive.Drive;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.Upload;
import apidrive.http.Drives;

/**
 * The bytes that clients of dtfc can read, by their SHA-512: files in the space {@code dtfc}, whose names are the
 * hashes, and all other public objects. Thread-safe.
 */
public final class DtfcFiles {
    static final String SPACE = "dtfc";
    static final String FILE_NAME = "file-name";
    private static final FilePath ALL = FilePath.parse(SPACE, "");

    private final Drives drives;
    private final Tombstones tombstones;
    private final boolean isDeleteFinal;

    /** If {@code isDeleteFinal} is true, deleted bytes cannot be stored again. */
    public DtfcFiles(Drives drives, Tombstones tombstones, boolean isDeleteFinal) {
        this.drives = drives;
        this.tombstones = tombstones;
        this.isDeleteFinal = isDeleteFinal;
    }

    /**
     * Returns the bytes with this hash; empty if no client may read them. Throws FORBIDDEN if an administrator forbade
     * it.
     */
    Optional<DtfcFile> find(String sha512, Caller caller) {
        Optional<Tombstone> tombstone = tombstones.find(sha512);
        requireAllowed(tombstone);
        Drive drive = drives.withoutUploads(caller);
        return tombstone.isPresent() ? Optional.empty()
                : drive.find(path(sha512)).map(DtfcFiles::content)
                .or(() -> drive.openByHash(sha512).map(open ->
                        new DtfcFile(FileNames.sanitize(open.object().label().fileName().orElse("")), open.object(),
                                Instant.EPOCH)));
    }

    /** Whether the hash has a tombstone, so that no client gets the bytes. */
    boolean isHidden(String sha512) {
        return tombstones.find(sha512).isPresent();
    }

    /** Returns the hashes that have a tombstone. */
    Set<String> withTombstone(Collection<String> sha512s) {
        return tombstones.findAll(sha512s);
    }

    /** Returns the bytes that were last stored under a file name. Throws FORBIDDEN if they are forbidden. */
    Optional<DtfcFile> findByName(String fileName, Caller caller) {
        String sanitized = FileNames.sanitize(fileName);
        return sanitized.isEmpty() ? Optional.empty()
                : tombstones.findByName(sanitized).flatMap(sha512 -> find(sha512, caller))
                .map(found -> new DtfcFile(sanitized, found.object(), found.storedAt()));
    }

    /**
     * Stores an upload, whose metadata must contain {@link #FILE_NAME}. Throws FORBIDDEN or OBJECT_DELETED if a
     * tombstone prevents this, and whatever {@link Drive#write} throws.
     */
    DtfcFile put(Drive drive, Upload upload) throws IOException {
        WrittenVersion written = drive.store(Destination.inPublic(SPACE), upload).commit(draft -> {
            String sha512 = draft.object().digests().sha512().orElseThrow();
            requireStorable(sha512);
            return drive.commit(path(sha512), draft, Precondition.NONE);
        });
        FileVersion version = written.version();
        DtfcFile content = new DtfcFile(upload.metadata().get(FILE_NAME), version.object(), version.storedAt());
        tombstones.recordStore(content.sha512(), content.fileName(), drive.caller().owner());
        return content;
    }

    /**
     * Hides the bytes from all clients of dtfc, and returns their description. Other files with the same bytes stay.
     * {@code condition} can prevent this by throwing. Throws FORBIDDEN for a stranger if an account has stored them.
     */
    Optional<DtfcFile> delete(String sha512, Caller caller, Consumer<DtfcFile> condition) {
        Optional<DtfcFile> content = find(sha512, caller);
        content.ifPresent(found -> {
            condition.accept(found);
            boolean isFile = deleteFile(sha512, caller, Precondition.NONE);
            tombstones.recordDelete(sha512, caller.owner(), isFile);
        });
        return content;
    }

    /** Returns a page of the files that clients of dtfc stored, sorted by their hashes. */
    Page<Entry> page(String after, Caller caller) {
        return drives.withoutUploads(caller).list(ALL, new Listing.Query("", after, PageLimit.STREAMED, false));
    }

    /**
     * Deletes the bytes as a client's DELETE would, unless they have been stored again since {@code before}. Returns
     * whether they were deleted.
     */
    boolean purge(String sha512, Instant before, Caller caller) {
        boolean isDeleted = deleteFile(sha512, caller, current -> {
            if (current.isPresent() && !current.get().storedAt().isBefore(before)) {
                throw PRECONDITION_FAILED.because("the bytes were stored again meanwhile");
            }
        });
        if (isDeleted) {
            tombstones.recordDelete(sha512, Owner.OPERATOR, true);
        }
        return isDeleted;
    }

    private boolean deleteFile(String sha512, Caller caller, Precondition condition) {
        try {
            return drives.withoutUploads(caller).deleteIfPresent(path(sha512), condition);
        } catch (ProblemException e) {
            if (e.problem() == PRECONDITION_FAILED) {
                return false;
            }
            throw e;
        }
    }

    private void requireStorable(String sha512) {
        Optional<Tombstone> tombstone = tombstones.find(sha512);
        requireAllowed(tombstone);
        if (tombstone.filter(one -> one == Tombstone.HIDDEN || isDeleteFinal).isPresent()) {
            throw OBJECT_DELETED.because("these bytes were deleted permanently");
        }
    }

    private static void requireAllowed(Optional<Tombstone> tombstone) {
        if (tombstone.filter(Tombstone.FORBIDDEN::equals).isPresent()) {
            throw FORBIDDEN.because("an administrator has forbidden these bytes");
        }
    }

    private static DtfcFile content(FileVersion file) {
        return new DtfcFile(file.metadata().getOrDefault(FILE_NAME, ""), file.object(), file.storedAt());
    }

    private static FilePath path(String sha512) {
        return FilePath.parse(SPACE, sha512);
    }
}
