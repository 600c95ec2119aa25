package apidrive.api.admin.network;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/** Reads the heal queue in pages, for the admin page. */
public final class HealTable {
    private static final String PAGE = """
            SELECT chunk, node, copies_known, attempts, created_at, due_at, last_error
              FROM apidrive_view.heal_queue
             WHERE (chunk, node) > (?, ?) AND %s
             ORDER BY chunk, node LIMIT ?""";

    /**
     * A missing copy.
     *
     * @param node      the node that needs the copy
     * @param known     the number of copies that the queue knows of
     * @param attempts  the number of attempts to create the copy
     * @param lastError the error of the last failed attempt; empty if none has failed
     */
    public record Row(ChunkId chunk, NodeId node, int known, int attempts, Instant createdAt, Instant dueAt,
            Optional<String> lastError) {
    }

    private final Database database;

    public HealTable(Database database) {
        this.database = database;
    }

    /**
     * Returns at most {@code limit} rows after the given key, sorted by chunk and node. With {@code failing}, returns
     * only rows with an error.
     */
    public List<Row> page(ChunkId afterChunk, NodeId afterNode, boolean failing, int limit) {
        return database.rows(PAGE.formatted(failing ? "last_error IS NOT NULL" : "true"), HealTable::row,
                afterChunk.uuid(), afterNode.uuid(), limit);
    }

    private static Row row(ResultSet row) throws SQLException {
        return new Row(new ChunkId(row.getObject(1, UUID.class)), new NodeId(row.getObject(2, UUID.class)),
                row.getInt(3), row.getInt(4), Instants.instant(row, 5), Instants.instant(row, 6),
                Optional.ofNullable(row.getString(7)));
    }
}
