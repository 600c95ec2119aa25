package apidrive.directory.files.rewind;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.REWIND_RUNNING;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.log.ChangeTable;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.log.Fold;
import apidrive.directory.files.log.LoggedChange;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.rows.LockRows;
import apidrive.directory.files.version.FileVersion;

/**
 * Looks back at private spaces, and rewinds their folders. Thread-safe.
 *
 * <p>Methods throw FORBIDDEN unless the caller is the owner, a manager or an administrator, MALFORMED for a public
 * space or a moment outside the history, and FILE_NOT_FOUND. An {@link Undo} is also open to the owner of its actor,
 * wherever that person may change files. For it, a moment before the history means the start of the history.
 */
public final class Rewinds {
    /** A comparison reads the whole folder, about 30,000 files a second. */
    private static final Duration MAX_COMPARISON = Duration.ofMinutes(10);
    /** How long the request itself runs steps, so that a small rewind has ended when the client gets its answer. */
    private static final Duration IN_REQUEST = Duration.ofSeconds(3);

    private static final String FIND = Rewind.SELECT + "WHERE name = ?";
    private static final String IS_STARTED_BY = FIND + " AND 'account ' || rewind.account = ANY (?)";
    private static final String START = """
            INSERT INTO directory.rewind AS last (space, path, new_path, moment, started_at, actor, client, account,
                                                  undone, may_break_locks)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?::uuid, ?::uuid, ?)
                ON CONFLICT (space) DO UPDATE
               SET (id, path, new_path, moment, started_at, actor, client, account, undone, steps, done, skipped,
                    batch_size, may_break_locks)
                   = (excluded.id, excluded.path, excluded.new_path, excluded.moment, excluded.started_at,
                      excluded.actor, excluded.client, excluded.account, excluded.undone, 0, 0, 0, excluded.batch_size,
                      excluded.may_break_locks)
             WHERE last.done = last.steps""";
    private static final String PLAN = Comparison.WITH_DIFFERENCE + """
            , planned AS (
                INSERT INTO directory.rewind_step (space, number, kind, depth, entry, parent, key, version)
                SELECT space, row_number() OVER (
                           ORDER BY array_position(ARRAY['leave', 'trash', 'place', 'revert'], kind), depth, entry),
                       steps.*
                  FROM given, LATERAL (
                       SELECT step, COALESCE(names - given.names, 0), entry, to_parent, to_key, NULL::integer
                         FROM difference WHERE step IS NOT NULL
                        UNION ALL
                       SELECT 'revert', 0, entry, NULL, NULL, version FROM difference WHERE is_reverted)
                       AS steps (kind, depth, entry, parent, key, version)
                 WHERE NOT EXISTS (%1$s)
                RETURNING number)
            UPDATE directory.rewind SET steps = (SELECT count(*) FROM planned) WHERE space = (SELECT space FROM asked)
            RETURNING steps, (SELECT min(obstacle) FROM (%1$s) AS obstacles)""".formatted(Comparison.OBSTACLES);

    @FunctionalInterface
    private interface Reading<T> {
        T from(Past past) throws SQLException;
    }

    /** What a rewind is asked to do. Two requests that are equal in this are the same rewind. */
    private record Order(FilePath folder, Instant moment, Optional<UUID> undone) {
    }

    private final Directory directory;
    private final Database database;
    private final Semaphore largeTree = new Semaphore(1);

