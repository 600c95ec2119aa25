package apidrive.legacy.dtfc;

import java.util.Collection;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;

import apidrive.common.owner.Owner;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Records the SHA-512s that dtfc clients cannot read, and the last SHA-512 stored under each file name. Thread-safe.
 */
public final class Tombstones {
    private static final String FIND = "SELECT status FROM directory.dtfc_tombstone WHERE sha512 = ?";
    private static final String SET = """
            INSERT INTO directory.dtfc_tombstone (sha512, status) VALUES (?, ?)
                ON CONFLICT (sha512) DO UPDATE SET status = excluded.status, marked_at = now(), owner = NULL""";
    /** Does not replace a tombstone that an administrator has just set. */
    private static final String SET_IF_ABSENT =
            "INSERT INTO directory.dtfc_tombstone (sha512, status, owner) VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
    private static final String FIND_ALL =
            "SELECT encode(sha512, 'hex') FROM directory.dtfc_tombstone WHERE sha512 = ANY (?)";
    private static final String REMOVE =
            "DELETE FROM directory.dtfc_tombstone WHERE sha512 = ? AND (status = 410) = ?";
    private static final String SET_NAME = """
            INSERT INTO directory.dtfc_name (name, sha512, owner) VALUES (?, ?, ?)
            ON CONFLICT (name) DO UPDATE SET sha512 = excluded.sha512, owner = excluded.owner""";
    private static final String DELETE_NAMES = "DELETE FROM directory.dtfc_name WHERE sha512 = ?";
    private static final String FIND_NAME = "SELECT sha512 FROM directory.dtfc_name WHERE name = ?";

    private final Database database;

    /** {@code database} is the directory's database. */
    public Tombstones(Database database) {
        this.database = database;
    }

    public Optional<Tombstone> find(String sha512) {
        return database.first(FIND, row -> row.getInt(1), bytes(sha512)).flatMap(Tombstone::of);
    }

    public void set(String sha512, Tombstone tombstone) {
        database.update(SET, bytes(sha512), tombstone.status());
    }

    /** Returns the hashes that have a tombstone. */
    Set<String> findAll(Collection<String> sha512s) {
        byte[][] hashes = sha512s.stream().map(Tombstones::bytes).toArray(byte[][]::new);
        return database.autocommit(connection -> Set.copyOf(Sql.rows(connection, FIND_ALL, row -> row.getString(1),
                connection.createArrayOf("bytea", hashes))));
    }

    /** Notes that a client deleted the bytes, and removes their file names. */
    void recordDelete(String sha512, Owner owner) {
        database.inTransaction(connection -> {
            Sql.run(connection, SET_IF_ABSENT, bytes(sha512), Tombstone.DELETED.status(), owner.id());
            return Sql.run(connection, DELETE_NAMES, bytes(sha512));
        });
    }

    /** Removes the tombstone that an administrator set. */
    public void remove(String sha512) {
        database.update(REMOVE, bytes(sha512), false);
    }

    /**
     * Notes that bytes were stored, so they no longer count as deleted. {@code fileName} is the sanitized name; empty
     * if there is none.
     */
    void recordStore(String sha512, String fileName, Owner owner) {
        database.inTransaction(connection -> {
            Sql.run(connection, REMOVE, bytes(sha512), true);
            return fileName.isEmpty() ? 0 : Sql.run(connection, SET_NAME, fileName, bytes(sha512), owner.id());
        });
    }

    /** Returns the SHA-512 of the bytes that were last stored under this sanitized file name. */
    Optional<String> findByName(String fileName) {
        return database.first(FIND_NAME, row -> HexFormat.of().formatHex(row.getBytes(1)), fileName);
    }

    private static byte[] bytes(String sha512) {
        return HexFormat.of().parseHex(sha512);
    }
}
