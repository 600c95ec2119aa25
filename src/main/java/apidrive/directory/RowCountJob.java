package apidrive.directory;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.log.ChangeTable;
import apidrive.directory.right.Caller;

/**
 * Corrects the {@link RowUsage} of spaces, one in each step. It counts a space soon if the estimate has grown by an
 * eighth, is near the limit, or may be why uploads are refused; otherwise now and then, and never while it is small.
 * Before that, it shortens the log of a space that has used three quarters of its limit.
 */
public final class RowCountJob implements Job {
    private static final Duration IDLE = Duration.ofSeconds(2);
    private static final Duration LONG_REST = Duration.ofMinutes(10);
    // Pauses are multiples of the time that a count took, so that large spaces do not keep the database busy.
    private static final int PAUSE_FACTOR = 4;
    private static final int SHORT_REST_FACTOR = 20;
    private static final int LONG_REST_FACTOR = 1_000;
    private static final Duration MAX_COUNT = Duration.ofHours(1);  // other statements end after a minute

    /** A count is urgent once the added bytes have taken half of the room that was left for links and shares. */
    private static final String CANDIDATES = """
            SELECT space, account IS NULL, counted + added >= row_limit * 0.75, is_urgent
              FROM directory.space JOIN directory.row_usage USING (space),
                   LATERAL (SELECT added > counted / 8 + 1e6 OR counted + 2 * added >= row_limit * %s
                                   OR name = ANY (?)) AS a (is_urgent)
             WHERE is_urgent OR counted + added > row_limit / 16""".formatted(RowUsage.OTHERS_ADD);
    /**
     * Reads the reported bytes in the same snapshot as the rows. The pieces after the first stripe of a content do
     * not count, because the quota limits them. Nor do the reads of administrators, which the owner cannot prevent.
     */
    private static final String COUNT = """
            SELECT added, (SELECT COALESCE(sum(%d + texts), 0) FROM (
                           SELECT space, %d * octet_length(key) + COALESCE(octet_length(attributes::text), 0) AS texts
                             FROM directory.entry WHERE parent IS NOT NULL
                 UNION ALL SELECT space, %s FROM directory.content AS used, LATERAL (
                                  SELECT media_type, headers, metadata, s3_tags FROM directory.version
                                   WHERE space = used.space AND content = used.content OFFSET 0) AS version
                 UNION ALL SELECT space, 0 FROM directory.content
                 UNION ALL SELECT space, directory.text_bytes(change) FROM directory.change WHERE action <> 'read'
                 UNION ALL SELECT space, octet_length(path) FROM directory.trash
                 UNION ALL SELECT space, %s FROM directory.place WHERE since < until
                 UNION ALL SELECT space, 2 * octet_length(key) FROM directory.deleted_key
                 UNION ALL SELECT space, 0 FROM directory.lifecycle
                 UNION ALL SELECT space, octet_length(concat(id, prefix, tags)) FROM directory.lifecycle_rule
                 UNION ALL SELECT space, 0 FROM directory.right
                 UNION ALL SELECT space, COALESCE(octet_length(secret), 0) FROM directory.share
                 UNION ALL SELECT space, 0 FROM directory.origin WHERE kind = 'share'
                 UNION ALL SELECT space, octet_length(name) FROM directory.bucket_name
                 UNION ALL SELECT space, COALESCE(octet_length(policy), 0) FROM directory.open_bucket
                 UNION ALL SELECT space, octet_length(key) FROM directory.bucket_grant
                 UNION ALL SELECT space, octet_length(key) FROM directory.object_acl
                 UNION ALL SELECT space, 0 FROM directory.access_control
                 UNION ALL SELECT space, 0 FROM directory.tag
                 UNION ALL SELECT space, 0 FROM directory.entry_tag
                 UNION ALL SELECT space, octet_length(properties::text) FROM directory.dead_properties
                 UNION ALL SELECT space, octet_length(value) FROM directory.bucket_setting
                 UNION ALL SELECT space, octet_length(concat(bucket, key, headers, metadata, tags))
                             FROM directory.multipart_upload
                 UNION ALL SELECT space, 0 FROM directory.part
                 UNION ALL SELECT space, 0 FROM directory.piece_set
                 UNION ALL SELECT space, 0 FROM directory.piece WHERE stripe = 0) AS counted WHERE space = ?)
              FROM directory.row_usage WHERE space = ?"""
            .formatted(RowUsage.ROW_BYTES, RowUsage.NAME_COPIES, RowUsage.VERSION_TEXTS, RowUsage.PLACE_TEXTS);
    private static final String SAVE = """
            UPDATE directory.row_usage SET counted = ?, added = added - ?
             WHERE space = ? AND (counted <> ? OR added <> 0)""";

