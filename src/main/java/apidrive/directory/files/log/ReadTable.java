package apidrive.directory.files.log;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.right.Caller;

/**
 * Adds rows to the log of reads, and deletes old ones. It adds none for a file, reader and hour that have one, and
 * none while the log is off. The calling method owns the transaction.
 */
public final class ReadTable {
    /**
     * A credential that has ended since the read gets the name of its last row. Rows are inserted in the order of
     * their files, which avoids deadlocks between nodes.
     */
    private static final String INSERT = """
            INSERT INTO directory.file_read (read_at, space, entry, path, actor, account, credential, link, client,
                                             credential_name)
            SELECT given.*, COALESCE((SELECT name FROM directory.credential WHERE id = given.credential),
                                     (SELECT user_agent FROM directory.session WHERE id = given.credential),
                                     (SELECT credential_name FROM directory.file_read
                                       WHERE credential = given.credential ORDER BY read_at DESC LIMIT 1))
              FROM (%s) AS given (read_at, space, entry, path, actor, account, credential, link, client)
             WHERE (SELECT read_log_days > 0 FROM directory.policy)
             ORDER BY entry
                ON CONFLICT DO NOTHING""";
    private static final String ADD = INSERT.formatted("""
            SELECT * FROM unnest(?::timestamptz[], ?::integer[], ?::bigint[], ?::text[], ?::text[], ?::uuid[],
                                 ?::uuid[], ?::uuid[], ?::cidr[])""");
    private static final String ADD_TREE = INSERT.formatted("""
            WITH RECURSIVE below (space, entry, path, is_folder) AS (
                SELECT ?::integer, ?::bigint, ?::text COLLATE "C", ?::boolean
                 UNION ALL
                SELECT space, child.entry, path || key, version IS NULL
                  FROM below, LATERAL (SELECT entry, key, version FROM directory.entry
                                        WHERE space = below.space AND parent = below.entry
                                        ORDER BY key OFFSET 0) AS child
                 WHERE is_folder)
            SELECT ?::timestamptz, space, entry, path, ?::text, ?::uuid, ?::uuid, ?::uuid, ?::cidr
              FROM below WHERE NOT is_folder""");
    private static final String DELETE_OLD = """
            DELETE FROM directory.file_read WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM directory.file_read
                 WHERE read_at < ?::timestamptz - (SELECT read_log_days FROM directory.policy) * interval '24 hours'
                 ORDER BY read_at LIMIT ?))""";

    /** The parts of a {@link Caller} that the log has. {@code credential} may be the id of a session. */
    record Reader(String name, Optional<UUID> account, Optional<UUID> credential, Optional<UUID> link, String client) {
        static Reader of(Caller caller) {
            return new Reader(caller.name(), caller.account(), caller.loggedSignIn(), caller.link(),
                    caller.client());
        }
    }

    record Row(Instant at, EntryId file, String path, Reader reader) {
    }

    private ReadTable() {
    }

    static void add(Connection connection, List<Row> rows) throws SQLException {
        List<Reader> readers = rows.stream().map(Row::reader).toList();
        Sql.run(connection, ADD, Sql.array(connection, "text", rows, row -> row.at().toString()),
                Sql.array(connection, "integer", rows, row -> row.file().space()),
                Sql.array(connection, "bigint", rows, row -> row.file().entry()),
                Sql.array(connection, "text", rows, Row::path),
                Sql.array(connection, "text", readers, Reader::name),
                Sql.array(connection, "uuid", readers, reader -> reader.account().orElse(null)),
                Sql.array(connection, "uuid", readers, reader -> reader.credential().orElse(null)),
                Sql.array(connection, "uuid", readers, reader -> reader.link().orElse(null)),
                Sql.array(connection, "text", readers, Reader::client));
    }

    /** Adds a row for an existing file, or for each file below an existing folder. */
    public static void addTree(Connection connection, EntryPath top, Caller caller, Instant now) throws SQLException {
        Reader reader = Reader.of(caller);
        Sql.run(connection, ADD_TREE, top.space(), top.entry().orElseThrow(), top.path().toString(),
                top.path().isFolder(), now, reader.name(), reader.account().orElse(null),
                reader.credential().orElse(null), reader.link().orElse(null), reader.client());
    }

    /** Deletes up to {@code limit} rows that are older than the policy allows. Returns their number. */
    public static int deleteOld(Connection connection, Instant now, int limit) throws SQLException {
        return Sql.run(connection, DELETE_OLD, now, limit);
    }
}
