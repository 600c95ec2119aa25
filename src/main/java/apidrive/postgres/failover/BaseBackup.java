package apidrive.postgres.failover;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import apidrive.common.sql.Sql;
import apidrive.postgres.embedded.DataFolder;
import apidrive.postgres.embedded.Folders;
import apidrive.postgres.embedded.PageScan;

/**
 * Copies a running primary through SQL, since the embedded PostgreSQL has no {@code pg_basebackup} (PostgreSQL manual,
 * "Making a Base Backup Using the Low Level API"). The copy includes the WAL that makes it consistent. Everything runs
 * in one session, so a restart of the primary fails the copy.
 */
final class BaseBackup {
    private static final int BLOCK_BYTES = 1 << 20;
    private static final int MAX_DEPTH = 4;  // PostgreSQL's deepest files are in pg_multixact/members
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,99}");
    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{24}");
    /** What belongs to one running server, or to one machine. */
    private static final Pattern SKIPPED = Pattern.compile("postmaster\\..*|pg_internal\\.init.*|pgsql_tmp.*|promote"
            + "|standby\\.signal|backup_label.*|postgresql\\.auto\\.conf.*|.*\\.(crt|key|tmp)");
    private static final Set<String> LEFT_EMPTY = Set.of("pg_wal", "pg_replslot", "pg_dynshmem", "pg_notify",
            "pg_serial", "pg_snapshots", "pg_stat", "pg_stat_tmp", "pg_subtrans");
    /** The slot keeps the WAL until the session ends. */
    private static final String KEEP_WAL = """
            SELECT pg_create_physical_replication_slot('clone_' || pg_backend_pid(), true, true)""";
    private static final String LOCALE = "SELECT datctype FROM pg_database WHERE datname = current_database()";
    private static final String SIZE = "SELECT sum(pg_database_size(oid)) FROM pg_database";
    /** Fails on a server that is not promoted, as it should. */
    private static final String START = "SELECT pg_walfile_name(pg_backup_start('clone', true))";
    private static final String STOP = "SELECT pg_walfile_name(lsn), labelfile FROM pg_backup_stop(false)";
    private static final String HAS_KEPT_WAL = """
            SELECT FROM pg_replication_slots
             WHERE slot_name = 'clone_' || pg_backend_pid() AND wal_status IN ('reserved', 'extended')""";
    private static final String LIST = """
            SELECT name, (pg_stat_file(? || '/' || name, true)).isdir FROM pg_ls_dir(?, true, false) AS name""";
    private static final String READ = "SELECT pg_read_binary_file(?, ?::bigint, ?::bigint, true)";

    private record Entry(String name, boolean isFolder) {
    }

    private record End(String lastSegment, String label) {
    }

    private final Connection primary;
    private final Path target;
    private long bytes;

    /** {@code target} is an empty folder. */
    BaseBackup(Connection primary, Path target) {
        this.primary = primary;
        this.target = target;
    }

    /** Returns the bytes of all databases of the primary. */
    static long size(Connection primary) throws SQLException {
        return Sql.first(primary, SIZE, row -> row.getLong(1)).orElseThrow();
    }

    /**
     * Returns the bytes that were copied; they may not be on disk yet. Throws if the copy could not run here, or if
     * the primary has {@linkplain PageScan#isDamage damage}.
     */
    long copy() throws SQLException, IOException {
        DataFolder.requireClonable(primary.getMetaData().getDatabaseMajorVersion(),
                Sql.first(primary, LOCALE, row -> row.getString(1)).orElseThrow());
        Sql.first(primary, KEEP_WAL, _ -> true);
        String firstSegment = Sql.first(primary, START, row -> row.getString(1)).orElseThrow();
        copyFolder(".", 1);
        End end = Sql.first(primary, STOP, row -> new End(row.getString(1), row.getString(2))).orElseThrow();
        for (Entry entry : list("pg_wal")) {
            String name = entry.name();
            if (name.endsWith(".history") || SEGMENT.matcher(name).matches() && name.compareTo(firstSegment) >= 0
                    && name.compareTo(end.lastSegment()) <= 0) {
                copyFile("pg_wal/" + name);
            }
        }
        if (!Sql.exists(primary, HAS_KEPT_WAL)) {
            throw new IOException("the primary had no room for the WAL that was written during the copy");
        }
        verifyPrimary();
        Files.writeString(target.resolve("backup_label"), end.label());
        return bytes;
    }

    /** Runs after the copy: a damaged page that was copied is still there, unless the WAL overwrites it. */
    private void verifyPrimary() throws SQLException {
        PageScan scan = new PageScan(primary);
        while (!scan.isDone()) {
            scan.step(primary);
        }
    }

    private void copyFolder(String folder, int depth) throws SQLException, IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException("the primary has an unexpected folder: " + folder);
        }
        for (Entry entry : list(folder)) {
            String path = folder + "/" + entry.name();
            if (!entry.isFolder()) {
                copyFile(path);
                continue;
            }
            Folders.create(target.resolve(path));
            if (!LEFT_EMPTY.contains(entry.name())) {
                copyFolder(path, depth + 1);
            }
        }
    }

    /** Leaves out any name that could lead out of the target. */
    private List<Entry> list(String folder) throws SQLException {
        return Sql.rows(primary, LIST, row -> new Entry(row.getString(1), row.getBoolean(2)), folder, folder).stream()
                .filter(entry -> NAME.matcher(entry.name()).matches() && !SKIPPED.matcher(entry.name()).matches())
                .toList();
    }

    /** A file may change or vanish meanwhile; the replay of the WAL repairs that. */
    private void copyFile(String path) throws SQLException, IOException {
        Optional<byte[]> block = read(path, 0);
        if (block.isEmpty()) {
            return;
        }
        try (OutputStream file = Files.newOutputStream(target.resolve(path), StandardOpenOption.CREATE_NEW)) {
            for (long offset = BLOCK_BYTES; block.isPresent(); offset += BLOCK_BYTES) {
                file.write(block.get());
                bytes += block.get().length;
                block = block.get().length < BLOCK_BYTES ? Optional.empty() : read(path, offset);
            }
        }
    }

    private Optional<byte[]> read(String path, long offset) throws SQLException {
        return Sql.first(primary, READ, row -> Optional.ofNullable(row.getBytes(1)), path, offset, BLOCK_BYTES)
                .orElseThrow();
    }
}
