package apidrive.chunk.postgres;

import java.time.Instant;
import java.util.UUID;

import apidrive.chunk.ChunkStore;
import apidrive.chunk.ChunkStoreContract;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.PostgresHealQueue;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;

class PostgresChunkStoreTest extends ChunkStoreContract {
    private TestDatabase database;
    private PostgresChunkStore store;

    @Override
    public ChunkStore emptyStore(int slots) {
        close();
        database = TestDatabase.withPartitions(NOON);
        store = new PostgresChunkStore(new Database(database.runner()), slots, MONTH);
        store.createPartitionsAhead(NOON);
        return store;
    }

    @Override
    public HealQueue heals() {
        return new PostgresHealQueue(new Database(database.runner()), new NodeId(new UUID(9, 9)));
    }

    @Override
    public void injectCollision(Chunk chunk) {
        database.execute("""
                INSERT INTO apidrive.chunk (id, stored_at, leased_until, expiry_partition, size, digest)
                VALUES ('%s', now(), '2026-03-31T12:00:00Z',
                        (SELECT min(expiry_partition) FROM apidrive.expiry_partition), 1,
                        sha256('other bytes'))""".formatted(chunk.id()));
    }

    @Override
    public void createPartitions(Instant now) {
        store.createPartitionsAhead(now);
    }

    @AfterEach
    void close() {
        if (database != null) {
            database.close();
            database = null;
        }
    }
}