    /** A limited credential logs the name of its account, so it is no guest. Nor is a lifecycle rule. */
    private static final String BUSIEST_GUEST = """
            SELECT actor, sum(%d + directory.text_bytes(change)) FROM directory.change
             WHERE space = ? AND at > ? AND action <> 'read' AND actor <> ALL ('%s'::text || ARRAY(
                   SELECT person.name::text COLLATE "default" FROM directory.space, directory.account AS person
                    WHERE space = ? AND person.account = ANY (space.account
                          || ARRAY(SELECT member FROM directory.membership WHERE group_id = space.account))))
             GROUP BY actor ORDER BY 2 DESC LIMIT 1""".formatted(RowUsage.ROW_BYTES, Caller.LIFECYCLE.name());
    private static final String SAVE_GUEST = """
            UPDATE directory.row_usage SET (guest, guest_bytes) = (busiest.actor, busiest.bytes)
              FROM (SELECT) AS one_row LEFT JOIN (%s) AS busiest (actor, bytes) ON true
             WHERE space = ? AND (guest, guest_bytes) IS DISTINCT FROM (busiest.actor, busiest.bytes)"""
            .formatted(BUSIEST_GUEST);

    private record Candidate(int space, boolean isPublic, boolean isTight, boolean isUrgent) {
    }

    private record Count(long added, long bytes) {
    }

    private record LastCount(Instant at, Duration took) {
        static final LastCount NEVER = new LastCount(Instant.MIN, Duration.ZERO);

        Instant nextAt(boolean isUrgent) {
            return at.plus(isUrgent ? IDLE.plus(took.multipliedBy(SHORT_REST_FACTOR))
                    : LONG_REST.plus(took.multipliedBy(LONG_REST_FACTOR)));
        }
    }

    private final Database database;
    private final Supplier<Set<String>> overQuota;
    private final Map<Integer, LastCount> lastCounts = new HashMap<>();

    /** {@code overQuota} returns the names of the spaces whose uploads may be refused because room is short. */
    public RowCountJob(Database database, Supplier<Set<String>> overQuota) {
        this.database = database;
        this.overQuota = overQuota;
    }

    @Override
    public String name() {
        return "rows";
    }

    @Override
    public String description() {
        return "Counts the rows of spaces that have grown, or are near their limit";
    }

    @Override
    public Duration step(Instant now) {
        List<Candidate> candidates = database.rows(CANDIDATES, row ->
                new Candidate(row.getInt(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4)),
                (Object) overQuota.get().toArray(String[]::new));
        Optional<Candidate> due = candidates.stream().filter(space -> !nextAt(space).isAfter(now))
                .min(Comparator.comparing(this::nextAt));
        if (due.isEmpty()) {
            return IDLE;
        }
        Candidate space = due.get();
        long start = System.nanoTime();
        try {
            database.inTransactionByIndex(connection ->
                    TimeLimit.extend(connection, MAX_COUNT, same -> count(connection, space, now)));
        } finally {  // a space whose count fails must not come first again, or no other space is counted
            lastCounts.put(space.space(), new LastCount(now, Duration.ofNanos(System.nanoTime() - start)));
        }
        return lastCounts.get(space.space()).took().multipliedBy(PAUSE_FACTOR);
    }

    private Instant nextAt(Candidate space) {
        return lastCounts.getOrDefault(space.space(), LastCount.NEVER).nextAt(space.isUrgent());
    }

    /** Returns false if the space has been deleted. */
    private static boolean count(Connection connection, Candidate candidate, Instant now) throws SQLException {
        int space = candidate.space();
        if (candidate.isTight()) {
            ChangeTable.shorten(connection, space, now);
        }
        Optional<Count> count =
                Sql.first(connection, COUNT, row -> new Count(row.getLong(1), row.getLong(2)), space, space);
        if (!candidate.isPublic()) {  // after the long count, because it locks the row that writers report to
            Sql.run(connection, SAVE_GUEST, space, now.minus(ChangeTable.MIN_PRIVATE_RETENTION), space, space);
        }
        if (count.isPresent()) {
            Sql.run(connection, SAVE, count.get().bytes(), count.get().added(), space, count.get().bytes());
        }
        return count.isPresent();
    }
}
