package apidrive.postgres.raft;

import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;

/**
 * Runs an operation on the leader, wherever it is. Asks one node after another, without waiting long for a silent one.
 * Repeating a write is safe, because it replaces only one version. Thread-safe.
 */
final class LeaderCalls {
    private static final long HEDGE_MILLIS = 250;  // then the next node is asked too
    private static final long FIRST_PAUSE_MILLIS = 20;  // after all nodes were asked; doubles up to HEDGE_MILLIS

    /** A node's answer: the result if it is the leader, else the leader that it knows, if any. */
    private record Reply(Optional<Committed> state, Optional<Voter> leader) {
        static final Reply NONE = new Reply(Optional.empty(), Optional.empty());
    }

    /** A call that began at {@code sentAt}, by {@link Uptime}. */
    private record Attempt(NodeId node, URI url, long sentAt, CompletableFuture<Reply> reply) {
    }

    private final NodeId self;
    private final SealedCalls calls;
    private final LocalVoter local;
    private final KnownState known;
    private final Supplier<Map<NodeId, URI>> fullNodes;
    private volatile Map<NodeId, URI> lastLeader = Map.of();

    LeaderCalls(NodeId self, SealedCalls calls, LocalVoter local, KnownState known,
            Supplier<Map<NodeId, URI>> fullNodes) {
        this.self = self;
        this.calls = calls;
        this.local = local;
        this.known = known;
        this.fullNodes = fullNodes;
    }

    /** Notes the leader's state, and returns whether it wrote. Gives up after {@link SealedCalls#TIMEOUT}. */
    boolean run(Revision operation) {
        Map<NodeId, Attempt> attempts = new HashMap<>();
        try {
            return search(operation, attempts).filter(Committed::isWritten).isPresent();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            attempts.values().forEach(attempt -> attempt.reply().cancel(true));
        }
    }

    /** Answers another node's call. */
    Document answer(Fields request) {
        Reply reply = await(askSelf(LogCodec.readRevision(request)));
        return new Document().with("State", reply.state().map(LogCodec::write).orElse(null))
                .with("Leader", reply.leader().map(LogCodec::write).orElse(null));
    }

    private Optional<Committed> search(Revision operation, Map<NodeId, Attempt> attempts) throws InterruptedException {
        long deadline = Uptime.millis() + SealedCalls.TIMEOUT.toMillis();
        BlockingQueue<Attempt> finished = new LinkedBlockingQueue<>();
        Set<NodeId> refused = new HashSet<>();
        Optional<Voter> hint = Optional.empty();
        long pause = FIRST_PAUSE_MILLIS;
        while (Uptime.millis() < deadline) {
            Optional<Attempt> next = candidates(hint, pause == FIRST_PAUSE_MILLIS).entrySet().stream()
                    .filter(node -> !attempts.containsKey(node.getKey())).findFirst()
                    .map(node -> ask(node.getKey(), node.getValue(), operation));
            next.ifPresent(attempt -> {
                attempts.put(attempt.node(), attempt);
                attempt.reply().whenComplete((reply, failure) -> finished.add(attempt));
            });
            long wait = Math.min(next.isPresent() ? HEDGE_MILLIS : pause, deadline - Uptime.millis());
            Attempt done = finished.poll(wait, TimeUnit.MILLISECONDS);
            if (done != null) {
                Reply reply = await(done.reply());
                if (reply.state().isPresent()) {
                    lastLeader = Map.of(done.node(), done.url());
                    known.confirmed(reply.state().get(), done.sentAt());
                    return reply.state();
                }
                refused.add(done.node());
                hint = reply.leader().isPresent() ? reply.leader() : hint;
            } else if (next.isEmpty()) {
                attempts.keySet().removeAll(refused);
                refused.clear();
                pause = Math.min(2 * pause, HEDGE_MILLIS);
            }
        }
        return Optional.empty();
    }

    /** The nodes that may be the leader, the most likely first. Later rounds spare the nodes that do not vote. */
    private Map<NodeId, URI> candidates(Optional<Voter> hint, boolean isFirstRound) {
        Map<NodeId, URI> nodes = new LinkedHashMap<>();
        Stream.concat(hint.stream(), local.node().flatMap(RunningNode::leader).stream())
                .forEach(leader -> nodes.putIfAbsent(leader.node(), leader.url()));
        lastLeader.forEach(nodes::putIfAbsent);
        Stream.concat(known.current().map(Committed::voters).stream(), local.node().map(RunningNode::voters).stream())
                .flatMap(List::stream).forEach(voter -> nodes.putIfAbsent(voter.node(), voter.url()));
        Map<NodeId, URI> reachable = fullNodes.get();
        nodes.replaceAll(reachable::getOrDefault);
        if (isFirstRound || nodes.isEmpty()) {
            nodes.putAll(reachable);
        }
        return nodes;
    }

    private static Reply await(CompletableFuture<Reply> reply) {
        try {
            return reply.get(SealedCalls.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
            return Reply.NONE;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Reply.NONE;
        }
    }

    private Attempt ask(NodeId node, URI url, Revision operation) {
        long now = Uptime.millis();
        if (node.equals(self)) {
            return new Attempt(node, url, now, askSelf(operation));
        }
        CompletableFuture<Fields> call = calls.send(node, url, SealedCalls.REQUEST, LogCodec.write(operation));
        CompletableFuture<Reply> reply = call.thenApply(answer -> new Reply(
                answer.optional("State").map(LogCodec::readCommitted),
                answer.optional("Leader").map(LogCodec::readVoter)));
        reply.whenComplete((result, failure) -> call.cancel(true));
        return new Attempt(node, url, now, reply);
    }

    private CompletableFuture<Reply> askSelf(Revision operation) {
        return local.node().map(node -> node.run(operation).handle((state, failure) ->
                new Reply(Optional.ofNullable(state), failure == null ? Optional.empty() : node.leader())))
                .orElseGet(() -> CompletableFuture.completedFuture(Reply.NONE));
    }
}
