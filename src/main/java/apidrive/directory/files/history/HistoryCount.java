package apidrive.directory.files.history;

import static java.time.temporal.ChronoUnit.MICROS;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import com.google.common.math.LongMath;

/**
 * Counts the history of one space, a page of contents at a time. It leaves out what becomes history meanwhile, so the
 * result is never more than the history that the space had at the start. The calling method owns the transactions,
 * which must prefer indexes. For one thread.
 */
final class HistoryCount {
    /** Contents in one statement. */
    static final int PAGE = 250;

    private static final int MAX_CANDIDATES = 50_000;  // about 10 MB; removing more takes another count
    /** Comparing rows keeps the planner off the index that has the contents of all spaces. */
    private static final String CONTENTS = """
            SELECT content, size FROM directory.content
             WHERE (space, content) > (?, ?) AND space <= ? ORDER BY space, content LIMIT ?""";
    /**
     * The versions of some contents that have not expired, each current from {@code since} to {@code until}; the
     * latter is null unless it is history. {@code item} is the item of the trash that contains it.
     * The planner never runs a FULL JOIN as a nested loop, which would be quadratic with old statistics.
     */
    private static final String WITH_VERSIONS = """
            WITH RECURSIVE chosen AS (
                SELECT space, started, given.at, now, now - make_interval(days => history_days) AS horizon,
                       (SELECT entry FROM directory.entry
                         WHERE space = space.space AND parent IS NULL AND key = 'trash/') AS bin,
                       (SELECT entry FROM directory.entry
                         WHERE space = space.space AND parent IS NULL AND key = '/') AS top
                  FROM (SELECT ?::timestamptz, ?::timestamptz) AS given (started, at),
                       directory.guarded(given.at) AS guarded (now), directory.space
                 WHERE space = ?),
            stored AS MATERIALIZED (
                SELECT content, size, found.*, is_newest, CASE WHEN parent = bin THEN entry ELSE parent END AS start
                  FROM chosen, unnest(?::uuid[], ?::bigint[]) AS page (content, size),
                       LATERAL (SELECT entry, version, COALESCE(first_at, stored_at) AS since, retired_at
                                  FROM directory.version
                                 WHERE space = chosen.space AND content = page.content OFFSET 0) AS found,
                       LATERAL (SELECT parent, version = found.version AS is_newest FROM directory.entry
                                 WHERE space = chosen.space AND entry = found.entry LIMIT 1) AS file),
            above (start, entry, parent) AS (
                SELECT DISTINCT start, NULL::bigint, start FROM stored
                 UNION ALL
                SELECT start, step.* FROM above, chosen, LATERAL (
                       SELECT entry, parent FROM directory.entry
                        WHERE space = chosen.space AND entry = above.parent LIMIT 1) AS step
                 WHERE above.parent NOT IN (bin, top)),
            trashed AS (
                SELECT start, item.* FROM above, chosen, LATERAL (
                       SELECT entry AS item, ends_at, CASE WHEN ends_at < '%s' THEN deleted_at END AS deleted_at
                         FROM directory.trash WHERE space = chosen.space AND entry = above.entry LIMIT 1) AS item
                 WHERE above.parent = bin),
            placed AS MATERIALIZED (
                SELECT *, COALESCE(retired_at, deleted_at) AS until FROM stored FULL JOIN trashed USING (start)),
            kept AS (
                SELECT *, row_number() OVER same = 1 AS is_first,
                       count(*) FILTER (WHERE until IS NULL) OVER same AS uses,
                       size > 0 AND bool_and(until IS NOT NULL AND NOT (until > started AND until <= at)) OVER same
                           AS is_history,
                       max(until - since) OVER same AS lifetime, max(until) OVER same AS last,
                       count(deleted_at) OVER same > 0 AS is_trash
                  FROM placed, chosen WHERE (ends_at <= now OR retired_at <= horizon) IS NOT TRUE
                WINDOW same AS (PARTITION BY content))
            """.formatted(History.NO_END);
    private static final String MEASURE = WITH_VERSIONS + """
            SELECT content, size, is_first, uses, is_history, is_trash, last,
                   (extract(epoch FROM lifetime) * 1e6)::bigint AS lifetime_micros,
                   is_newest AND item IS NOT NULL AND deleted_at IS NULL AS is_hidden,
                   GREATEST(since, horizon) AS since,
                   CASE WHEN until IS NOT NULL THEN GREATEST(until, horizon) END AS until
              FROM kept""";
    private static final String VERSIONS = WITH_VERSIONS + """
            SELECT entry, version, content, item, deleted_at FROM kept
             WHERE is_history ORDER BY lifetime, last, content LIMIT ?""";

