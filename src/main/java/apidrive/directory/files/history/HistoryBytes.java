package apidrive.directory.files.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;

/** The bytes that only the history of a space uses: those of earlier versions, and those of the trash. */
public record HistoryBytes(long versions, long trash) {
    private static final String ESTIMATED = """
            SELECT space, now(), (directory.balance('space ' || space)).files, %s,
                   (SELECT (SELECT bytes FROM directory.total WHERE space = bin.space AND entry = bin.entry)
                      FROM directory.entry AS bin WHERE space = space.space AND parent IS NULL AND key = 'trash/')
                   - COALESCE((SELECT hidden_bytes FROM directory.space_history WHERE space = space.space), 0)
              FROM directory.space WHERE name = ? AND account IS NOT NULL""".formatted(History.ESTIMATE);

    private record Estimated(int space, Instant at, long files, long bytes, long trash) {
    }

    /**
     * Returns the size of the history; zeros for a public or unknown space. A space that fits one page is counted. The
     * figures of a larger one are {@linkplain History#ESTIMATE estimates}, and its trash has only the newest version
     * of each file. The transaction must prefer indexes.
     */
    public static HistoryBytes of(Connection connection, String space) throws SQLException {
        Estimated found = Sql.first(connection, ESTIMATED, row -> new Estimated(row.getInt(1),
                Instants.instant(row, 2), row.getLong(3), row.getLong(4), row.getLong(5)), space).orElse(null);
        if (found == null) {
            return new HistoryBytes(0, 0);
        }
        if (found.files() < HistoryCount.PAGE) {
            HistoryCount count = new HistoryCount(found.space(), found.at());
            count.readPage(connection, found.at());
            return new HistoryBytes(count.bytes() - count.trashBytes(), count.trashBytes());
        }
        long trash = Math.max(0, Math.min(found.trash(), found.bytes()));
        return new HistoryBytes(found.bytes() - trash, trash);
    }
}
