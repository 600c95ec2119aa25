package apidrive.directory.features.store;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import apidrive.common.health.Check;
import apidrive.common.health.HealthChecks;
import apidrive.common.health.LatestCheck;
import apidrive.common.health.Topic;
import apidrive.common.job.SleepingJob;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.text.Phrases;

/**
 * Counts the failing stores and incomplete stripes of all spaces, for the admin page and the metrics. This is a job
 * because the count reads all pieces of the failing stores, which may take too long for a request. Thread-safe.
 */
public final class StoreProblemsJob implements SleepingJob {
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);
    private static final int PAUSE_FACTOR = 20;  // the job runs at most 5 % of the time
    private static final int NAMED_STORES = 3;
    /** A server without pieces and the object store are left out: other checks report that they are down. */
    private static final String FAILING = """
            SELECT store.name, space.name, error
              FROM directory.store LEFT JOIN directory.space USING (space)
             WHERE failing_since IS NOT NULL AND kind <> 'object_store'
               AND (kind <> 'server' AND NOT is_draining
                    OR EXISTS (SELECT FROM directory.piece WHERE piece.store = store.store))
             ORDER BY failing_since, store""";
    private static final String STRIPES = """
            SELECT count(*) FILTER (WHERE available >= needed), count(*) FILTER (WHERE available < needed),
                   count(*) FILTER (WHERE location = 'servers')
              FROM apidrive_view.incomplete_stripes AS stripes
              JOIN directory.piece_set AS sets ON (sets.space, sets.piece_set) = (space_number, stripes.piece_set)""";

    /** A store whose last health check failed. {@code space} is empty for a server or a shared store. */
    public record FailingStore(String name, Optional<String> space, String error) {
        String sentence() {
            return Phrases.sentence("“" + name + "”" + space.map(" of "::concat).orElse("") + ": " + error);
        }
    }

    /**
     * The problems of all spaces.
     *
     * @param stores     the one that has failed for the longest time is first
     * @param degraded   the number of stripes that lack a piece, but can be read
     * @param unreadable the number of stripes that cannot be read until a store is back
     * @param onServers  how many of both are stored on the drive's own servers
     */
    public record Problems(List<FailingStore> stores, long degraded, long unreadable, long onServers) {
        Check checkServers() {
            return onServers == 0 ? Check.ok("No piece is missing on the servers") : Check.warning(
                    Phrases.count(onServers, "part of files lacks", "parts of files lack") + " a piece on the servers",
                    "Start the server that is away, or add another, so that the pieces can be rebuilt.");
        }

        /** Unreadable pieces are only a warning, because their stores may be computers that sleep at night. */
        Check checkPieces() {
            if (unreadable > 0) {
                return Check.warning(Phrases.count(unreadable, "part", "parts") + " of files cannot be read",
                        "Too many of their pieces are damaged, or in stores that do not work. Bring those back.");
            }
            return degraded == 0 ? Check.ok("No piece of a file is missing") : Check.warning(
                    Phrases.count(degraded, "part of files lacks", "parts of files lack") + " a copy or piece",
                    "The files can still be read. Repair needs a working store with room for each missing piece.");
        }

        Check checkStores() {
            return stores.isEmpty() ? Check.ok("No store is failing") : Check.warning(
                    Phrases.count(stores.size(), "store does", "stores do") + " not work",
                    stores.stream().limit(NAMED_STORES).map(FailingStore::sentence).collect(Collectors.joining(" ")));
        }
    }

    private final Database database;
    private final BooleanSupplier isDirectoryUp;
    private final LatestCheck piecesCheck = new LatestCheck(Topic.PIECES);
    private final LatestCheck serversCheck = new LatestCheck(Topic.SERVER_PIECES);
    private final LatestCheck storesCheck = new LatestCheck(Topic.STORES);
    private volatile Optional<Problems> latest = Optional.empty();

    public StoreProblemsJob(Database database, BooleanSupplier isDirectoryUp, HealthChecks health) {
        this.database = database;
        this.isDirectoryUp = isDirectoryUp;
        health.add(Topic.PIECES, piecesCheck::get);
        health.add(Topic.SERVER_PIECES, serversCheck::get);
        health.add(Topic.STORES, storesCheck::get);
    }

    @Override
    public String name() {
        return "store-problems";
    }

    @Override
    public String description() {
        return "Counts the stores that fail and the stripes that lack pieces, for the overview and the metrics";
    }

    @Override
    public Duration step(Instant now) {
        if (!isDirectoryUp.getAsBoolean()) {
            latest = Optional.empty();
            return MIN_INTERVAL;
        }
        long begun = System.nanoTime();
        try {
            Problems problems = count();
            Duration pause = MIN_INTERVAL.plusNanos(PAUSE_FACTOR * (System.nanoTime() - begun));
            latest = Optional.of(problems);
            piecesCheck.set(problems.checkPieces(), pause);
            serversCheck.set(problems.checkServers(), pause);
            storesCheck.set(problems.checkStores(), pause);
            return pause;
        } catch (RuntimeException e) {
            latest = Optional.empty();
            List.of(piecesCheck, serversCheck, storesCheck).forEach(check -> check.fail(e));
            throw e;
        }
    }

    /** Returns the result of the last step; empty before the first one, and after one that failed. */
    public Optional<Problems> latest() {
        return latest;
    }

    private Problems count() {
        return database.autocommit(connection -> {
            List<FailingStore> stores = Sql.rows(connection, FAILING, row -> new FailingStore(row.getString(1),
                    Optional.ofNullable(row.getString(2)), row.getString(3)));
            return Sql.first(connection, STRIPES,
                    row -> new Problems(stores, row.getLong(1), row.getLong(2), row.getLong(3))).orElseThrow();
        });
    }
}
