package apidrive.directory.people.credential;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.CredentialLimit;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.space.Spaces;

/** Finds the folders to which credentials are limited. Thread-safe. */
public record CredentialLimits(Database database) {
    /** Returns a folder for a new credential of the caller. Throws FILE_NOT_FOUND unless the caller may see it. */
    public CredentialLimit.Folder require(FilePath path, Caller caller) {
        return find(path, caller).orElseThrow(() -> FILE_NOT_FOUND.because(
                "there is no folder '" + path + "' in '" + path.space() + "'; create it first"));
    }

    /** Whether a space is the caller's own, or that of one of its groups. */
    public boolean isMember(String space, Caller caller) {
        return caller.account().isPresent() && new Spaces(database).of(caller.account().get()).contains(space);
    }

    /** Whether the folder of a limit has been renamed, moved or deleted, or the caller may no longer see it. */
    public boolean isFolderMissing(CredentialLimit limit, Caller caller) {
        return !limit.path().flatMap(path -> find(path, caller)).equals(limit.folder());
    }

    /** Reads the columns {@code access}, {@code folder_space}, {@code folder_path} and {@code folder_entry}. */
    static CredentialLimit read(ResultSet row) throws SQLException {
        String space = row.getString("folder_space");
        return new CredentialLimit(space == null ? Optional.empty() : Optional.of(new CredentialLimit.Folder(
                FilePath.parse(space, row.getString("folder_path")), row.getLong("folder_entry"))),
                CredentialLimit.Access.parse(row.getString("access")));
    }

    private Optional<CredentialLimit.Folder> find(FilePath path, Caller caller) {
        return Optional.of(database.inSnapshot(connection -> PathLookup.find(connection, path, caller)))
                .filter(PathLookup.Found::isVisible).map(found -> new CredentialLimit.Folder(path, found.last()));
    }
}
