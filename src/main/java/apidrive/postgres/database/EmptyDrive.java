package apidrive.postgres.database;

import apidrive.common.sql.Database;

/** Lets a node that has started a drive of its own, by mistake or after its disk was wiped, join another. */
public final class EmptyDrive {
    private static final String HAS_DATA = """
            SELECT EXISTS (SELECT FROM directory.account) OR EXISTS (SELECT FROM directory.entry WHERE version > 0)
                OR EXISTS (SELECT FROM directory.object_pin)
                OR EXISTS (SELECT FROM directory.upload) OR EXISTS (SELECT FROM directory.multipart_upload)""";
    private static final String KNOWS_DRIVE = "SELECT FROM apidrive.known_directory";
    private static final String HAS_PEERS = "SELECT FROM apidrive.peer WHERE id <> (SELECT id FROM apidrive.node)";
    private static final String FORGET = """
            WITH policy AS (DELETE FROM apidrive.known_policy) DELETE FROM apidrive.known_directory""";

    private EmptyDrive() {
    }

    /** Whether a directory has an account, a file or an object. */
    public static boolean hasData(Database directory) {
        return directory.first(HAS_DATA, row -> row.getBoolean(1)).orElseThrow();
    }

    /**
     * Deletes the directory on this machine and the node's memory of it, before the node starts. Returns false and
     * changes nothing if the drive has an account, a file, an object or another node, or its directory is elsewhere.
     */
    public static boolean discard(NodeDatabase node) {
        Database own = new Database(node.runner());
        DirectoryLocation directory = node.directory();
        if (!directory.isKnown() || !directory.isHere()) {
            return own.first(KNOWS_DRIVE, _ -> true).isEmpty();
        }
        if (own.first(HAS_PEERS, _ -> true).isPresent() || hasData(directory.database())) {
            return false;
        }
        own.update(FORGET);
        directory.deleteHere();
        return true;
    }
}
