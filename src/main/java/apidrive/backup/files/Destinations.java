package apidrive.backup.files;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

import apidrive.common.name.FileName;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.dumps.catalog.IndexedEntry;
import apidrive.directory.files.listing.Listing;
import apidrive.http.FileUrl;

/** Chooses where a file or folder comes back: under its own name if that is free, and else beside the present one. */
record Destinations(Database database, Caller caller) {
    /** By number, because the name of a deleted space may be another person's by now. */
    private static final String SPACE = "SELECT name FROM directory.space WHERE space = ?";
    private static final String IS_ENCRYPTED = "SELECT key_id IS NOT NULL FROM directory.space WHERE name = ?";

    /**
     * A node cannot make a name in an encrypted space, so a folder there gets its missing files back in place. Throws
     * FILE_NOT_FOUND for a missing space, and FILE_EXISTS.
     *
     * @param path of the entry in the restore point, beginning with its space
     * @param into another folder than that of {@code path}, in the same form
     * @param time of the restore point
     */
    FilePath choose(IndexedEntry entry, String path, Optional<String> into, Instant time) {
        FilePath old = FileUrl.parseDecoded(path);
        FilePath folder = into.map(text -> FileUrl.parseDecoded(text).asFolder()).orElseGet(() -> new FilePath(
                database.first(SPACE, row -> row.getString(1), entry.space()).orElseThrow(() -> FILE_NOT_FOUND
                        .because("the space " + old.space() + " has been deleted; name another folder to put it in")),
                old.isTop() ? List.of() : old.parent().keys()));
        FilePath chosen = folder.child(entry.key());
        if (database.first(IS_ENCRYPTED, row -> row.getBoolean(1), folder.space())
                .orElseThrow(() -> FILE_NOT_FOUND.because("there is no space " + folder.space()))) {
            if (!entry.isFolder() && exists(chosen)) {
                throw FILE_EXISTS.because("the space is encrypted, so its owner must rename the present file first");
            }
            return old.isTop() ? folder : chosen;
        }
        String name = chosen.name();
        LocalDate day = LocalDate.ofInstant(time, ZoneOffset.UTC);
        for (int copy = 1; exists(chosen.withoutSlash()) || exists(chosen.asFolder()); copy++) {
            String mark = " (from " + day + (copy == 1 ? ")" : ", " + copy + ")");
            chosen = folder.child(entry.isFolder() ? FileName.withEnd(name, mark, FileName.MAX_LOCAL_BYTES) + "/"
                    : FileName.marked(name, mark));
        }
        return chosen;
    }

    private boolean exists(FilePath path) {
        try {
            new Listing(database).require(path, caller);
            return true;
        } catch (ProblemException e) {
            if (e.problem() != FILE_NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }
}
