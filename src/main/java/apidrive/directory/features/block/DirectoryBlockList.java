package apidrive.directory.features.block;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import apidrive.chunk.BlockList;
import apidrive.chunk.BlockList.Entry;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.release.SignedBlockList;
import apidrive.cluster.replication.ChunkBlocker;
import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.wire.ChunkId;
import apidrive.directory.base.connection.DirectoryConnection;

/**
 * Records the decisions of administrators in {@code directory.block}, and signs them. As a job on each full node, it
 * signs all rows at startup and in each new epoch, and adds them to the node's block list, where peers read them.
 */
public final class DirectoryBlockList implements ChunkBlocker.Recorder, Job {
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final int PAGE = 1_000;  // rows per step
    private static final String RECORD = """
            INSERT INTO directory.block AS known (chunk, version, is_blocked)
            VALUES (?, greatest(?, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint), ?)
                ON CONFLICT (chunk) DO UPDATE
               SET version = greatest(known.version + 1, excluded.version), is_blocked = excluded.is_blocked
            RETURNING version""";
    private static final String AFTER =
            "SELECT chunk, version, is_blocked FROM directory.block WHERE chunk > ? ORDER BY chunk LIMIT ?";

    private final Database database;
    private final DirectoryConnection connection;
    private final BlockList local;
    private long epoch;  // in which the job signs
    private ChunkId after = ChunkId.LOWEST;
    private boolean isDone;

    public DirectoryBlockList(DirectoryConnection connection, BlockList local) {
        this.database = connection.database();
        this.connection = connection;
        this.local = local;
    }

    @Override
    public Entry record(ChunkId id, boolean isBlocked, long minVersion) {
        DirectorySigner signer = connection.identity();
        long version = database.first(RECORD, row -> row.getLong(1), id.uuid(), minVersion, isBlocked).orElseThrow();
        return SignedBlockList.sign(signer, new Entry(id, version, isBlocked));
    }

    @Override
    public String name() {
        return "block-signatures";
    }

    @Override
    public String description() {
        return "Signs the block list again after the directory was restored, so that all servers accept it";
    }

    @Override
    public Duration step(Instant now) {
        if (!connection.isUp()) {
            return IDLE;
        }
        DirectorySigner signer = connection.identity();  // first, so that the rows are not of an earlier epoch
        if (signer.epoch() != epoch) {
            epoch = signer.epoch();
            after = ChunkId.LOWEST;
            isDone = false;
        }
        if (!isDone) {
            signPage(signer, now);
        }
        return isDone ? IDLE : Duration.ZERO;
    }

    private void signPage(DirectorySigner signer, Instant now) {
        List<Entry> page = database.rows(AFTER,
                row -> new Entry(new ChunkId(row.getObject(1, UUID.class)), row.getLong(2), row.getBoolean(3)),
                after.uuid(), PAGE);
        local.merge(page.stream().map(entry -> SignedBlockList.sign(signer, entry)).toList(), now);
        isDone = page.size() < PAGE;
        after = isDone ? after : page.get(PAGE - 1).id();
    }
}
