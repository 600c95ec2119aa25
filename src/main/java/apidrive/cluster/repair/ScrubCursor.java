package apidrive.cluster.repair;

import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.wire.ChunkId;

/** Saves the position of a scrub in {@code scrub_cursor}. */
public final class ScrubCursor implements ScrubJob.Cursor {
    private static final String SELECT = "SELECT after, began FROM apidrive.scrub_cursor";
    private static final String UPSERT = """
            INSERT INTO apidrive.scrub_cursor (after, began) VALUES (?, ?)
                ON CONFLICT (only_one) DO UPDATE SET after = excluded.after, began = excluded.began""";

    private final Database database;

    public ScrubCursor(Database database) {
        this.database = database;
    }

    @Override
    public Optional<ScrubJob.Position> read() {
        return database.first(SELECT,
                row -> new ScrubJob.Position(new ChunkId(row.getObject(1, UUID.class)), Instants.instant(row, 2)));
    }

    @Override
    public void write(ScrubJob.Position position) {
        database.update(UPSERT, position.after().uuid(), position.began());
    }
}
