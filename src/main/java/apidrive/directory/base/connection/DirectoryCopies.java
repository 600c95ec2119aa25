package apidrive.directory.base.connection;

import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.sql.Database;

/**
 * How many PostgreSQL servers have the directory, as its primary tells the role of this node (PostgreSQL manual,
 * "Synchronous Replication").
 *
 * @param confirmed      the servers that have a commit before it is acknowledged, including the primary; at least 1
 * @param standbys       the standbys that stream from the primary now, synchronous or not; empty if programs receive
 *                       its write-ahead log, but the role lacks {@code pg_read_all_stats} to see what they are
 * @param unsafeSettings which of {@code fsync} and {@code synchronous_commit} are off, so that a crash of the primary
 *                       can lose acknowledged commits
 * @param lags           for each standby that streams, by its {@code application_name}, the bytes of the log that it
 *                       has yet to replay
 */
public record DirectoryCopies(int confirmed, OptionalInt standbys, List<String> unsafeSettings,
        Map<String, Long> lags) {
    /** Without the privilege, the state is null. A logical slot feeds another program, and is no copy. */
    private static final String READ = """
            SELECT current_setting('synchronous_standby_names'), current_setting('synchronous_commit'),
                   current_setting('fsync')::boolean, count(*) FILTER (WHERE state = 'streaming'),
                   count(*) FILTER (WHERE state IS NULL),
                   array_agg(ARRAY[application_name, GREATEST(0, pg_current_wal_lsn() - replay_lsn)::text])
                       FILTER (WHERE state = 'streaming' AND replay_lsn IS NOT NULL AND NOT pg_is_in_recovery())
              FROM pg_stat_replication
             WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE active_pid = pid AND slot_type = 'logical')""";
    private static final Set<String> WAITS_FOR_STANDBYS = Set.of("remote_write", "on", "remote_apply");
    /** As in {@code ANY 2 (a, b, c)}. A plain list of names stands for one standby. */
    private static final Pattern COUNT = Pattern.compile("(?i)\\s*(?:(?:ANY|FIRST)\\s+)?(\\d{1,9})\\s*\\(");

    /** Whether each commit waits for a standby, so that the loss of the primary loses nothing acknowledged. */
    public boolean isSynchronous() {
        return confirmed > 1;
    }

    /** The servers that have the directory, including the primary and standbys that may lag; a lower bound. */
    public int total() {
        return Math.max(confirmed, 1 + standbys.orElse(0));
    }

    static DirectoryCopies read(Database database) {
        return database.first(READ, DirectoryCopies::of).orElseThrow();
    }

    /** Returns how many standbys a commit waits for, given {@code synchronous_standby_names}. */
    static int standbysIn(String names) {
        Matcher count = COUNT.matcher(names);
        if (count.lookingAt()) {
            return Integer.parseInt(count.group(1));
        }
        return names.isBlank() ? 0 : 1;
    }

    private static DirectoryCopies of(ResultSet row) throws SQLException {
        String synchronousCommit = row.getString(2);
        List<String> unsafe = new ArrayList<>();
        if (!row.getBoolean(3)) {
            unsafe.add("fsync");
        }
        if (synchronousCommit.equals("off")) {
            unsafe.add("synchronous_commit");
        }
        int awaited = WAITS_FOR_STANDBYS.contains(synchronousCommit) ? standbysIn(row.getString(1)) : 0;
        return new DirectoryCopies(1 + awaited,
                row.getInt(5) > 0 ? OptionalInt.empty() : OptionalInt.of(row.getInt(4)), List.copyOf(unsafe),
                lags(row.getArray(6)));
    }

    private static Map<String, Long> lags(Array pairs) throws SQLException {
        return pairs == null ? Map.of() : Stream.of((String[][]) pairs.getArray())
                .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> Long.valueOf(pair[1]), Math::max));
    }
}
