package apidrive.legacy.dtfc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * The HTTP methods that an administrator turned off for all nodes. They are read from the directory again after a
 * second, because another node may have changed them. Thread-safe.
 */
public final class MethodSwitches {
    private static final Duration CACHE_TTL = Duration.ofSeconds(1);
    private static final String SELECT = "SELECT method FROM directory.dtfc_switch";
    private static final String OFF = "INSERT INTO directory.dtfc_switch (method) VALUES (?) ON CONFLICT DO NOTHING";
    private static final String ON = "DELETE FROM directory.dtfc_switch WHERE method = ?";

    private record Snapshot(Set<DtfcMethod> off, long readNanos) {
    }

    private final Database database;
    private volatile Snapshot cached;

    public MethodSwitches(Database database) {
        this.database = database;
    }

    /** Returns the methods that are turned off. */
    public Set<DtfcMethod> off() {
        Snapshot last = cached;
        return last == null || System.nanoTime() - last.readNanos() > CACHE_TTL.toNanos() ? refresh() : last.off();
    }

    /** Turns a method off or on, within the caller's transaction. */
    public void set(Connection connection, DtfcMethod method, boolean isOff) throws SQLException {
        Sql.run(connection, isOff ? OFF : ON, method.text());
    }

    /** Reads the methods that are turned off from the database, and returns them. */
    public Set<DtfcMethod> refresh() {
        long now = System.nanoTime();
        Set<DtfcMethod> off = EnumSet.noneOf(DtfcMethod.class);
        off.addAll(database.rows(SELECT, row -> DtfcMethod.ofText(row.getString(1)).orElseThrow()));
        cached = new Snapshot(off, now);
        return off;
    }
}
