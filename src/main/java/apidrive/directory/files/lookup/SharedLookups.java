package apidrive.directory.files.lookup;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.common.batch.Combiner;
import apidrive.common.sql.Database;
import apidrive.directory.base.connection.UnconfirmedReads;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.lookup.PathLookup.Request;

/**
 * Finds the paths of concurrent reads with one statement, in which each costs a quarter of what it costs alone. The
 * statement begins after all of them have arrived, so each sees every change and revocation before it. Only the reads
 * of one {@link Caller} share a statement, so that no client can delay another. Thread-safe.
 */
public final class SharedLookups {
    private static final int MAX_PATHS = 16;  // more would save little
    private static final Duration MAX_WAIT = Duration.ofMillis(20);  // ten times what a full statement takes

    /** A read that waits for a statement, and then its result. */
    static final class Queued {
        private final Request request;
        private final Optional<UnconfirmedReads> reads = UnconfirmedReads.current();
        private Optional<PathState> state = Optional.empty();

        Queued(FilePath path, Caller caller) {
            this.request = new Request(path, caller);
        }

        /** Empty if the statement has failed. */
        Optional<PathState> state() {
            return state;
        }
    }

    private final Database database;
    private final Combiner<Queued> combiner = new Combiner<>(MAX_PATHS, MAX_WAIT);

    public SharedLookups(Database database) {
        this.database = database;
    }

    /** Resolves a path like {@link PathState#find}, outside any transaction. Checks no rights. */
    public PathState find(FilePath path, Caller caller) {
        Queued own = new Queued(path, caller);
        combiner.run(caller, own, 1, this::lookUp);
        return own.state().orElseGet(() -> database.autocommit(alone -> PathState.find(alone, path, caller)));
    }

    /** Runs one statement, which asks for its reads when it has its connection. */
    void lookUp(Supplier<List<Queued>> waiting) {
        try (UnconfirmedReads.Others others = UnconfirmedReads.forOthers()) {
            List<PathState> states = database.autocommit(connection -> {
                waiting.get().forEach(queued -> queued.reads.ifPresent(others::add));
                return PathState.find(connection, waiting.get().stream().map(queued -> queued.request).toList());
            });
            for (int i = 0; i < states.size(); i++) {
                waiting.get().get(i).state = Optional.of(states.get(i));
            }
        }
    }
}
