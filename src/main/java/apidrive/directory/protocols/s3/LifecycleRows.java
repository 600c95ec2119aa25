package apidrive.directory.protocols.s3;

import static java.time.temporal.ChronoUnit.DAYS;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.protocols.s3.LifecycleRule.Current;
import apidrive.directory.protocols.s3.LifecycleRule.Filter;
import apidrive.directory.protocols.s3.LifecycleRule.Noncurrent;

/** Reads and writes the lifecycle rules of a bucket. The calling method owns the transaction. */
record LifecycleRows(Connection connection, int space, long bucket) {
    private static final String SELECT = """
            SELECT tags::text AS tag_text, rule.*
              FROM directory.lifecycle JOIN directory.lifecycle_rule AS rule USING (space, bucket)
             WHERE space = ? AND bucket = ? AND %s ORDER BY number""";
    private static final String ALL = SELECT.formatted("true");
    private static final String OF_KEY = SELECT.formatted("is_enabled AND starts_with(?, COALESCE(prefix, ''))");
    private static final String DELETE = "DELETE FROM directory.lifecycle WHERE space = ? AND bucket = ?";
    private static final String INSERT =
            "INSERT INTO directory.lifecycle (space, bucket, id, day, waits_until) VALUES (?, ?, ?, ?, ?)";
    private static final String INSERT_RULE = """
            INSERT INTO directory.lifecycle_rule (space, bucket, number, id, is_enabled, prefix, is_bare_prefix, tags,
                                                  larger_than, smaller_than, days, date, removes_markers,
                                                  noncurrent_days, kept_versions, upload_days)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?::jsonb, ?, ?, ?, ?::timestamptz, ?, ?, ?, ?)""";
    /** Clients add rules one at a time, and each change starts the scan again. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(2);

    static LifecycleRows of(Connection connection, Bucket bucket) {
        return new LifecycleRows(connection, bucket.space(), bucket.entry());
    }

    /** Returns the rules in the client's order. */
    List<LifecycleRule> all() throws SQLException {
        return Sql.rows(connection, ALL, LifecycleRows::rule, space, bucket);
    }

    /** Returns the enabled rules with a prefix of this key. */
    List<LifecycleRule> ofKey(String key) throws SQLException {
        return Sql.rows(connection, OF_KEY, LifecycleRows::rule, space, bucket, key);
    }

    /** Returns whether the bucket had rules. */
    boolean delete() throws SQLException {
        return Sql.run(connection, DELETE, space, bucket) > 0;
    }

    /** Gives rules to a bucket that has none, and schedules their first scan; returns their id. */
    UUID insert(Change change, List<LifecycleRule> rules) throws SQLException {
        UUID id = UUID.randomUUID();
        Instant today = GuardedClock.read(connection, change.now()).truncatedTo(DAYS);
        Sql.run(connection, INSERT, space, bucket, id, today, change.now().plus(FIRST_WAIT));
        for (int number = 0; number < rules.size(); number++) {
            LifecycleRule rule = rules.get(number);
            Filter filter = rule.filter();
            String tags = FileRows.json(filter.tags());
            Sql.run(connection, INSERT_RULE, space, bucket, number, rule.id(), rule.isEnabled(),
                    filter.prefix().orElse(null), filter.isBarePrefix(), tags, filter.largerThan().orElse(null),
                    filter.smallerThan().orElse(null), rule.current().days().orElse(null),
                    rule.current().date().orElse(null), rule.current().removesMarkers().orElse(null),
                    rule.noncurrent().days().orElse(null), rule.noncurrent().keptVersions().orElse(null),
                    rule.uploadDays().orElse(null));
        }
        return id;
    }

    private static LifecycleRule rule(ResultSet row) throws SQLException {
        Filter filter = new Filter(optional(row, "prefix", String.class), row.getBoolean("is_bare_prefix"),
                FileRows.metadata(row.getString("tag_text")), optional(row, "larger_than", Long.class),
                optional(row, "smaller_than", Long.class));
        Current current = new Current(optional(row, "days", Integer.class), Instants.nullable(row, "date"),
                optional(row, "removes_markers", Boolean.class));
        Noncurrent noncurrent = new Noncurrent(optional(row, "noncurrent_days", Integer.class),
                optional(row, "kept_versions", Integer.class));
        return new LifecycleRule(row.getString("id"), row.getBoolean("is_enabled"), filter, current, noncurrent,
                optional(row, "upload_days", Integer.class));
    }

    private static <T> Optional<T> optional(ResultSet row, String column, Class<T> type) throws SQLException {
        return Optional.ofNullable(row.getObject(column, type));
    }
}
