package apidrive.directory.files.log;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Instants;
import apidrive.common.sql.PageLimit;
import apidrive.directory.files.change.Action;

/**
 * A row of the log, as far as a caller may see it.
 *
 * @param position its place in the log of its space, from 1
 * @param actor    name of the account, token, link or protocol; empty if the caller may not know it
 * @param entry    number of the file or folder; empty if the path had none
 * @param path     below the space; empty after a move to a place that the caller may not see
 * @param oldPath  the source of a move or copy; empty for other actions, or if the caller may not see it
 * @param detail   the recipient and rights of a share, the name of a tag or of a link's sender, or a lifecycle rule
 * @param files    the files whose place or content has changed
 */
public record LoggedChange(long position, Instant at, Optional<String> actor, Action action, Optional<Long> entry,
        boolean isFolder, Optional<String> path, Optional<String> oldPath, Optional<String> detail, long files,
        Ids ids) {
    /** The id of the credential, session or link that has made a row of {@code change}; null if there is none. */
    public static final String SOURCE = "COALESCE(credential, substring(actor FROM '^link ([0-9a-f-]{36})$')::uuid)";
    /** The detail of a row of {@code change}, with the present name of a share's recipient. */
    static final String DETAIL = """
            CASE WHEN action IN ('share', 'unshare') AND starts_with(detail, 'account ')
                 THEN 'account ' || directory.present_name(NULL, substring(detail FROM ' (.*) [[]'), at)
                      || substring(detail FROM ' [[].*') ELSE detail END""";

    /**
     * The ids by which a row can be undone. Not every caller that sees the row may know them.
     *
     * @param source of the credential, session or link
     * @param rewind of the rewind that the row starts, or is a step of
     * @param undone of the actor whose undo the row starts
     */
    public record Ids(Optional<UUID> account, Optional<UUID> source, Optional<UUID> rewind, Optional<UUID> undone) {
    }

    /** Reads the columns of {@code change} by their names, and {@link #SOURCE} as {@code source}. */
    public static LoggedChange of(ResultSet row) throws SQLException {
        return new LoggedChange(row.getLong("position"), Instants.instant(row, row.findColumn("at")),
                Optional.ofNullable(row.getString("actor")), Action.of(row.getString("action")),
                Optional.ofNullable(row.getObject("entry", Long.class)), row.getBoolean("is_folder"),
                Optional.ofNullable(row.getString("path")), Optional.ofNullable(row.getString("old_path")),
                Optional.ofNullable(row.getString("detail")), row.getLong("files"),
                new Ids(id(row, "account"), id(row, "source"), id(row, "rewind"), id(row, "undone")));
    }

    private static Optional<UUID> id(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, UUID.class));
    }

    /** The {@linkplain PageLimit#bytes(String) bytes} of its texts in an answer. */
    public int pageBytes() {
        return Stream.of(actor, path, oldPath, detail).flatMap(Optional::stream).mapToInt(PageLimit::bytes).sum();
    }
}
