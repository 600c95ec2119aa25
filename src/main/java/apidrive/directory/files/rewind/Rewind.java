package apidrive.directory.files.rewind;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;

/**
 * The running or last rewind of a space.
 *
 * @param id      names it as an {@link Actor}, whose changes can be undone
 * @param undone  the actor whose changes go back; empty if those of all do
 * @param path    of the folder when the rewind began
 * @param newPath of the folder afterwards; differs if it was renamed or moved since {@code moment}
 * @param starter stands for the client that began it, as the author of its changes
 * @param steps   one for each entry that moves, and one for each file that gets an earlier content
 * @param skipped those of the steps that are done which other changes or locks have made impossible
 */
public record Rewind(UUID id, Optional<UUID> undone, FilePath path, FilePath newPath, Instant moment,
        Instant startedAt, Caller starter, boolean mayBreakLocks, int steps, int done, int skipped) {

    /** A query whose rows {@link #of} reads. */
    static final String SELECT = "SELECT name, rewind.* FROM directory.rewind JOIN directory.space USING (space) ";

    static Rewind of(ResultSet row) throws SQLException {
        String space = row.getString("name");
        Caller starter = new Caller(row.getString("actor"), row.getString("client"), true,
                Optional.ofNullable(row.getObject("account", UUID.class)), Optional.empty(), List.of());
        return new Rewind(row.getObject("id", UUID.class), Optional.ofNullable(row.getObject("undone", UUID.class)),
                FilePath.parse(space, row.getString("path")),
                FilePath.parse(space, row.getString("new_path")), Instants.instant(row, "moment"),
                Instants.instant(row, "started_at"), starter, row.getBoolean("may_break_locks"), row.getInt("steps"),
                row.getInt("done"), row.getInt("skipped"));
    }

    public boolean isFinished() {
        return done == steps;
    }

    /** The moment to which {@link #path} must be rewound in order to undo this rewind. */
    public Instant undoMoment() {
        return startedAt.minus(1, ChronoUnit.MICROS);
    }
}