    public Rewinds(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** Returns a page of the folder that had this path, without the files whose version has been removed since. */
    public Page<Entry> list(FilePath folder, Instant moment, Caller caller, Listing.Query query) {
        return read(folder, moment, caller, past -> past.list(folder, query));
    }

    /** Returns the version that was current in the file that had this path. */
    public FileVersion open(FilePath file, Instant moment, Caller caller) {
        return read(file, moment, caller, past -> past.version(file));
    }

    /** Returns the path that the entry with this {@linkplain Entry#id id} had, at or below {@code within}. */
    public FilePath path(FilePath within, long id, Instant moment, Caller caller) {
        return read(within, moment, caller, past -> past.pathOf(id).filter(within::contains))
                .orElseThrow(() -> FILE_NOT_FOUND.because("there was no file or folder with this id"));
    }

    /** Counts the changes of a folder by the hour, or those of the day that begins at {@code day} by the minute. */
    public Chart chart(FilePath folder, Optional<Instant> day, Caller caller) {
        Fold.catchUp(database, folder.space());  // counts the files of deleted folders
        return database.inSnapshot(connection -> Chart.of(Past.oldest(connection, folder.space(), caller,
                directory.now()), PathLookup.find(connection, folder, caller), day));
    }

    /** Returns what {@link #start} would change. */
    public Preview preview(FilePath folder, Instant moment, Caller caller, Preview.Query query) {
        return read(folder, moment, caller, past -> TimeLimit.extend(past.connection(),
                MAX_COMPARISON, _ -> Preview.of(compare(past, folder, caller), query)));
    }

    /**
     * Begins to rewind the folder that has or had this path, and runs its steps for a few seconds; {@link RewindJob}
     * runs the rest. Repeating the call meanwhile does no harm. Throws REWIND_RUNNING if the space has another rewind
     * that has not finished. Throws NO_FREE_SLOT if the disk is full.
     */
    public Rewind start(FilePath folder, Instant moment, Caller caller) {
        Instant now = directory.now();
        boolean needsParent = read(folder, moment, caller, past -> {
            Comparison comparison = compare(past, folder, caller);  // first, because it checks the rights and the path
            directory.room().requireNotFull();
            return needsParent(comparison, folder);
        });
        if (needsParent) {
            directory.createFolder(folder.parent(), caller);
        }
        return runBriefly(database.inTransactionByIndex(connection -> TimeLimit.extend(connection, MAX_COMPARISON,
                _ -> plan(Past.at(connection, folder.space(), caller, moment, now), folder, caller, now))));
    }

    /** Returns what {@link #startUndo} would change; at most 500 items for each effect. */
    public Preview previewUndo(FilePath folder, Instant moment, Undo undo, Caller caller, Preview.Query query) {
        return database.inSnapshot(connection -> TimeLimit.extend(connection, MAX_COMPARISON, _ -> {
            UndoScope scope = UndoScope.of(connection, folder, moment, undo, caller, directory.now());
            try (Tree tree = new Tree(scope, largeTree)) {
                UndoPlan.settle(tree, scope);
                return Preview.of(folder, UndoEffects.of(tree, scope.past()), query);
            }
        }));
    }

    /**
     * Begins to undo what an actor has changed in a folder after a moment, as {@link #start} begins a rewind. Also
     * throws NOT_FOUND for an unknown actor, MALFORMED if the changes are too many for the heap, and BUSY while this
     * node plans another large undo.
     */
    public Rewind startUndo(FilePath folder, Instant moment, Undo undo, Caller caller) {
        Instant now = directory.now();
        int space = database.inSnapshot(connection ->
                UndoScope.of(connection, folder, moment, undo, caller, now).past().space());
        directory.room().requireNotFull();
        UndoStart start =
                directory.change(Action.REWIND, folder, caller, change -> UndoStart.read(change.connection(), space));
        List<Step> steps = database.inSnapshot(connection -> TimeLimit.extend(connection, MAX_COMPARISON, _ -> {
            UndoScope scope = UndoScope.of(connection, folder, moment, undo, caller, now);
            try (Tree tree = new Tree(scope, largeTree)) {
                return UndoPlan.settle(tree, scope).toList();
            }
        }));
        return runBriefly(database.inTransactionByIndex(connection -> {
            // The rights may have ended during the planning.
            UndoScope scope = UndoScope.of(connection, folder, moment, undo, caller, now);
            Order order = new Order(folder, moment, Optional.of(scope.actor().id()));
            return begin(scope.past(), order, folder, caller, now, _ -> start.store(connection, space, steps));
        }));
    }

    /** Describes the actors that the caller may undo in these rows of a space's log; none in a public space. */
    public LogActors actorsOf(String space, List<LoggedChange> rows, Caller caller) {
        return FilePath.isPublic(space) ? LogActors.NONE : LogActors.of(database, rows,
                database.inSnapshot(connection -> UndoScope.mayUndo(connection, space, caller)));
    }

    private Rewind runBriefly(Rewind begun) {
        Rewind rewind = begun;
        long end = System.nanoTime() + IN_REQUEST.toNanos();
        try {
            while (!rewind.isFinished() && System.nanoTime() - end < 0) {
                rewind = Batch.runNext(directory, database, rewind);
            }
        } catch (ProblemException e) {
            if (e.problem() != BUSY) {  // the job runs the rest
                throw e;
            }
        }
        return rewind;
    }

    private Comparison compare(Past past, FilePath folder, Caller caller) throws SQLException {
        return Comparison.of(past, folder, caller, directory.room().bytes());
    }

    /**
     * Returns the running or last rewind of a space, also to the person who has started it. Throws NOT_FOUND if there
     * has been none.
     */
    public Rewind last(String space, Caller caller) {
        return database.inSnapshot(connection -> {
            if (!Sql.exists(connection, IS_STARTED_BY, space, caller.subjects(connection))) {
                Past.managedTop(connection, space, caller);
            }
            return find(connection, space);
        });
    }

    private <T> T read(FilePath path, Instant moment, Caller caller, Reading<T> reading) {
        return database.inSnapshot(connection ->
                reading.from(Past.at(connection, path.space(), caller, moment, directory.now())));
    }

    /**
     * Whether the folder's parent must be created first. If so, throws what {@link #plan} would, so that a refused
     * rewind changes nothing. One transaction for both would hold the lock of the space during the comparison.
     */
    private static boolean needsParent(Comparison comparison, FilePath folder) throws SQLException {
        if (comparison.target().entries().size() >= comparison.target().path().keys().size()) {
            return false;
        }
        Past past = comparison.past();
        Sql.first(past.connection(), FIND, Rewind::of, folder.space()).filter(last -> !last.isFinished())
                .ifPresent(running -> requireSame(running, new Order(folder, past.moment(), Optional.empty())));
        Optional<String> obstacle = TimeLimit.extend(past.connection(), MAX_COMPARISON, connection -> Sql.first(
                connection, Comparison.WITH_DIFFERENCE + Comparison.OBSTACLES, row -> row.getString(1),
                comparison.parameters()));
        if (obstacle.isPresent()) {
            throw Comparison.refusal(obstacle.get());
        }
        return true;
    }

    private Rewind plan(Past past, FilePath folder, Caller caller, Instant now) throws SQLException {
        Comparison comparison = compare(past, folder, caller);
        Order order = new Order(folder, past.moment(), Optional.empty());
        return begin(past, order, comparison.target().path(), caller, now, connection -> {
            Sql.each(connection, PLAN, row -> {
                if (row.getString(2) != null) {
                    throw Comparison.refusal(row.getString(2));
                }
            }, comparison.parameters());
            Past.managedTop(connection, folder.space(), caller);  // the right may have ended during the comparison
        });
    }

    /** Stores a new rewind with its steps, and logs it. Returns the same rewind instead if that is running. */
    private static Rewind begin(Past past, Order order, FilePath newPath, Caller caller, Instant now,
            Database.Step storeSteps) throws SQLException {
        Connection connection = past.connection();
        FilePath folder = order.folder();
        if (Sql.run(connection, START, past.space(), folder.toString(), newPath.toString(), order.moment(), now,
                caller.name(), caller.client(), caller.account().orElse(null), order.undone().orElse(null),
                LockRows.mayBreak(connection, folder.space(), caller)) == 0) {
            return requireSame(find(connection, folder.space()), order);
        }
        storeSteps.on(connection);
        Rewind rewind = find(connection, folder.space());
        if (!rewind.isFinished()) {
            Event start = Event.of(Action.REWIND, EntryPath.of(PathLookup.find(connection, folder, caller)))
                    .withDetail(past.moment().toString()).within(new Event.OfRewind(rewind.id(), order.undone()));
            ChangeTable.add(connection, caller, now, start);
        }
        return rewind;
    }

    private static Rewind requireSame(Rewind running, Order order) {
        if (!running.path().equals(order.folder()) || !running.undone().equals(order.undone())
                || Duration.between(running.moment(), order.moment()).abs().toMillis() > 0) {
            throw REWIND_RUNNING.because("this space is being rewound to " + running.moment() + ", and "
                    + running.done() + " of " + running.steps() + " steps are done; try again when that has finished");
        }
        return running;
    }

    private static Rewind find(Connection connection, String space) throws SQLException {
        return Sql.first(connection, FIND, Rewind::of, space)
                .orElseThrow(() -> NOT_FOUND.because("this space has never been rewound"));
    }
}