    /** A content, and its size in bytes. */
    record Content(UUID id, long size) {
    }

    /** A content of the history, with the longest time that a version of it was current, and the last such moment. */
    private record Candidate(Content content, Duration lifetime, Instant last) {
        static final Comparator<Candidate> FIRST_TO_GO = Comparator.comparing(Candidate::lifetime)
                .thenComparing(Candidate::last).thenComparing(candidate -> candidate.content().id());
    }

    private final int space;
    private final Instant started;
    private final NavigableSet<Candidate> candidates = new TreeSet<>(Candidate.FIRST_TO_GO);
    private final SizeOverTime sizes = new SizeOverTime();
    private UUID after = new UUID(0, 0);
    private boolean isInPage;
    private boolean isComplete;
    private long bytes;
    private long trashBytes;
    private long copiedBytes;
    private long hiddenBytes;

    HistoryCount(int space, Instant started) {
        this.space = space;
        this.started = started;
    }

    /** Counts the next page. Throws IllegalStateException if an earlier call has failed in the middle of its page. */
    void readPage(Connection connection, Instant now) throws SQLException {
        if (isInPage) {
            throw new IllegalStateException("the count of the history has lost its place");
        }
        List<Content> page = Sql.rows(connection, CONTENTS, row -> new Content(Sql.uuid(row), row.getLong(2)),
                space, after, space, PAGE);
        if (!page.isEmpty()) {
            // In batches, because a content can have millions of copies.
            Sql.eachInBatches(connection, MEASURE, this::add, started, now, space,
                    Sql.array(connection, "uuid", page, Content::id),
                    Sql.array(connection, "bigint", page, Content::size));
            after = page.getLast().id();
        }
        isInPage = false;
        isComplete = page.size() < PAGE;
    }

    /** Whether all pages have been read. Only then do the other methods return the figures of the space. */
    boolean isComplete() {
        return isComplete;
    }

    /** The size of the contents that only the history uses, without those that have been {@linkplain #take taken}. */
    long bytes() {
        return bytes;
    }

    /** The part of the history that the trash uses. */
    long trashBytes() {
        return trashBytes;
    }

    /** The part of the current bytes that takes no room, because copies share a content. */
    long copiedBytes() {
        return copiedBytes;
    }

    /** The size of the files that S3 delete markers hide. */
    long hiddenBytes() {
        return hiddenBytes;
    }

    SizeOverTime.Peak peak() {
        return sizes.peak();
    }

    /**
     * Takes the contents that go first out of the count, until they have {@code wanted} bytes. Returns at most a page,
     * and none when all that the count remembers have been taken.
     */
    List<Content> take(long wanted) {
        List<Content> taken = new ArrayList<>();
        long target = bytes - wanted;
        while (bytes > target && taken.size() < PAGE && !candidates.isEmpty()) {
            Content next = candidates.pollFirst().content();
            taken.add(next);
            bytes -= next.size();
        }
        return taken;
    }

    /** Returns at most {@code limit} versions of those contents that are still history, in the order of removal. */
    List<History.Version> versions(Connection connection, List<Content> contents, Instant now, int limit)
            throws SQLException {
        return Sql.rows(connection, VERSIONS, row -> new History.Version(row.getLong(1), row.getInt(2),
                row.getObject(3, UUID.class), row.getObject(4, Long.class), Instants.nullable(row, 5).orElse(null)),
                started, now, space, Sql.array(connection, "uuid", contents, Content::id),
                Sql.array(connection, "bigint", contents, Content::size), limit);
    }

    private void add(ResultSet version) throws SQLException {
        isInPage = true;
        long size = version.getLong("size");
        sizes.add(Instants.instant(version, version.findColumn("since")), size);
        Instants.nullable(version, version.findColumn("until")).ifPresent(until -> sizes.add(until, -size));
        hiddenBytes = LongMath.saturatedAdd(hiddenBytes, version.getBoolean("is_hidden") ? size : 0);
        if (version.getBoolean("is_first")) {
            addContent(version, size);
        }
    }

    private void addContent(ResultSet row, long size) throws SQLException {
        long copies = Math.max(0, row.getLong("uses") - 1);
        copiedBytes = LongMath.saturatedAdd(copiedBytes, LongMath.saturatedMultiply(copies, size));
        if (!row.getBoolean("is_history")) {
            return;
        }
        bytes += size;
        trashBytes += row.getBoolean("is_trash") ? size : 0;
        candidates.add(new Candidate(new Content(Sql.uuid(row), size),
                Duration.of(row.getLong("lifetime_micros"), MICROS), Instants.instant(row, row.findColumn("last"))));
        if (candidates.size() > MAX_CANDIDATES) {
            candidates.pollLast();
        }
    }
}
