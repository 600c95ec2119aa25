package apidrive.backup.restore;

import java.util.List;

import apidrive.chunk.Lease;
import apidrive.chunk.LeaseClock;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Database;
import apidrive.common.sql.ExternalDisk;
import apidrive.postgres.database.NodeDatabase;

/** Stores chunks straight into the database of a node that is not running. Repair spreads them when others join. */
final class OneNode implements ChunkTarget {
    private final Lease lease;
    private final LeaseClock clock;
    private final PostgresChunkStore store;

    OneNode(NodeConfig config, NodeDatabase node) {
        Database database = new Database(node.runner());
        this.lease = new Lease(config.chunks().lifetime());
        this.clock = new LeaseClock(database);
        this.store = new PostgresChunkStore(database, node.disk().orElseGet(ExternalDisk::new),
                config.chunks().slots(), lease);
        store.createPartitionsAhead(clock.instant());
    }

    @Override
    public void store(List<RestoredChunk> chunks) {
        List<Put> puts = chunks.stream()
                .map(one -> Put.pinned(one.chunk(), one.copies(), List.of(), one.pin(), one.object())).toList();
        for (PutResult result : store.put(puts, lease.from(clock.instant()))) {
            result.refusal().ifPresent(problem -> {
                throw new CommandFailure(ExitCode.INCOMPLETE, "The node refused a chunk: " + problem.title()
                        + ". Give it more slots or disk space, and run the same command again.");
            });
        }
    }

    @Override
    public void close() {
        // the caller closes the database
    }
}
