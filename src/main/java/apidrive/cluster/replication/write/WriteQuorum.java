package apidrive.cluster.replication.write;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.CHUNK_BLOCKED;
import static apidrive.common.problem.Problem.ID_TAKEN;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.common.problem.Problem.OBJECT_DELETED;
import static apidrive.common.problem.Problem.TOO_FEW_SERVERS;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;

/**
 * Counts the answers to one write, chooses fallback nodes, and decides whether the write succeeds. It sends nothing
 * itself. Thread-safe; the future completes outside of the lock.
 */
final class WriteQuorum {
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final int required;
    private final Set<NodeId> inFlight;
    private final Deque<NodeId> fallbacks;
    private final List<NodeId> stored = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<Problem> refusals = new ArrayList<>();
    private final CompletableFuture<List<NodeId>> acknowledged = new CompletableFuture<>();

    /**
     * Creates the quorum for a chunk that the caller sends to {@code targets}.
     *
     * @param required  copies that must be durable, 1 or more
     * @param fallbacks nodes that can replace a target, the best first
     */
    WriteQuorum(int required, Collection<NodeId> targets, Collection<NodeId> fallbacks) {
        this.required = required;
        this.inFlight = new HashSet<>(targets);
        this.fallbacks = new ArrayDeque<>(fallbacks);
    }

    /** Records that the copy on {@code node} is durable. */
    void onStored(NodeId node) {
        List<NodeId> copies;
        synchronized (this) {
            inFlight.remove(node);
            stored.add(node);
            copies = List.copyOf(stored);
        }
        if (copies.size() >= required) {
            acknowledged.complete(copies);
        }
    }

    /** Records that the node refused the chunk. */
    synchronized void onRefused(NodeId node, Problem reason) {
        inFlight.remove(node);
        failures.add(node + ": " + reason.title());
        refusals.add(reason);
    }

    /** Records that the call failed, so that it is unknown whether the node has the chunk. */
    synchronized void onFailed(NodeId node, Throwable failure) {
        inFlight.remove(node);
        failures.add(node + ": " + (failure instanceof ProblemException problem ? problem.detail() : "failed"));
    }

    /**
     * Returns another node that must get the chunk, if too few copies are durable or in flight. Fails the write if no
     * fallback is left. Call this until it is empty: after sending to the targets, and after each refusal or failure.
     */
    Optional<NodeId> nextFallback() {
        synchronized (this) {
            if (acknowledged.isDone() || stored.size() + inFlight.size() >= required) {
                return Optional.empty();
            }
            if (!fallbacks.isEmpty()) {
                return Optional.of(useFallback());
            }
        }
        acknowledged.completeExceptionally(failure());
        return Optional.empty();
    }

    /**
     * Returns a fallback node for each required copy that is not yet durable, or fewer if the fallbacks run out. Never
     * fails the write, because slow nodes may still answer.
     */
    synchronized List<NodeId> hedge() {
        int missing = acknowledged.isDone() ? 0 : required - stored.size();
        List<NodeId> nodes = new ArrayList<>();
        while (nodes.size() < missing && !fallbacks.isEmpty()) {
            nodes.add(useFallback());
        }
        return nodes;
    }

    /**
     * Completes with the nodes that have the chunk, once the quorum is reached. Fails with ID_TAKEN, CHUNK_BLOCKED,
     * OBJECT_DELETED, NO_FREE_SLOT, TOO_FEW_SERVERS or BUSY if it cannot be reached.
     */
    CompletableFuture<List<NodeId>> acknowledged() {
        return acknowledged;
    }

    private NodeId useFallback() {
        NodeId node = fallbacks.remove();
        inFlight.add(node);
        return node;
    }

    private synchronized RuntimeException failure() {
        if (failures.isEmpty()) {
            return TOO_FEW_SERVERS.because("this write needs copies on " + required + " servers, but only "
                    + (stored.size() + inFlight.size()) + " can be reached. Start the other servers, add a server, or "
                    + "ask for fewer acknowledgements (ack, APIDRIVE_ACK).");
        }
        String detail = "the chunk is stored on " + stored.size() + " of the " + required + " required servers ("
                + String.join("; ", failures) + ")";
        for (Problem permanent : List.of(ID_TAKEN, CHUNK_BLOCKED, OBJECT_DELETED)) {
            if (refusals.contains(permanent)) {
                return permanent.because(detail);
            }
        }
        if (refusals.size() < failures.size()) {
            return BUSY.because(detail, RETRY);
        }
        return NO_FREE_SLOT.because(detail + ". The slots or the disk of a server are full: delete files and empty "
                + "the trash, or ask the administrator for more space.");
    }
}
