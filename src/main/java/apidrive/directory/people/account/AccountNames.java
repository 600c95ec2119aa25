package apidrive.directory.people.account;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.protocols.legacy.HifadhiSpace;

/** Decides which names a new account or group can get. Methods take names in lower case. */
public final class AccountNames {
    /** The name of the account that owns the access key from the settings. No other account can have it. */
    public static final String OF_SETTINGS = "s3";

    private static final String IS_TAKEN = "SELECT FROM directory.space WHERE name = ?";

    private AccountNames() {
    }

    /** Whether no account may have this name. */
    public static boolean isReserved(String name) {
        return FilePath.isPublic(name) || List.of(Subjects.EVERYBODY, HifadhiSpace.NAME, OF_SETTINGS).contains(name);
    }

    /** Whether a name is neither reserved nor in use. */
    public static boolean isFree(Connection connection, String name) throws SQLException {
        return !isReserved(name) && !Sql.exists(connection, IS_TAKEN, name);
    }

    /** Whether a name is free, and was not deleted in the last 30 days. */
    public static boolean mayRegister(Connection connection, String name) throws SQLException {
        // In this order, so that a deletion between the two queries is seen.
        return isFree(connection, name) && !Audit.wasDeletedLately(connection, name);
    }
}
