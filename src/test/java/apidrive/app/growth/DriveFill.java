package apidrive.app.growth;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Fills a drive by SQL with the rows that real accounts and files have. The node may be running, but no client may
 * write meanwhile. Each call is one transaction, without the directory's triggers and foreign keys, and leaves nothing
 * to fold. The count of each history is due, that of the largest space first. The caller analyzes the tables
 * afterwards.
 *
 * <p>A file whose number ends in 3 has an earlier version, and one whose number ends in 07 or 57 is in the trash. One
 * whose number ends in 0 has the bytes of the file {@link #MODEL} if its space has one. No other file can be read.
 */
public final class DriveFill {
    /** The name of a file of at most 4 KiB in the top folder of a space. */
    public static final String MODEL = "model";

    private static final String PREPARE = """
            SET LOCAL session_replication_role = replica; SET LOCAL synchronous_commit = off; SET LOCAL jit = off;
            SET LOCAL work_mem = '64MB'""";
    private static final String ADD_ACCOUNTS = """
            WITH person AS (
                INSERT INTO directory.account (name, display_name, email, is_group, is_administrator)
                SELECT name, name, name || '@example.org', false, false
                  FROM generate_series(?, ?) AS number, concat(?::text, number) AS name
                RETURNING account, name),
            token AS (
                INSERT INTO directory.credential (id, account, kind, name, hash, administers)
                SELECT gen_random_uuid(), account, 'app-password', 'laptop', encode(sha256(name::bytea), 'hex'), false
                  FROM person),
            home AS (INSERT INTO directory.space (name, account) SELECT name, account FROM person RETURNING *),
            top AS (
                INSERT INTO directory.entry (space, key, stored_at)
                SELECT space, key, now() FROM home, (VALUES ('/'), ('trash/')) AS folder (key) RETURNING *),
            queued AS (INSERT INTO directory.changed_space SELECT space FROM home),
            sums AS (INSERT INTO directory.total SELECT space, entry, NULL, 0, 0, 0, entry FROM top)
            INSERT INTO directory.right
                   (space, entry, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete)
            SELECT space, entry, 'account ' || account, true, true, true, true, true, true
              FROM top JOIN home USING (space) WHERE key = '/'""";
    private static final String CHOOSE = """
            CREATE TEMPORARY TABLE target ON COMMIT DROP AS
            SELECT space, account, name, ?::text || '/' AS folder, ?::bigint AS first, ?::bigint AS count,
                   ?::bigint AS per_folder, row_number() OVER (ORDER BY space) - 1 AS rank,
                   (SELECT entry FROM directory.entry WHERE space = s.space AND parent IS NULL AND key = '/') AS top,
                   (SELECT entry FROM directory.entry WHERE space = s.space AND parent IS NULL AND key > '/') AS bin,
                   (SELECT COALESCE(max(position), 0) FROM directory.change WHERE space = s.space) AS head,
                   now() - interval '20 days' AS written_at, now() - interval '10 days' AS changed_at
              FROM directory.space AS s WHERE name LIKE ?""";
    private static final String ADD_FOLDERS = """
            ANALYZE target;
            CREATE TEMPORARY TABLE folder (space integer, entry bigint, parent bigint, key text) ON COMMIT DROP;
            WITH added AS (
                INSERT INTO directory.entry (space, parent, key, stored_at, created_at)
                SELECT space, top, folder, written_at, written_at FROM target ON CONFLICT DO NOTHING RETURNING *)
            INSERT INTO folder SELECT space, entry, parent, key FROM added;
            ALTER TABLE target ADD base bigint;
            UPDATE target SET base = (
                   SELECT entry FROM directory.entry WHERE space = target.space AND parent = top AND key = folder);
            WITH added AS (
                INSERT INTO directory.entry (space, parent, key, stored_at, created_at)
                SELECT space, base, number || '/', written_at, written_at
                  FROM target, generate_series(first / per_folder, (first + count - 1) / per_folder) AS number
                    ON CONFLICT DO NOTHING RETURNING *)
            INSERT INTO folder SELECT space, entry, parent, key FROM added""";
    /** Returns the first of the entry numbers that it reserves, and their count. */
    private static final String RESERVE = """
            SELECT setval(name, nextval(name) + files) - files, files
              FROM pg_get_serial_sequence('directory.entry', 'entry') AS name,
                   (SELECT sum(count)::bigint AS files FROM target) AS wanted""";
    /**
     * The pin of a version, as a node makes it that stores 100 files a second: the id of the directory, a counter of
     * seconds, and random bits. Negative numbers are earlier versions.
     */
    private static final String PIN = """
            (%1$s || to_hex((1::bigint << 63) | (((%2$s) / 100 & 65535) << 46)
                            | (hashint8extended(%2$s, 1) & ((1::bigint << 46) - 1))))::uuid""";
    private static final String OWNER = "SELECT left(id::text, 19) FROM directory.identity";
    private static final String LIST_FILES = """
            CREATE TEMPORARY TABLE file ON COMMIT DROP AS
            SELECT space, entry, number, leaf, key, folder || part || '/' || key AS path,
                   number %% 50 = 7 AS is_deleted, CASE WHEN number %% 50 = 7 THEN bin ELSE leaf END AS parent,
                   CASE WHEN number %% 10 = 3 THEN 2 ELSE 1 END AS version,
                   CASE WHEN number %% 10 = 0 THEN model END AS model,
                   COALESCE(CASE WHEN number %% 10 = 0 THEN (model).size END, 20000) AS size
              FROM (SELECT target.*, part,
                           (SELECT entry FROM directory.entry
                             WHERE space = target.space AND parent = base AND key = part || '/') AS leaf,
                           (SELECT content.*::directory.content FROM directory.entry
                              JOIN directory.version USING (space, entry, version)
                              JOIN directory.content USING (space, content)
                             WHERE space = target.space AND parent = top AND key = '%s') AS model
                      FROM target, generate_series(first / per_folder, (first + count - 1) / per_folder) AS part
                    OFFSET 0) AS parts,
                   generate_series(greatest(first, part * per_folder),
                                   least(first + count, (part + 1) * per_folder) - 1) AS number,
                   LATERAL (SELECT ?::bigint + rank * count + number - first,
                                   'report-' || number || '.pdf') AS named (entry, key)""".formatted(MODEL);
    private static final String ADD_FILES = """
            ANALYZE file;
            CREATE TEMPORARY VIEW stored AS
            SELECT file.*, kept, %s AS pin, account, written_at, changed_at
              FROM file JOIN target USING (space) JOIN (VALUES (1), (2)) AS versions (kept) ON kept <= version;
            INSERT INTO directory.entry
                   (space, entry, parent, key, version, stored_at, created_at, moved_at, placed_at)
            SELECT space, entry, parent, CASE WHEN is_deleted THEN entry::text ELSE key END, version,
                   CASE version WHEN 1 THEN written_at ELSE changed_at END, written_at, left_at, left_at
              FROM file JOIN target USING (space),
                   LATERAL (SELECT CASE WHEN is_deleted THEN changed_at END) AS deletion (left_at);
            INSERT INTO directory.content (space, content, root, size, sha256, stored_at, aes_key, md5, inline)
            SELECT space, pin, COALESCE((model).root, hash), size, COALESCE((model).sha256, hash), written_at,
                   COALESCE((model).aes_key, hash), COALESCE((model).md5, uuid_send(pin)), (model).inline
              FROM stored, sha256(uuid_send(pin)) AS hash;
            INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at,
                                           modified_by, s3_id, replaced_at, retired_at)
            SELECT space, entry, kept, pin, 'application/pdf', '{}',
                   CASE kept WHEN 1 THEN written_at ELSE changed_at END, account, pin,
                   CASE WHEN kept < version THEN changed_at END,
                   CASE WHEN kept < version OR is_deleted THEN changed_at END
              FROM stored;
            INSERT INTO directory.trash (space, entry, path, deleted_at, ends_at)
            SELECT space, entry, path, changed_at, changed_at + interval '30 days'
              FROM file JOIN target USING (space) WHERE is_deleted;
            INSERT INTO directory.place (space, entry, parent, key, since, until)
            SELECT space, entry, leaf, key, written_at, changed_at
              FROM file JOIN target USING (space) WHERE is_deleted;
            INSERT INTO directory.search_name (space, entry, parent, modified, name, words, type, modified_by, size)
            SELECT space, entry, parent, extract(epoch FROM written_at)::bigint, key,
                   ' ' || translate(key, '-.', '  ') || ' ', 'pdf', account, size FROM file JOIN target USING (space)
             UNION ALL
            SELECT space, entry, parent, extract(epoch FROM written_at)::bigint, rtrim(key, '/'),
                   ' ' || rtrim(key, '/') || ' ', 'folder', NULL, NULL FROM folder JOIN target USING (space);
            INSERT INTO directory.change
                   (space, position, at, logged_at, actor, account, client, action, entry, path, folders, files)
            SELECT space, head + row_number() OVER (PARTITION BY space ORDER BY step, entry), at, at, name, account,
                   '192.0.2.1/32', CASE WHEN is_deleted AND step = 2 THEN 'trash' ELSE 'write' END, entry, path,
                   ARRAY[top, base, leaf], 1
              FROM file JOIN target USING (space)
              JOIN (VALUES (1), (2)) AS steps (step) ON step <= version OR is_deleted,
                   LATERAL (SELECT CASE step WHEN 1 THEN written_at ELSE changed_at END) AS logged (at);
            INSERT INTO directory.ledger AS sums (payer, current_bytes, stored_bytes, files)
            SELECT 'space ' || space, sum(current), sum(stored), sum(files)
              FROM (SELECT space, CASE WHEN is_deleted THEN 0 ELSE size END, size * version, version FROM file
                     UNION ALL SELECT space, 0, 0, 1 FROM folder) AS added (space, current, stored, files)
             GROUP BY space
                ON CONFLICT (payer) DO UPDATE SET current_bytes = sums.current_bytes + excluded.current_bytes,
                   stored_bytes = sums.stored_bytes + excluded.stored_bytes, files = sums.files + excluded.files;
            INSERT INTO directory.ledger_detail AS sums
            SELECT 'space ' || space, CASE WHEN (model).inline IS NULL THEN 'object' ELSE 'inline' END,
                   CASE WHEN (model).inline IS NULL THEN directory.size_bits(size) ELSE 0 END, sum(size * version),
                   sum(directory.chunks_for(size) * version) FROM file GROUP BY 1, 2, 3
                ON CONFLICT (payer, category, size_bits) DO UPDATE
               SET bytes = sums.bytes + excluded.bytes, units = sums.units + excluded.units;
            INSERT INTO directory.space_history (space, due_at) SELECT space, to_timestamp(-count) FROM target
                ON CONFLICT (space) DO UPDATE SET is_changed = true, due_at = excluded.due_at;
            INSERT INTO directory.total SELECT space, entry, parent, size, 1, 0, entry FROM file;
            WITH added (space, parent, bytes, files, entries) AS (
                SELECT space, parent, sum(size), count(*), count(*) FROM file GROUP BY space, parent
                 UNION ALL SELECT space, parent, 0, 0, 1 FROM folder),
            above (space, entry, parent, bytes, files, entries) AS (
                SELECT space, step.*, bytes, files, entries FROM added JOIN target USING (space), LATERAL (
                       SELECT bin, NULL::bigint WHERE parent = bin
                        UNION ALL SELECT top, NULL WHERE parent <> bin
                        UNION ALL SELECT base, top WHERE parent NOT IN (bin, top)
                        UNION ALL SELECT parent, base WHERE parent NOT IN (bin, top, base)) AS step
                 UNION ALL SELECT space, entry, parent, 0, 0, 0 FROM folder)
            INSERT INTO directory.total AS sums
            SELECT space, entry, parent, sum(bytes), sum(files), sum(entries), entry FROM above GROUP BY 1, 2, 3
                ON CONFLICT (entry, space) DO UPDATE SET bytes = sums.bytes + excluded.bytes, tag = sums.tag + 1,
                   files = sums.files + excluded.files, entries = sums.entries + excluded.entries;
            DROP VIEW stored"""
            .formatted(PIN.formatted("(" + OWNER + ")", "CASE WHEN kept < version THEN -entry ELSE entry END"));
    /** The bytes of a chunk are those of its pin: they take little room, and match their digest. */
    private static final String ADD_CHUNKS = """
            WITH made AS MATERIALIZED (
                SELECT pin, digest, encode(set_byte(set_byte(substr(digest, 1, 16), 6, get_byte(digest, 6) & 15 | 128),
                                                    8, get_byte(digest, 8) & 63 | 128), 'hex')::uuid AS id
                  FROM generate_series(?::bigint, ?::bigint) AS entry, LATERAL (SELECT %s) AS named (pin),
                       sha256(uuid_send(pin)) AS digest),
            chunk AS (
                INSERT INTO apidrive.chunk
                       (id, stored_at, leased_until, checked_at, expiry_partition, size, is_pinned, pins, digest)
                SELECT id, now(), 'epoch', now(), 0, 16, true,
                       ('x' || encode(substr(uuid_send(pin), 9), 'hex'))::bit(64)::bigint, digest FROM made),
            bytes AS (
                INSERT INTO apidrive.chunk_data (id, expiry_partition, data) SELECT id, 0, uuid_send(pin) FROM made),
            pins AS (INSERT INTO apidrive.pin (pin, chunk) SELECT pin, id FROM made)
            UPDATE apidrive.slot_shard SET room = room + chunks * apidrive.room(16), bytes = bytes + chunks * 16
              FROM (SELECT count(*) AS chunks FROM made) AS counted WHERE shard = 0"""
            .formatted(PIN.formatted("?::text", "entry"));

    /** The entries that one call has added. {@code owner} is the first half of their pins, as text. */
    public record Added(String owner, long firstEntry, long count) {
    }

    private final Database directory;

    /** {@code directory} gives connections of a superuser. */
    public DriveFill(DataSource directory) {
        this.directory = new Database(directory);
    }

    /** Adds people with empty spaces. Their names are {@code prefix} and a number from {@code first} upwards. */
    public void addAccounts(String prefix, int first, int count) {
        directory.run(connection -> {
            execute(connection, PREPARE);
            Sql.run(connection, ADD_ACCOUNTS, first, first + count - 1, prefix);
        });
    }

    /**
     * Adds {@code count} files to each private space whose name is LIKE {@code spaces}. They have the numbers from
     * {@code first} upwards, and the paths {@code FOLDER/(number / perFolder)/report-NUMBER.pdf}. Folders that exist
     * are used.
     */
    public Added addFiles(String spaces, String folder, long first, long count, long perFolder) {
        return directory.inTransaction(connection -> {
            execute(connection, PREPARE);
            Sql.run(connection, CHOOSE, folder, first, count, perFolder, spaces);
            execute(connection, ADD_FOLDERS);
            String owner = Sql.first(connection, OWNER, row -> row.getString(1)).orElseThrow();
            Added added = Sql.first(connection, RESERVE, row -> new Added(owner, row.getLong(1), row.getLong(2)))
                    .orElseThrow();
            Sql.run(connection, LIST_FILES, added.firstEntry());
            execute(connection, ADD_FILES);
            return added;
        });
    }

    /** Gives a node one pinned chunk of 16 bytes for the current version of each of these files. */
    public static void addChunks(DataSource node, Added files) {
        new Database(node).update(ADD_CHUNKS, files.firstEntry(), files.firstEntry() + files.count() - 1,
                files.owner());
    }

    private static void execute(Connection connection, String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(statements);
        }
    }
}
