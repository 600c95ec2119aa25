package apidrive.cluster.replication;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.PEER_FAILED;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.cluster.replication.rpc.RemoteReplicaStore;
import apidrive.cluster.replication.rpc.ReplicaRpc;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;

/** Carries the calls of one process to other nodes, with the real message bodies and random {@link Faults}. */
final class SimulatedPeers implements ReplicaStores {
    private static final long MAX_DELAY = 60_000;  // milliseconds until a late request is executed
    private static final long MAX_LATENCY = 4_000;

    private final NodeProcess caller;
    private final World world;

    SimulatedPeers(NodeProcess caller, World world) {
        this.caller = caller;
        this.world = world;
    }

    /** A call, and the function with which the receiver answers it. */
    private record Request(String route, Function<NodeProcess, List<ByteBuffer>> answer) {
        @Override
        public String toString() {
            return route;
        }
    }

    @Override
    public ReplicaStore replicaStore(NodeId node) {
        return new RemoteReplicaStore((route, body, maxBytes) -> {
            byte[] joined = Buffers.join(body);
            return post(world.node(node),
                    new Request(route.name(), process -> route.answer(process.replicaStore(), joined)),
                    maxBytes);
        });
    }

    private byte[] post(SimulatedNode target, Request route, int maxBytes) {
        caller.requireRunning();
        Timeline timeline = world.timeline;
        Faults faults = world.faults();
        if (timeline.chance(faults.crash())) {
            caller.crash();
        }
        if (timeline.chance(faults.slow())) {
            timeline.pass(timeline.between(1, MAX_LATENCY));
            caller.requireRunning();
        }
        if (!world.connects(caller.node, target) || !target.answers() || timeline.chance(faults.lost())) {
            throw unreachable(target);
        }
        if (timeline.chance(faults.late())) {
            Instant sent = timeline.time();
            long late = timeline.between(1, MAX_DELAY);
            timeline.after(late, () -> serveLate(target, route, sent));
            throw unreachable(target);
        }
        if (timeline.chance(faults.refused())) {
            throw BUSY.because("simulated", Duration.ofSeconds(1));
        }
        if (timeline.chance(faults.twice())) {
            serve(target, route);
        }
        if (!target.answers()) {
            throw unreachable(target);
        }
        byte[] answer = serve(target, route);
        if (answer == null || timeline.chance(faults.answerLost()) || !world.connects(target, caller.node)) {
            throw unreachable(target);
        }
        if (timeline.chance(faults.slow())) {
            timeline.pass(timeline.between(1, MAX_LATENCY));
            caller.requireRunning();
        }
        if (answer.length > maxBytes) {
            world.oracle.fail(target + " answered " + route + " with more bytes than it may");
        }
        // only closed networks exchange these
        boolean isAuthenticated = route.toString().equals(ReplicaRpc.BLOCKS.name());
        return timeline.chance(faults.garbled()) && !isAuthenticated ? garbled(answer) : answer;
    }

    /** Executes a request after its caller has timed out, unless the simulation has skipped time meanwhile. */
    private void serveLate(SimulatedNode target, Request route, Instant sent) {
        if (target.answers() && Duration.between(sent, world.timeline.time()).toMillis() <= 2 * MAX_DELAY) {
            try {
                serve(target, route);
            } catch (ProblemException | Crash _) {
                world.timeline.log(target + " did " + route + " late, and failed");
            }
        }
    }

    /** Returns the response, or null if the receiver crashed. Throws if the receiver refuses the request. */
    private byte[] serve(SimulatedNode target, Request route) {
        NodeProcess serving = target.process;
        try {
            byte[] answer = Buffers.join(route.answer().apply(serving));
            if (world.timeline.chance(world.faults().crash())) {
                serving.crash();
            }
            return serving.isStopped() ? null : answer;
        } catch (ProblemException e) {
            return refused(serving, e);
        } catch (RuntimeException | Error e) {
            if (!serving.isStopped()) {
                world.oracle.fail(target + " answered " + route + " with " + e);
            }
            if (caller.isStopped()) {
                throw new Crash();
            }
            return null;
        }
    }

    private static byte[] refused(NodeProcess serving, ProblemException e) {
        if (serving.isStopped()) {
            return null;
        }
        throw e;
    }

    private byte[] garbled(byte[] answer) {
        byte[] other = answer.clone();
        other[world.timeline.random.nextInt(other.length)] ^= (byte) (1 << world.timeline.random.nextInt(8));
        return other;
    }

    private static ProblemException unreachable(SimulatedNode target) {
        return PEER_FAILED.because("server " + target + " does not answer");
    }
}
