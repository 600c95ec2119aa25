package apidrive.replication.write;

import static apidrive.problem.Problem.BUSY;
import static apidrive.problem.Problem.CHUNK_BLOCKED;
import static apidrive.problem.Problem.ID_TAKEN;
import static apidrive.problem.Problem.NO_FREE_SLOT;
import static apidrive.problem.Problem.OBJECT_DELETED;
import static apidrive.problem.Problem.TOO_FEW_SERVERS;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import apidrive.problem.Problem;
import apidrive.problem.ProblemException;
import apidrive.wire.NodeId;

/**
 * The state of one store: which nodes got the chunk, which have it, which stand-in replaces a node that fails, and when
 * the store is confirmed. It does not send anything itself.
 */
final class WriteQuorum {
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final int promised;
    private final Consumer<NodeId> send;
    private final Deque<NodeId> standIns;
    private final Set<NodeId> open = new HashSet<>();
    private final List<NodeId> holders = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final CompletableFuture<List<NodeId>> acknowledged = new CompletableFuture<>();
    private final List<Problem> refusals = new ArrayList<>();

    /**
     * The store is confirmed when {@code promised} copies, 1 or more, are durable. {@code send} sends the chunk to one
     * of {@code standIns}, in their order, for each node that fails; it must not wait for the answer.
     */
    WriteQuorum(int promised, Collection<NodeId> standIns, Consumer<NodeId> send) {
        this.promised = promised;
        this.standIns = new ArrayDeque<>(standIns);
        this.send = send;
    }

    /**
     * Notes that the chunk is being sent to these nodes. If they are fewer than promised, sends it to stand-ins, too.
     */
    void begin(Collection<NodeId> targets) {
        synchronized (this) {
            open.addAll(targets);
        }
        targets.forEach(send);
        fill();
    }

    /** Notes that the copy on this node is durable. */
    void kept(NodeId node) {
        List<NodeId> enough = null;
        synchronized (this) {
            open.remove(node);
            holders.add(node);
            if (holders.size() >= promised) {
                enough = List.copyOf(holders);
            }
        }
        if (enough != null) {
            acknowledged.complete(enough);
        }
    }

    /** Notes that the node refused the chunk. */
    void refused(NodeId node, Problem why) {
        synchronized (this) {
            open.remove(node);
            failures.add(node + ": " + why.title());
            refusals.add(why);
        }
        fill();
    }

    /** Notes that the call failed, so that it is unknown whether the node has the chunk. */
    void failed(NodeId node, Throwable why) {
        synchronized (this) {
            open.remove(node);
            failures.add(node + ": " + (why instanceof ProblemException told ? told.detail() : "failed"));
        }
        fill();
    }

    /** Sends the chunk to a stand-in for each node that has not answered yet. */
    void hurry() {
        for (int lacking = lacking(); lacking > 0; lacking--) {
            NodeId next;
            synchronized (this) {
                next = standIns.poll();
                if (next != null) {
                    open.add(next);
                }
            }
            if (next == null) {
                return;  // slow nodes may still answer
            }
            send.accept(next);
        }
    }

    /**
     * Completes with the nodes that have the chunk, once they are enough. Fails with ID_TAKEN, CHUNK_BLOCKED,
     * OBJECT_DELETED, NO_FREE_SLOT, TOO_FEW_SERVERS or BUSY if they cannot be.
     */
    CompletableFuture<List<NodeId>> acknowledged() {
        return acknowledged;
    }

    /**
     * Sends the chunk to stand-ins while too few nodes have it or may get it. Fails the store if no stand-in is left.
     */
    private void fill() {
        while (true) {
            NodeId next;
            synchronized (this) {
                if (acknowledged.isDone() || holders.size() + open.size() >= promised) {
                    return;
                }
                next = standIns.poll();
                if (next != null) {
                    open.add(next);
                }
            }
            if (next == null) {
                acknowledged.completeExceptionally(failure());
                return;
            }
            send.accept(next);
        }
    }

    /** Returns how many promised copies are not durable yet. */
    private synchronized int lacking() {
        return acknowledged.isDone() ? 0 : promised - holders.size();
    }

    private synchronized RuntimeException failure() {
        if (failures.isEmpty()) {
            return TOO_FEW_SERVERS.because("this write needs copies on " + promised + " servers, but only "
                    + (holders.size() + open.size()) + " can be reached. Start the other servers, add a server, or "
                    + "ask for fewer acknowledgements (ack, APIDRIVE_ACK).");
        }
        String told = "the chunk is kept on " + holders.size() + " of the " + promised + " servers promised ("
                + String.join("; ", failures) + ")";
        for (Problem everywhere : List.of(ID_TAKEN, CHUNK_BLOCKED, OBJECT_DELETED)) {
            if (refusals.contains(everywhere)) {
                return everywhere.because(told);
            }
        }
        return !refusals.isEmpty() && refusals.size() == failures.size() ? NO_FREE_SLOT.because(told)
                : BUSY.because(told, RETRY);
    }
}
