package apidrive.directory.features.search;

import static apidrive.common.problem.Problem.TOO_LARGE;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.sql.TimeLimit;
import apidrive.common.wire.ChunkId;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.policy.Policies;
import apidrive.directory.files.log.Fold;
import apidrive.directory.files.lookup.PathLookup;

/**
 * Finds files and folders: in the caller's own and group spaces, in the shares that the caller has received, and in
 * {@code public} unless the drive is private. It leaves out the trash and encrypted spaces. Administrators have no
 * further rights here, because a passage would be a read that the owner's log does not show. All searches of a node
 * wait in one queue. Thread-safe.
 */
public final class Search {
    /** With less memory, the matches of a common word would lose their exact places, and be compared once more. */
    private static final String SETTINGS = "SET LOCAL work_mem = '32MB'";
    private static final Duration MAX_TIME = Duration.ofSeconds(10);
    /** After this, the newest changes of further spaces are left to the job. */
    private static final Duration MAX_CATCH_UP = Duration.ofSeconds(1);

    /**
     * A page of matches, the best first.
     *
     * @param next       where the next page begins; empty if there is none
     * @param isComplete false if the search ran out of time, so that matches may be missing
     */
    public record Result(List<Match> matches, Optional<Cursor> next, boolean isComplete, TextState contents) {
    }

    private final Database database;
    private final Policies policies;
    private final Predicate<ChunkId> isBlocked;

    /** {@code isBlocked} is the block list of this node; a file whose root is on it gives no passage. */
    public Search(Database database, Policies policies, Predicate<ChunkId> isBlocked) {
        this.policies = policies;
        this.database = database;
        this.isBlocked = isBlocked;
    }

    /**
     * Returns up to {@code limit} matches, and at most about 1 MiB of them. Throws FILE_NOT_FOUND if the
     * caller may not see the folder of the query.
     */
    public Result find(Query query, Caller caller, Cursor after, int limit) {
        Caller person = caller.withoutAdministration();
        Scope scope = database.inTransactionByIndex(connection -> query.folder().isPresent()
                ? Scope.ofFolder(connection, PathLookup.require(connection, query.folder().get(), person))
                : Scope.ofCaller(connection, person, !policies.current().isPrivate()));
        catchUp(scope.spaceNames(kind -> kind != Scope.Kind.SHARE));
        Fold.catchUpBriefly(database, scope.spaceNames(Scope.Kind.SHARE::equals).distinct().toList());
        return page(new Results(query, person, after, limit, isBlocked), scope);
    }

    /**
     * Returns the numbers of the entries that a query finds, in its order. The result is never cut short: this throws
     * TOO_LARGE if the query finds too much or takes too long.
     */
    public List<Long> find(TreeQuery query) {
        catchUp(query.tops().stream().map(TreeQuery.Top::space));
        return within(TimeLimit.OF_REQUEST, query::run)
                .orElseThrow(() -> TOO_LARGE.because("the search took too long; search in a smaller folder"));
    }

    /** If shares or {@code public} use up the time, the caller still gets the matches in its own spaces. */
    private Result page(Results results, Scope scope) {
        Cursor first = results.position();
        TextState contents = database.inTransactionByIndex(scope::textState);
        Optional<Page<Match>> page = within(MAX_TIME, connection -> results.fill(connection, scope));
        boolean isComplete = page.isPresent();
        if (!isComplete && results.position().equals(first) && !scope.own().equals(scope)) {
            page = within(MAX_TIME, connection -> results.fill(connection, scope.own()));
        }
        boolean hasNext = page.map(Page::hasMore).orElse(!results.position().equals(first));
        return new Result(results.matches(), hasNext ? Optional.of(results.position()) : Optional.empty(), isComplete,
                contents);
    }

    /** Brings the index of names up to date, so that a file is found right after its upload. */
    private void catchUp(Stream<String> spaces) {
        long end = System.nanoTime() + MAX_CATCH_UP.toNanos();
        spaces.distinct().takeWhile(_ -> System.nanoTime() - end < 0)
                .forEach(space -> Fold.catchUp(database, space));
    }

    /** Runs a search in one snapshot; returns empty if it times out. */
    private <T> Optional<T> within(Duration time, Database.Work<T> search) {
        try {
            return Optional.of(database.inSnapshot(connection -> {
                Sql.run(connection, SETTINGS);
                TimeLimit.setStatementTimeout(connection, time);
                return TimeLimit.run(connection, time, search);
            }));
        } catch (SqlFailure e) {
            if (e.is(SqlFailure.QUERY_CANCELED)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
