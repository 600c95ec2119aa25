package apidrive.legacy.dtfc;

import java.util.Collection;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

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
    /** A stranger does not take over a name that a signed-in client has used. */
    private static final String SET_NAME = """
            INSERT INTO directory.dtfc_name (name, sha512, owner) VALUES (?, ?, ?)
            ON CONFLICT (name) DO UPDATE SET sha512 = excluded.sha512, owner = excluded.owner
             WHERE dtfc_name.owner LIKE 'address %' OR excluded.owner NOT LIKE 'address %'""";
    private static final String DELETE_NAMES = "DELETE FROM directory.dtfc_name WHERE sha512 = ?";
    private static final String FIND_NAME = "SELECT sha512 FROM directory.dtfc_name WHERE name = ?";

    private final Database database;
    private final Function<Owner, Database.Step> requireRoom;

    /** {@code database} is the directory's database. {@code requireRoom} throws if an owner has stored too much. */
    public Tombstones(Database database, Function<Owner, Database.Step> requireRoom) {
        this.database = database;
        this.requireRoom = requireRoom;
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

    /**
     * Notes that a client deleted the bytes, and removes their file names. Throws QUOTA_EXCEEDED if the owner has no
     * room for that row, unless it also deletes a file.
     */
    void recordDelete(String sha512, Owner owner, boolean deletesFile) {
        database.inTransaction(connection -> {
            Sql.run(connection, SET_IF_ABSENT, bytes(sha512), Tombstone.DELETED.status(), owner.id());
            if (!deletesFile) {
                requireRoom.apply(owner).on(connection);
            }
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
