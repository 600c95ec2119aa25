package apidrive.directory.files.rewind;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;

/**
 * Which rows of the log an undo takes back, and where its caller may change files.
 *
 * @param past    the space, at the moment after which the rows count
 * @param folder  the folder in which they count
 * @param rewinds those whose steps count as the actor's: the rewinds that it has started, the earlier undos of the
 *                same changes, and their undos. So an undo can be repeated, also with an earlier moment
 * @param grants  the caller's rights in the space
 */
record UndoScope(Past past, Found folder, Actor actor, Undo undo, List<UUID> rewinds, List<Grant> grants) {
    /** Rights to an entry and all that it contains. They do not reach what was changed before {@code since}. */
    record Grant(long entry, Rights rights, Instant since) {
        static Grant all(long top) {
            return new Grant(top, Rights.ALL, Instant.MIN);
        }
    }

    /** Whether a row of {@code change} is to be undone, given the columns of {@link #GIVEN}. */
    static final String HAS_ROW = """
            ((%s OR change.rewind = ANY (rewinds))
             AND (is_top OR folder = ANY (folders || change.entry || old_folders))) IS TRUE"""
            .formatted(Actor.HAS_ROW);
    /** A table of one row, with the {@link #parameters}. */
    static final String GIVEN = """
            given AS (
                SELECT ?::integer AS here, ?::timestamptz AS moment, ?::bigint AS folder, ?::boolean AS is_top,
                       ?::uuid AS actor_id, ?::text AS person, ?::uuid[] AS rewinds, ?::bigint[] AS chosen,
                       ?::boolean AS is_all_chosen)""";

    private static final String REWINDS = """
            WITH RECURSIVE started AS (
                SELECT rewind, undone, detail::timestamptz AS moment, %s AS is_of_actor
                  FROM directory.change, (SELECT ?::uuid, ?::text) AS given (actor_id, person)
                 WHERE space = ? AND at > ? AND action = 'rewind' AND rewind IS NOT NULL),
            counted (id) AS (
                SELECT * FROM (SELECT ?::uuid UNION SELECT rewind FROM started WHERE is_of_actor) AS first
                 UNION
                SELECT rewind FROM counted JOIN started ON undone = id AND moment >= ?)
            SELECT id FROM counted""".formatted(Actor.HAS_ROW);
    private static final String GRANTS = """
            SELECT * FROM directory.right_in_force LEFT JOIN directory.share USING (space, entry, subject)
             WHERE space = ? AND subject = ANY (?)""";

    /**
     * A moment before the history means its start. Throws FORBIDDEN unless the caller manages the space, or owns the
     * actor and may change something there. Throws NOT_FOUND for an unknown actor, FILE_NOT_FOUND and MALFORMED.
     */
    static UndoScope of(Connection connection, FilePath path, Instant moment, Undo undo, Caller caller, Instant now)
            throws SQLException {
        Found top = Past.top(connection, path.space(), caller);
        boolean isManager = Past.mayLookBack(connection, top, caller);
        List<Grant> grants = isManager ? List.of(Grant.all(top.last())) : grants(connection, top, caller);
        if (grants.stream().noneMatch(grant -> grant.rights().has(Right.CHANGE))) {
            throw FORBIDDEN.because("you can undo changes only where you may change files");
        }
        Actor actor = Actor.find(connection, undo.actor());
        if (!isManager && !actor.belongsTo(caller)) {
            throw FORBIDDEN.because("you can undo your own devices, keys and links; for those of other people, ask "
                    + "the owner of these files, or a manager of their group");
        }
        Past past = Past.atOrAfter(connection, top, moment, now);
        List<UUID> rewinds = Sql.rows(connection, REWINDS, Sql::uuid, actor.id(), actor.person(), top.space(),
                past.moment(), actor.id(), moment);
        return new UndoScope(past, path.isTop() ? top : PathLookup.require(connection, path, caller), actor, undo,
                rewinds, grants);
    }

    /** Returns the test whether {@link #of} accepts an actor in this private space. */
    static Predicate<Actor> mayUndo(Connection connection, String space, Caller caller) throws SQLException {
        Found top = Past.top(connection, space, caller);
        boolean isManager = Past.mayLookBack(connection, top, caller);
        boolean mayChange = grants(connection, top, caller).stream().anyMatch(one -> one.rights().has(Right.CHANGE));
        return actor -> isManager || (mayChange && actor.belongsTo(caller));
    }

    private static List<Grant> grants(Connection connection, Found top, Caller caller) throws SQLException {
        return Sql.rows(connection, GRANTS, row -> new Grant(row.getLong("entry"), Rights.of(row),
                Instants.nullable(row, "created_at").orElse(Instant.MIN)), top.space(), caller.subjects(connection));
    }

    /** The values for {@link #GIVEN}, followed by those for the rest of the statement. */
    Object[] parameters(Object... more) throws SQLException {
        Connection connection = past.connection();
        return Stream.concat(Stream.of(past.space(), past.moment(), folder.last(), folder.path().isTop(), actor.id(),
                actor.person(), Sql.array(connection, "uuid", rewinds, id -> id),
                Sql.array(connection, "bigint", undo.chosen(), id -> id), undo.isAllChosen()), Stream.of(more))
                .toArray();
    }
}
