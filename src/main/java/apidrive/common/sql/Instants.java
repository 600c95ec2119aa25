package apidrive.common.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Optional;

/** Converts between instants and {@code timestamptz} columns, which have microsecond precision. */
public final class Instants {
    private Instants() {
    }

    /** Returns a value for {@code setObject}. */
    public static OffsetDateTime utc(Instant instant) {
        return instant.atOffset(ZoneOffset.UTC);
    }

    /** The value of a column that is never null. */
    public static Instant instant(ResultSet row, int column) throws SQLException {
        return row.getObject(column, OffsetDateTime.class).toInstant();
    }

    /** The value of a column that is never null. */
    public static Instant instant(ResultSet row, String column) throws SQLException {
        return instant(row, row.findColumn(column));
    }

    /** The value of a column; empty if it is null. */
    public static Optional<Instant> nullable(ResultSet row, String column) throws SQLException {
        return nullable(row, row.findColumn(column));
    }

    /** The value of a column; empty if it is null. */
    public static Optional<Instant> nullable(ResultSet row, int column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, OffsetDateTime.class)).map(OffsetDateTime::toInstant);
    }
}
