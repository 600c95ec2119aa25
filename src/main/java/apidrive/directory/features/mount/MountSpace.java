package apidrive.directory.features.mount;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.sql.Sql;

/**
 * A space whose mounts no other transaction names or moves until this one ends. Changes of files do not wait for it.
 *
 * @param top the number of its top folder
 */
record MountSpace(int number, long top) {
    private static final String LOCK = """
            SELECT space.space, entry FROM directory.space JOIN directory.account USING (account)
              JOIN directory.entry ON entry.space = space.space AND parent IS NULL AND key = '/'
             WHERE space.name = ? FOR NO KEY UPDATE OF account""";

    /** Throws FILE_NOT_FOUND if the space has just been deleted or renamed. */
    static MountSpace lock(Connection connection, String name) throws SQLException {
        return Sql.first(connection, LOCK, row -> new MountSpace(row.getInt(1), row.getLong(2)), name)
                .orElseThrow(() -> FILE_NOT_FOUND.because("there is no space '" + name + "'"));
    }
}
