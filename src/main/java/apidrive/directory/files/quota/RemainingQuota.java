package apidrive.directory.files.quota;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.sql.Sql;
import apidrive.directory.files.lookup.PathState;
import com.google.common.math.LongMath;

/**
 * Tells an upload how many bytes fit the quota of its space, before the bytes are read; {@link Long#MAX_VALUE} without
 * a quota. Only the {@link Ledger} decides, at the commit.
 */
public final class RemainingQuota {
    private static final String ROOM = """
            SELECT quota - directory.used_bytes(space, account) FROM directory.space
             WHERE name = ? AND quota IS NOT NULL""";
    private static final String QUOTA = "SELECT quota FROM directory.space WHERE name = ? AND quota IS NOT NULL";

    private RemainingQuota() {
    }

    /** Returns how many bytes a new version of this file, which need not exist, may have. */
    public static long forFile(Connection connection, PathState file) throws SQLException {
        long freed = file.version().filter(_ -> file.found().isVisible() && file.makesHistory())
                .map(version -> version.object().size()).orElse(0L);
        return of(connection, file.found().path().space(), freed);
    }

    /** Returns how many bytes the quota allows for a write that frees {@code freed}, and at least that many. */
    public static long of(Connection connection, String space, long freed) throws SQLException {
        return Sql.first(connection, ROOM, row -> LongMath.saturatedAdd(Math.max(0, row.getLong(1)), freed), space)
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns a bound for {@link #of} that does not depend on what the space contains: the next power of
     * two above its quota.
     */
    public static long bound(Connection connection, String space) throws SQLException {
        return Sql.first(connection, QUOTA, row -> Long.highestOneBit(row.getLong(1)) << 1, space)
                .filter(bound -> bound >= 0).orElse(Long.MAX_VALUE);
    }
}
