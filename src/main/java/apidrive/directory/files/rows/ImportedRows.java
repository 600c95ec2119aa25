package apidrive.directory.files.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Sql;
import apidrive.directory.files.version.FileVersion;

/** Records where imported files and folders come from. The calling method owns the transaction. */
public final class ImportedRows {
    /**
     * Also gives each version its author, and its date as the time of storing. That time stays before the import and
     * after that of the version before, because rewinds and undos order versions by it.
     */
    private static final String WRITE = """
            WITH given AS (
                SELECT ?::integer AS space, *
                  FROM unnest(?::bigint[], ?::text[], ?::bigint[], ?::text[], ?::text[], ?::integer[], ?::numeric[],
                              ?::text[]) AS listed (entry, instance, file_id, place, state, version, mtime, author)),
            dated AS (
                UPDATE directory.version AS written
                   SET modified_by = (SELECT account FROM directory.account WHERE name = author), first_at = NULL,
                       stored_at = LEAST(stored_at, GREATEST(to_timestamp(given.mtime), (
                           SELECT stored_at + interval '1 microsecond' FROM directory.version
                            WHERE entry = given.entry AND space = given.space AND version < given.version
                            ORDER BY version DESC LIMIT 1)))
                  FROM given
                 WHERE written.entry = ANY (ARRAY(SELECT entry FROM given))
                   AND (written.entry, written.space, written.version) = (given.entry, given.space, given.version))
            INSERT INTO directory.imported_entry AS old (space, entry, instance, file_id, place, state, version, mtime)
            SELECT space, entry, instance, file_id, place, state, version, mtime FROM given
                ON CONFLICT (entry, space) DO UPDATE
               SET instance = excluded.instance, file_id = excluded.file_id, place = excluded.place,
                   state = COALESCE(excluded.state, old.state), version = COALESCE(excluded.version, old.version),
                   mtime = COALESCE(excluded.mtime, old.mtime)""";
    /** The drive does not know the tree of any moment before an import, so no rewind may go there. */
    private static final String BEGIN_HISTORY =
            "UPDATE directory.space SET history_since = clock_timestamp() WHERE space = ?";
    private static final String RAISE_PEAK = """
            UPDATE directory.space
               SET peak = GREATEST((directory.balance('space ' || space)).stored_bytes,
                                   CASE WHEN peak_until > now() THEN peak END),
                   peak_until = now() + make_interval(days => history_days)
             WHERE space = ?""";

    /**
     * A file or folder of a Nextcloud.
     *
     * @param place a text that changes when it is moved or renamed there
     */
    public record Source(String instance, long fileId, String place) {
    }

    /**
     * A version that has just been written.
     *
     * @param state  a text that changes with the bytes in Nextcloud
     * @param author the name of an account
     */
    public record Written(FileVersion version, String state, Optional<String> author) {
    }

    /** The source of an entry. Without {@code written}, what is known about its version stays. */
    public record Row(long entry, Source source, Optional<Written> written) {
    }

    private ImportedRows() {
    }

    public static void write(Connection connection, int space, List<Row> rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        List<Optional<Written>> versions = rows.stream().map(Row::written).toList();
        Sql.run(connection, WRITE, space, Sql.array(connection, "bigint", rows, Row::entry),
                Sql.array(connection, "text", rows, row -> row.source().instance()),
                Sql.array(connection, "bigint", rows, row -> row.source().fileId()),
                Sql.array(connection, "text", rows, row -> row.source().place()),
                Sql.array(connection, "text", versions, one -> one.map(Written::state).orElse(null)),
                Sql.array(connection, "integer", versions, one -> one.map(it -> it.version().number()).orElse(null)),
                Sql.array(connection, "numeric", versions,
                        one -> one.flatMap(it -> it.version().stat().seconds()).orElse(null)),
                Sql.array(connection, "text", versions, one -> one.flatMap(Written::author).orElse(null)));
        Sql.run(connection, BEGIN_HISTORY, space);
        if (versions.stream().flatMap(Optional::stream).anyMatch(written -> written.version().number() > 1)) {
            makeRoomForHistory(connection, space);
        }
    }

    /** Raises the budget of a space so that all the history that it has now can stay for its full time. */
    public static void makeRoomForHistory(Connection connection, int space) throws SQLException {
        Sql.run(connection, RAISE_PEAK, space);
    }
}
