package apidrive.replication.write;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

import apidrive.chunk.ChunkInfo;
import apidrive.chunk.Lease;
import apidrive.problem.Problem;
import apidrive.replication.replica.ClusterView;
import apidrive.replication.replica.HintAck;
import apidrive.wire.NodeId;

/**
 * Sends one chunk to several nodes: to as many as promised at once, and to the others with the next call that goes
 * there.
 */
final class ReplicatedWrite {
    private final PendingWrite fresh;
    private final List<NodeId> holders;
    private final ClusterView network;
    private final ReplicaSender delivery;
    private final HintAcks receipts;
    private final ChunkInfo info;
    private final List<NodeId> confirmed = new ArrayList<>();
    private final Deque<NodeId> untold = new ArrayDeque<>();
    private final Set<NodeId> keepers = new HashSet<>();
    private final List<NodeId> unawaited = new ArrayList<>();
    private WriteQuorum spread;
    private NodeId noting;
    private NodeId noted;

    /** {@code holders} are the nodes that should have the chunk. */
    ReplicatedWrite(PendingWrite fresh, Lease lease, List<NodeId> holders, ClusterView network, ReplicaSender delivery, HintAcks receipts) {
        this.fresh = fresh;
        this.holders = holders;
        this.network = network;
        this.delivery = delivery;
        this.receipts = receipts;
        this.info = new ChunkInfo(fresh.chunk().id(), fresh.chunk().digest(), fresh.chunk().size(),
                fresh.pin().isPresent() ? Optional.empty() : Optional.of(lease.from(fresh.began()).until()));
    }

    /**
     * Sends the chunk to {@code targets}, and to one of {@code standIns} for each of them that fails, or that has not
     * answered when {@code later} runs its task.
     */
    CompletableFuture<WriteResult> to(List<NodeId> targets, List<NodeId> standIns, Executor later) {
        int promised = Math.min(fresh.writeConcern().ack(), network.size());
        spread = new WriteQuorum(promised, standIns, this::send);
        selfFirst(targets).stream().skip(promised).forEach(unawaited::add);
        noting = targets.contains(network.self()) || targets.isEmpty() ? network.self() : targets.get(0);
        spread.begin(targets);
        CompletableFuture<List<NodeId>> acknowledged = spread.acknowledged();
        if (!acknowledged.isDone()) {
            Hurry hurry = new Hurry(spread);
            acknowledged.whenComplete((nodes, failure) -> hurry.spread = null);
            later.execute(hurry);
        }
        return acknowledged.thenApply(nodes -> new WriteResult(info, selfFirst(nodes)));
    }

    private void send(NodeId node) {
        delivery.deliver(node, fresh, notes(node) ? owedBeside(node) : List.of(), !unawaited.contains(node))
                .whenComplete((refusal, thrown) -> arrived(node, refusal, thrown));
    }

    /** Whether the node notes which other nodes lack the chunk. A stand-in always does. */
    private synchronized boolean notes(NodeId node) {
        return node.equals(noting) || !holders.contains(node);
    }

    private synchronized List<NodeId> owedBeside(NodeId node) {
        return holders.stream().filter(holder -> !holder.equals(node) && !keepers.contains(holder)).toList();
    }

    private void arrived(NodeId node, Optional<Problem> refusal, Throwable thrown) {
        boolean isKept = thrown == null && refusal.isEmpty();
        if (isKept) {
            confirm(node);
        }
        noterAfter(node, isKept).ifPresent(this::tell);
        if (isKept) {
            spread.kept(node);
            return;
        }
        unawaited.forEach(delivery::hasten);
        if (thrown == null) {
            spread.refused(node, refusal.get());
        } else {
            spread.failed(node, thrown instanceof CompletionException && thrown.getCause() != null
                    ? thrown.getCause() : thrown);
        }
    }

    /** Removes the copy from the notes about missing copies, as soon as it is known which node has these notes. */
    private synchronized void confirm(NodeId node) {
        noted = noted == null && notes(node) ? node : noted;
        confirmed.add(node);
        if (noted != null) {
            confirmed.stream().filter(holder -> !holder.equals(noted))
                    .forEach(holder -> receipts.add(noted, new HintAck(info.id(), holder)));
            confirmed.clear();
        }
    }

    /** Returns a node that must note the missing copies, because the first one for this failed; usually empty. */
    private synchronized Optional<NodeId> noterAfter(NodeId node, boolean isKept) {
        if (isKept) {
            noting = notes(node) ? node : noting;
            keepers.add(node);
            untold.add(node);
        } else if (node.equals(noting)) {
            noting = null;
        }
        if (noting != null) {
            return Optional.empty();
        }
        noting = untold.poll();
        return Optional.ofNullable(noting);
    }

    /** Sends the chunk again, only so that the node notes the missing copies. */
    private void tell(NodeId node) {
        List<NodeId> owed = owedBeside(node);
        if (owed.isEmpty()) {
            return;
        }
        delivery.deliver(node, fresh, owed, true).whenComplete((refusal, thrown) -> {
            if (thrown != null || refusal.isPresent()) {
                noterAfter(node, false).ifPresent(this::tell);
            }
        });
    }

    private List<NodeId> selfFirst(List<NodeId> nodes) {
        List<NodeId> ordered = new ArrayList<>(nodes);
        if (ordered.remove(network.self())) {
            ordered.add(0, network.self());
        }
        return ordered;
    }

    /**
     * Sends the chunk to stand-ins if nodes have not answered. The reference is removed after the store was confirmed,
     * because it keeps the chunk in memory.
     */
    private static final class Hurry implements Runnable {
        private volatile WriteQuorum spread;

        private Hurry(WriteQuorum spread) {
            this.spread = spread;
        }

        @Override
        public void run() {
            WriteQuorum waiting = spread;
            if (waiting != null) {
                waiting.hurry();
            }
        }
    }
}
