package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.FOLDER_NOT_EMPTY;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.sql.Sql;
import apidrive.directory.features.store.Stores;
import apidrive.directory.files.rows.LockedVersions;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.protocols.multipart.MultipartRows;

/** Deletes the space of an account or group that goes away, with its uploads, stores and limited credentials. */
public final class SpaceDeletion {
    /** The condition on the places is always true, and selects the index {@code place_by_end}. */
    private static final String DELETE = """
            WITH deleted AS (DELETE FROM directory.space WHERE name = ? RETURNING space),
                 mount AS (DELETE FROM directory.mount
                            WHERE id = (SELECT id FROM deleted, directory.restriction(deleted.space))),
                 steps AS (DELETE FROM directory.rewind_step WHERE space = (SELECT space FROM deleted)),
                 places AS (DELETE FROM directory.place WHERE space = (SELECT space FROM deleted) AND since < until)
            DELETE FROM directory.entry WHERE space = (SELECT space FROM deleted) AND parent IS NULL""";
    private static final String DELETE_CREDENTIALS = "DELETE FROM directory.credential WHERE folder_space = ?";

    private SpaceDeletion() {
    }

    /**
     * Deletes a space. Throws OBJECT_LOCKED, and FOLDER_NOT_EMPTY if it contains anything, in the trash or outside.
     */
    public static void delete(Connection connection, String name) throws SQLException {
        Spaces.stopChanges(connection, name);
        LockedVersions.requireNoneIn(connection, name);
        if (!Spaces.isEmpty(connection, name)) {
            throw FOLDER_NOT_EMPTY.because("the space '" + name + "' or its trash still contains files or folders; "
                    + "delete them first");
        }
        MultipartRows.deleteAll(connection, name);
        Stores.removeAll(connection, name);
        Sql.run(connection, DELETE_CREDENTIALS, name);
        Sql.run(connection, DELETE, name);
    }
}
