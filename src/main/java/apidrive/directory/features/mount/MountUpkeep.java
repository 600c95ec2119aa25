package apidrive.directory.features.mount;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Makes the stored mounts follow a person's rights and folders. A new group or share gets a free name at the top, and
 * so does a mount that has lost its place. After the access has ended, a mount keeps its name for {@link #GRACE}.
 * The path that a restricted folder has left stays taken as long. Several requests may do this at once, with
 * what they have read earlier.
 *
 * @param ownSpace the name of the person's space
 */
record MountUpkeep(Database database, String ownSpace) {
    private static final Duration GRACE = Duration.ofDays(30);

    private static final String INSERT = """
            INSERT INTO directory.mount (space, target, target_space, name)
            SELECT ?, entry, space.space, new.name
              FROM unnest(?::bigint[], ?::text[], ?::text[]) AS new (entry, space_name, name)
              JOIN directory.space ON space.name = space_name
                ON CONFLICT DO NOTHING""";
    private static final String MOVE_TO_TOP =
            "UPDATE directory.mount SET parent = NULL, name = ? WHERE space = ? AND id = ? AND name = ?";
    private static final String SET_ENDED =
            "UPDATE directory.mount SET ended_at = CASE WHEN ? THEN now() END WHERE id = ANY (?::bigint[])";
    private static final String DELETE =
            "DELETE FROM directory.mount WHERE id = ANY (?::bigint[]) AND ended_at IS NOT NULL";
    private static final String RECORD_PATH = """
            WITH given AS (SELECT ?::integer AS holder, ?::bigint AS moved, ?::text AS new_path, ?::integer AS days),
            expired AS (DELETE FROM directory.former_mount_path USING given WHERE space = holder AND ends_at < now()),
            former AS (
                INSERT INTO directory.former_mount_path (space, target, ends_at, path)
                SELECT space, target, now() + make_interval(days => days), path FROM given, directory.mount
                 WHERE space = holder AND id = moved AND path <> new_path)
            UPDATE directory.mount SET path = new_path FROM given WHERE space = holder AND id = moved""";

    /** Returns whether the mounts must be read again. Usually there is nothing to do, which takes no statement. */
    boolean run(List<MountRow> rows, List<MountTarget> withoutMount) {
        List<MountRow> displaced = rows.stream().filter(MountRow::needsPlace).toList();
        List<MountRow> ended = new ArrayList<>();
        List<MountRow> resumed = new ArrayList<>();
        List<MountRow> expired = new ArrayList<>();
        Instant oldest = Instant.now().minus(GRACE);
        for (MountRow row : rows.stream().filter(MountRow::isPersonal).toList()) {
            if (row.target().isPresent()) {
                row.endedAt().ifPresent(_ -> resumed.add(row));
            } else if (row.endedAt().isEmpty()) {
                ended.add(row);
            } else if (row.endedAt().get().isBefore(oldest)) {
                expired.add(row);
            }
        }
        displaced.forEach(row -> database.run(connection -> moveToTop(connection, row)));
        for (MountRow row : rows) {
            row.newPath().ifPresent(path -> database.run(connection -> Sql.run(connection, RECORD_PATH,
                    MountSpace.lock(connection, row.holder()).number(), row.id(), path, GRACE.toDays())));
        }
        if (withoutMount.isEmpty() && ended.isEmpty() && resumed.isEmpty() && expired.isEmpty()) {
            return !displaced.isEmpty();
        }
        database.run(connection -> {
            MountSpace space = MountSpace.lock(connection, ownSpace);
            Sql.run(connection, SET_ENDED, true, Sql.array(connection, "bigint", ended, MountRow::id));
            Sql.run(connection, SET_ENDED, false, Sql.array(connection, "bigint", resumed, MountRow::id));
            Sql.run(connection, DELETE, Sql.array(connection, "bigint", expired, MountRow::id));
            insert(connection, space, withoutMount);
        });
        return true;
    }

    private static void insert(Connection connection, MountSpace space, List<MountTarget> targets)
            throws SQLException {
        if (!targets.isEmpty()) {
            List<String> names = MountNames.choose(connection, space, space.top(),
                    targets.stream().map(MountNames.Wish::ofNew).toList());
            Sql.run(connection, INSERT, space.number(), Sql.array(connection, "bigint", targets, MountTarget::entry),
                    Sql.array(connection, "text", targets, MountTarget::space),
                    connection.createArrayOf("text", names.toArray()));
        }
    }

    private static void moveToTop(Connection connection, MountRow row) throws SQLException {
        MountSpace space = MountSpace.lock(connection, row.holder());
        MountNames.Wish wish = MountNames.Wish.of(row.toMount(false));
        String name = MountNames.choose(connection, space, space.top(), List.of(wish)).get(0);
        Sql.run(connection, MOVE_TO_TOP, name, space.number(), row.id(), row.name());
    }
}
