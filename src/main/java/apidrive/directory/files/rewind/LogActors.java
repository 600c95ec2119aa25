package apidrive.directory.files.rewind;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.log.LoggedChange;

/** The actors of some rows of the log, as far as a caller may undo them. It does not learn of the others. */
public record LogActors(Map<UUID, Actor> byId) {
    public static final LogActors NONE = new LogActors(Map.of());

    private static final String DESCRIBE = """
            SELECT * FROM (SELECT id, max(owner::text)::uuid
                FROM unnest(?::uuid[], ?::uuid[], ?::uuid[], ?::uuid[]) AS logged (who, source, rewind, undone),
                     LATERAL (VALUES (who, who), (source, who), (rewind, who), (undone, NULL)) AS named (id, owner)
               WHERE id IS NOT NULL GROUP BY id) AS given (actor_id, logged_account),
            """ + Actor.DESCRIBE;

    /** Describes those actors of the rows that pass the test. */
    public static LogActors of(Database database, List<LoggedChange> rows, Predicate<Actor> mayUndo) {
        return new LogActors(database.inSnapshot(connection -> Sql.rows(connection, DESCRIBE, Actor::of,
                Sql.array(connection, "uuid", rows, row -> row.ids().account().orElse(null)),
                Sql.array(connection, "uuid", rows, row -> row.ids().source().orElse(null)),
                Sql.array(connection, "uuid", rows, row -> row.ids().rewind().orElse(null)),
                Sql.array(connection, "uuid", rows, row -> row.ids().undone().orElse(null))))
                .stream().filter(mayUndo).collect(Collectors.toMap(Actor::id, actor -> actor)));
    }

    /** Returns the actors whose undo takes this row back: its credential or link, then its person; or its rewind. */
    public List<Actor> undoable(LoggedChange row) {
        return ids(row).filter(byId::containsKey).map(byId::get).toList();
    }

    /** Returns the actor of the undo that this row starts, unless it has ended. */
    public Optional<Actor> undone(LoggedChange row) {
        return row.ids().undone().map(byId::get).filter(actor -> actor.kind() != Actor.Kind.ENDED);
    }

    private static Stream<UUID> ids(LoggedChange row) {
        return Chart.CHANGES.contains(row.action())
                ? Stream.concat(row.ids().source().stream(), row.ids().account().stream())
                : row.ids().rewind().filter(_ -> row.action() == Action.REWIND).stream();
    }
}
