package apidrive.postgres.raft;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import apidrive.common.wire.NodeId;
import io.microraft.RaftEndpoint;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;

/**
 * Sends Raft messages, one at a time and in order for each voter. Few messages wait for a voter that does not answer:
 * the oldest are dropped, and Raft repeats what is still needed. Thread-safe.
 */
final class Outbox implements Transport {
    private static final int MAX_WAITING = 8;

    private record Waiting(Voter receiver, RaftMessage message) {
    }

    private final SealedCalls calls;
    private final Supplier<Map<NodeId, URI>> fullNodes;
    /** Has a key for each voter to which a call is under way. */
    private final Map<UUID, Deque<Waiting>> queues = new HashMap<>();
    /** How each voter described itself last; this finds a node that has moved, before gossip does. */
    private final Map<UUID, Voter> senders = new ConcurrentHashMap<>();

    Outbox(SealedCalls calls, Supplier<Map<NodeId, URI>> fullNodes) {
        this.calls = calls;
        this.fullNodes = fullNodes;
    }

    void heardFrom(Voter sender) {
        senders.put(sender.id(), sender);
    }

    /** The voter with the newest URL that this node knows. */
    Voter locate(RaftEndpoint endpoint) {
        Voter voter = senders.getOrDefault(endpoint.getId(), Endpoint.voterOf(endpoint));
        return new Voter(voter.id(), voter.node(), fullNodes.get().getOrDefault(voter.node(), voter.url()));
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        Waiting waiting = new Waiting(locate(target), message);
        if (!target.equals(Endpoint.PLACEHOLDER) && !enqueue(waiting)) {
            transmit(waiting);
        }
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;  // MicroRaft asks only if followers may send snapshots
    }

    /** Sends a message past the queue; the future completes when the voter's node has received it. */
    CompletableFuture<Fields> sendNow(Voter receiver, RaftMessage message) {
        try {
            return calls.send(receiver.node(), receiver.url(), SealedCalls.MESSAGE,
                    MessageCodec.write(message).with("Receiver", receiver.id().toString()));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void transmit(Waiting waiting) {
        sendNow(waiting.receiver(), waiting.message())
                .whenComplete((answer, failure) -> next(waiting.receiver().id()).ifPresent(this::transmit));
    }

    /** Returns false if no call is under way; the caller must then transmit the message. */
    private synchronized boolean enqueue(Waiting waiting) {
        Deque<Waiting> queue = queues.putIfAbsent(waiting.receiver().id(), new ArrayDeque<>());
        if (queue == null) {
            return false;
        }
        if (queue.size() == MAX_WAITING) {
            queue.removeFirst();
        }
        return queue.add(waiting);
    }

    private synchronized Optional<Waiting> next(UUID receiver) {
        Optional<Waiting> next = Optional.ofNullable(queues.get(receiver).pollFirst());
        if (next.isEmpty()) {
            queues.remove(receiver);
        }
        return next;
    }
}
