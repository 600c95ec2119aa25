package apidrive.http.limit;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

import apidrive.common.job.SleepingJob;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Counts the chunks that each client stores in the current period, and decides whether it may store more. Periods are
 * aligned to the Unix epoch. As a job, it adds its counts to the database and reads those of other WARs. Thread-safe.
 */
public final class UploadQuota implements SleepingJob {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final int BATCH = 1_000;  // clients per step
    private static final int KEPT_PERIODS = 2;

    private static final String SELECT = """
            SELECT chunks FROM apidrive.client_usage WHERE client = ?::cidr AND period_start = ?""";
    private static final String ADD = """
            INSERT INTO apidrive.client_usage AS usage (client, period_start, chunks) VALUES (?::cidr, ?, ?)
                ON CONFLICT (client, period_start) DO UPDATE SET chunks = usage.chunks + excluded.chunks
            RETURNING chunks""";
    private static final String DELETE_OLD = "DELETE FROM apidrive.client_usage WHERE period_start < ?";

    /** A client in a period. */
    private record Key(String client, Instant period) {
    }

    /** The usage of one client in one period. Guarded by its own monitor. */
    private static final class Count {
        private long saved;  // as of the last exchange with the database
        private long unsaved;
        private boolean touched = true;  // since the last exchange
        private boolean evicted;
    }

    private final Database database;
    private final InstantSource clock;
    private final ClientLimits limits;
    private final Duration period;
    private final Map<Key, Count> counts = new ConcurrentHashMap<>();

    public UploadQuota(Database database, InstantSource clock, ClientLimits limits, Duration period) {
        this.database = database;
        this.clock = clock;
        this.limits = limits;
        this.period = period;
    }

    /** Counts {@code chunks} against the client's limit if they fit. Returns empty if the client has no limit. */
    public Optional<Allowance> tryAcquire(String client, int chunks) {
        OptionalLong limit = limits.of(client);
        Instant now = clock.instant();
        Key key = new Key(client, periodOf(now));
        while (true) {
            Count count = count(key);
            synchronized (count) {
                if (!count.evicted) {
                    Allowance allowance = tryAcquire(count, chunks, limit.orElse(Long.MAX_VALUE),
                            Duration.between(now, key.period().plus(period)));
                    return limit.isPresent() ? Optional.of(allowance) : Optional.empty();
                }
            }
        }
    }

    public Duration period() {
        return period;
    }

    /** Returns the start of the period that contains {@code now}. */
    public Instant periodOf(Instant now) {
        long length = period.toMillis();
        return Instant.ofEpochMilli(Math.floorDiv(now.toEpochMilli(), length) * length);
    }

    @Override
    public String name() {
        return "quota";
    }

    @Override
    public String description() {
        return "Saves how much each address has stored, and reloads the limits";
    }

    /** Reloads the limits, evicts idle counts, saves one batch of counts, and deletes the rows of old periods. */
    @Override
    @SuppressWarnings("ModifyCollectionInEnhancedForLoop")  // the map is concurrent
    public Duration step(Instant now) {
        limits.refresh();
        List<Map.Entry<Key, Count>> unsaved = new ArrayList<>();
        for (Map.Entry<Key, Count> entry : counts.entrySet()) {
            synchronized (entry.getValue()) {
                if (entry.getValue().unsaved > 0) {
                    unsaved.add(entry);
                } else if (!entry.getValue().touched) {
                    entry.getValue().evicted = true;
                    counts.remove(entry.getKey());
                } else {
                    entry.getValue().touched = false;
                }
            }
            if (unsaved.size() == BATCH) {
                break;
            }
        }
        save(unsaved, now);
        return unsaved.size() == BATCH ? Duration.ZERO : INTERVAL;
    }

    private void save(List<Map.Entry<Key, Count>> entries, Instant now) {
        for (Map.Entry<Key, Count> entry : entries) {
            Count count = entry.getValue();
            long delta;
            synchronized (count) {
                delta = count.unsaved;
            }
            Key key = entry.getKey();
            long total = database.inTransaction(connection -> Sql.first(connection, ADD, row -> row.getLong(1),
                    key.client(), key.period(), delta).orElseThrow());
            synchronized (count) {
                count.saved = total;
                count.unsaved -= delta;
            }
        }
        Instant oldest = periodOf(now).minus(period.multipliedBy(KEPT_PERIODS));
        database.update(DELETE_OLD, oldest);
    }

    private Allowance tryAcquire(Count count, int chunks, long limit, Duration reset) {
        count.touched = true;
        long left = limit - count.saved - count.unsaved;
        boolean granted = chunks <= left;
        if (granted) {
            count.unsaved += chunks;
        }
        return new Allowance(granted, limit, Math.max(0, granted ? left - chunks : left), period, reset);
    }

    private Count count(Key key) {
        Count known = counts.get(key);
        if (known != null) {
            return known;
        }
        Count loaded = load(key);
        Count before = counts.putIfAbsent(key, loaded);
        return before == null ? loaded : before;
    }

    private Count load(Key key) {
        Count count = new Count();
        count.saved = database.autocommit(connection ->
                Sql.first(connection, SELECT, row -> row.getLong(1), key.client(), key.period()).orElse(0L));
        return count;
    }
}
