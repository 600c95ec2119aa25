package apidrive.directory.files.listing;

import java.time.Instant;
import java.util.Optional;

import apidrive.common.sql.PageLimit;
import apidrive.directory.files.log.FolderTotal;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.FileVersion;

/**
 * A file or folder in a listing.
 *
 * @param id      the number of its entry
 * @param name    path relative to the folder that is listed, without a slash at the end
 * @param version the current version of a file, without {@linkplain FileRows#LISTED_COLUMNS metadata}; empty for a
 *                folder
 * @param total   what a folder contains; empty for a file, and in lists that do not read it
 */
public record Entry(long id, String name, Instant storedAt, Optional<FileVersion> version,
        Optional<FolderTotal> total) {
    public Entry(long id, String name, Instant storedAt, Optional<FileVersion> version) {
        this(id, name, storedAt, version, Optional.empty());
    }

    /** See {@link FolderTotal#withNewTagUnless}. */
    public Entry withNewTagUnless(boolean isCurrent) {
        return new Entry(id, name, storedAt, version, total.map(old -> old.withNewTagUnless(isCurrent)));
    }

    public boolean isFolder() {
        return version.isEmpty();
    }

    /** The {@linkplain FileVersion#modifiedAt date} of a file, or {@linkplain FolderTotal#dateOf of a folder}. */
    public Instant modifiedAt() {
        return version.map(FileVersion::modifiedAt).orElse(total.orElse(FolderTotal.EMPTY).dateOf(storedAt));
    }

    /** The name, with a slash at its end for a folder. */
    public String path() {
        return isFolder() ? name + "/" : name;
    }

    /** The {@linkplain PageLimit#bytes(String) bytes} of the name and the media type. */
    public int textBytes() {
        return PageLimit.bytes(name)
                + version.map(file -> PageLimit.bytes(file.object().label().mediaType())).orElse(0);
    }
}
