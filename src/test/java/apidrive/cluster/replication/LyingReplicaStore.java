package apidrive.cluster.replication;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.chunk.BlockList;
import apidrive.chunk.Summary;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.release.Release;
import apidrive.cluster.replication.replica.HintAck;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;

/** A dishonest node: it confirms chunks that it discards, returns wrong bytes, and hides chunks that it has. */
final class LyingReplicaStore implements ReplicaStore {
    private static final Duration ABSURD = Duration.ofDays(20_000);

    private final ReplicaStore honest;
    private final Timeline timeline;
    private final DirectorySigner signer;

    LyingReplicaStore(ReplicaStore honest, Timeline timeline, DirectorySigner signer) {
        this.signer = signer;
        this.honest = honest;
        this.timeline = timeline;
    }

    @Override
    public List<Optional<Problem>> store(List<Replica> replicas) {
        return replicas.stream().map(_ -> Optional.<Problem>empty()).toList();
    }

    @Override
    public void acknowledgeHints(List<HintAck> copies) {
    }

    @Override
    public Map<ChunkId, Replica> fetch(Collection<ChunkId> ids, boolean forUser) {
        Map<ChunkId, Replica> found = new HashMap<>();
        for (ChunkId id : ids) {
            byte[] wrong = new byte[1 + timeline.random.nextInt(20)];
            timeline.random.nextBytes(wrong);
            found.put(id, Replica.ofStored(Chunk.of(wrong), 8, ABSURD));
        }
        return timeline.chance(0.5) ? found : Map.of();
    }

    @Override
    public List<LeaseInfo> leases(Collection<ChunkId> ids) {
        return timeline.chance(0.7) ? ids.stream().map(id -> new LeaseInfo(id, 3, ABSURD)).toList() : List.of();
    }

    @Override
    public List<Summary> summaries(Collection<IdPrefix> within, int bits) {
        return timeline.chance(0.5) ? List.of() : honest.summaries(within, bits).stream()
                .map(summary -> new Summary(summary.prefix(), summary.copies(), summary.count(),
                        timeline.random.nextLong())).toList();
    }

    @Override
    public List<LeaseInfo> list(Collection<IdPrefix> within, ChunkId after) {
        return timeline.chance(0.5) ? List.of() : honest.list(within, after).stream()
                .map(leased -> new LeaseInfo(leased.id(), leased.copies(), ABSURD, leased.pins()))
                .collect(Collectors.toList());
    }

    @Override
    public void renew(List<LeaseInfo> leases) {
    }

    @Override
    public Set<ChunkId> addOwners(Map<ChunkId, Set<String>> owners) {
        return owners.keySet();
    }

    @Override
    public Set<ChunkId> pin(Map<ChunkId, Set<UUID>> pins) {
        return timeline.chance(0.7) ? pins.keySet() : Set.of();
    }

    @Override
    public Set<UUID> pins(ChunkId id, UUID after) {
        return Set.of();
    }

    @Override
    public void block(List<BlockList.Entry> entries) {
    }

    @Override
    public List<BlockList.Entry> blocks(ChunkId after) {
        return List.of();
    }

    @Override
    public void release(Release release) {
    }

    @Override
    public Release released(List<UUID> pins) {
        return Release.sign(signer, timeline.chance(0.5) ? List.of() : pins);
    }
}
