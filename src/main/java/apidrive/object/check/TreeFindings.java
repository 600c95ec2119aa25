package apidrive.object.check;

import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.postgres.PostgresPins;
import apidrive.cluster.repair.RepairRequests;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.read.ReplicaLocator;
import apidrive.common.fsck.Finding;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import apidrive.object.PinnedObjects;

/**
 * Finds missing chunks, copies and pins of a tree. Copies and pins of a new object are not checked yet, because some
 * may still be on their way. Thread-safe.
 */
public final class TreeFindings {
    private static final Duration SETTLE_TIME = Duration.ofMinutes(1);

    /**
     * Findings that are valid only if the object still exists.
     *
     * @param unknown the number of chunks whose existence is unknown because a node is unreachable
     */
    record Result(List<Finding> findings, long unknown) {
    }

    private final ReplicatedChunks chunks;
    private final RepairRequests repairs;
    private final PostgresPins pins;

    public TreeFindings(ReplicatedChunks chunks, RepairRequests repairs, PostgresPins pins) {
        this.chunks = chunks;
        this.repairs = repairs;
        this.pins = pins;
    }

    /**
     * Checks the chunks of one object. {@code positions} describes their positions in the tree; {@code broken} are
     * chunks that are not valid in their position.
     */
    Result check(PinnedObjects.PinnedObject object, Map<ChunkId, String> positions, Set<ChunkId> broken,
            ReplicaLocator.Locations locations, Instant now) {
        boolean isSettled = object.storedAt().isBefore(now.minus(SETTLE_TIME));
        Set<ChunkId> unpinned = isSettled ? pins.lacking(object.pin(), positions.keySet()) : Set.of();
        List<Finding> findings = new ArrayList<>();
        long unknown = 0;
        for (Map.Entry<ChunkId, String> entry : positions.entrySet()) {
            ChunkId id = entry.getKey();
            String position = entry.getValue();
            Set<NodeId> present = locations.present().get(id);
            Set<NodeId> lacking = locations.lacking().get(id);
            if (present.isEmpty()) {
                Optional<Boolean> exists = locations.unreachable().isEmpty() ? exists(id) : Optional.empty();
                unknown += exists.isEmpty() ? 1 : 0;
                exists.filter(found -> !found).ifPresent(_ -> findings.add(finding(Finding.Kind.CHUNK_MISSING, id,
                        position + " is missing on all servers", null)));
            } else if (broken.contains(id)) {
                findings.add(finding(Finding.Kind.TREE_BROKEN, id, position + " is not part of a tree", null));
            }
            if (isSettled && !lacking.isEmpty()) {
                findings.add(finding(Finding.Kind.COPIES_MISSING, id,
                        position + " is missing on " + lacking.size() + " of its servers",
                        repairs.canRepair(lacking, present) ? () -> repairs.request(id, lacking, present) : null));
            }
            if (unpinned.contains(id)) {
                findings.add(finding(Finding.Kind.PIN_MISSING, id, position + " has lost its pin here",
                        () -> pin(id, object.pin())));
            }
        }
        return new Result(findings, unknown);
    }

    /** Whether any server has an undamaged copy of the chunk; empty if that is unknown. */
    private Optional<Boolean> exists(ChunkId id) {
        try {
            return Optional.of(chunks.info(id).isPresent());
        } catch (ProblemException _) {
            return Optional.empty();
        }
    }

    private void pin(ChunkId id, UUID pin) {
        if (!chunks.pin(List.of(id), pin).isEmpty()) {
            throw CHUNK_NOT_FOUND.because("no server that answers has the chunk " + id);
        }
    }

    private static Finding finding(Finding.Kind kind, ChunkId id, String detail, Runnable repair) {
        return new Finding(kind, id.toString(), detail, Optional.ofNullable(repair));
    }
}
