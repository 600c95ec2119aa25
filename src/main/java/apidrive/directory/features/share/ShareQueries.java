package apidrive.directory.features.share;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;

/**
 * Finds the shares that are in force in the caller's space and in those where it is an editor. A limited credential
 * finds none. Thread-safe.
 */
public final class ShareQueries {
    private static final String IN_FORCE = Share.SELECT + """
            WHERE share.space = ANY (ARRAY(
                      SELECT space FROM unnest(?::text[]) AS own (subject)
                        JOIN directory.space ON account = substring(own.subject FROM '^editor (.*)')::uuid))
              AND state = 'active'
            """;
    private static final String OF_ENTRY = IN_FORCE + "AND share.space = ? AND share.entry = ? ORDER BY created_at";
    private static final String IN_FOLDER = IN_FORCE + """
            AND (share.space, share.entry) IN (SELECT space, entry FROM directory.entry WHERE space = ? AND parent = ?)
            ORDER BY created_at""";
    private static final String BY_NUMBER = IN_FORCE + "AND id BETWEEN ? AND ? LIMIT 2";

    private final Database database;

    public ShareQueries(Database database) {
        this.database = database;
    }

    /** Returns the first page of all shares, in no order. */
    public Page<Share> all(Caller caller) {
        return database.inTransactionByIndex(connection ->
                Share.page(connection, IN_FORCE, Shares.PAGE, subjects(connection, caller)));
    }

    /** Returns the first page of the shares of a file or folder, oldest first. Throws FILE_NOT_FOUND. */
    public Page<Share> of(FilePath path, Caller caller) {
        return page(OF_ENTRY, path, caller);
    }

    /** Returns the first page of the shares of a folder's children, oldest first. Throws FILE_NOT_FOUND. */
    public Page<Share> inFolder(FilePath folder, Caller caller) {
        return page(IN_FOLDER, folder, caller);
    }

    /** Returns the share with this {@link Share#number}. Throws NOT_FOUND, and MALFORMED if the caller has two. */
    public Share byNumber(int number, Caller caller) {
        long first = (long) number << Share.BITS_AFTER_NUMBER;
        long last = first | (1L << Share.BITS_AFTER_NUMBER) - 1;
        List<Share> found = database.inTransactionByIndex(connection -> Sql.rows(connection, BY_NUMBER, Share::of,
                subjects(connection, caller), new UUID(first, 0), new UUID(last, -1)));
        if (found.size() > 1) {
            throw MALFORMED.because("two of your shares have the number " + number + "; use the browser for them");
        }
        return found.stream().findFirst().orElseThrow(() -> NOT_FOUND.because("you have no share " + number));
    }

    private Page<Share> page(String query, FilePath path, Caller caller) {
        return database.inTransactionByIndex(connection -> {
            Found found = PathLookup.require(connection, path, caller);
            return Share.page(connection, query, Shares.PAGE, subjects(connection, caller), found.space(),
                    found.last());
        });
    }

    private static Array subjects(Connection connection, Caller caller) throws SQLException {
        return connection.createArrayOf("text", caller.accountAndGroups(connection).toArray());
    }
}
