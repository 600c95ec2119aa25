package apidrive.cluster.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.wire.Chunk;

/** Clients that store, retrieve, renew, block and unblock chunks, each time at a random node. */
final class ChunkClients {
    private static final int MAX_BYTES = 40;
    private static final int MAX_CHUNKS = 24;
    private static final List<Chunk> CHUNKS = chunks();

    private final World world;
    private final Timeline timeline;
    private final int chunks;
    private final double blocks;

    ChunkClients(World world) {
        this.world = world;
        this.timeline = world.timeline;
        this.chunks = 1 + timeline.random.nextInt(MAX_CHUNKS);
        this.blocks = timeline.chance(0.5) ? timeline.random.nextDouble() * 0.3 : 0;
    }

    /** Sends one random request. */
    void act() {
        List<SimulatedNode> up = world.nodes.stream().filter(SimulatedNode::answers).toList();
        if (up.isEmpty()) {
            return;
        }
        SimulatedNode at = up.get(timeline.random.nextInt(up.size()));
        Chunk chunk = CHUNKS.get(timeline.random.nextInt(chunks));
        double choice = timeline.random.nextDouble();
        NodeProcess process = at.process;
        process.run(() -> {
            if (choice < blocks) {
                block(at, chunk);
            } else if (choice < blocks + (1 - blocks) * 0.6) {
                store(at, chunk);
            } else if (choice < blocks + (1 - blocks) * 0.9) {
                retrieve(at, chunk);
            } else if (process.renew(chunk.id())) {
                timeline.log(Oracle.name(chunk.id()) + " is renewed at " + at);
                world.oracle.onRenewal(chunk);
            }
        });
    }

    /** Reads each chunk at a random node, and checks that exactly the expected ones are found. */
    void verifyReads(Map<Chunk, Boolean> expected) {
        List<SimulatedNode> up = world.up();
        expected.forEach((chunk, isKept) -> {
            SimulatedNode at = up.get(timeline.random.nextInt(up.size()));
            boolean[] answered = {false};
            at.process.run(() -> at.process.retrieve(chunk.id()).whenComplete((got, thrown) -> {
                answered[0] = true;
                if (thrown != null || got.isPresent() != isKept) {
                    world.oracle.fail(Oracle.name(chunk.id()) + (isKept ? ", promised," : ", blocked,")
                            + " was retrieved at " + at
                            + " as " + (thrown != null ? thrown : got.map(Chunk::id)));
                } else {
                    world.oracle.onRead(chunk, got);
                }
            }));
            timeline.run(timeline.millis() + 60_000);
            if (!answered[0]) {
                world.oracle.fail(Oracle.name(chunk.id()) + " was asked for at " + at + ", and no answer came");
            }
        });
    }

    private void store(SimulatedNode at, Chunk chunk) {
        int copies = timeline.chance(0.7) ? world.copies() : 1 + timeline.random.nextInt(5);
        WriteConcern writeConcern = new WriteConcern(copies, timeline.chance(0.7) ? 2
                : 1 + timeline.random.nextInt(copies));
        int promised = Math.min(writeConcern.ack(), at.process.size());
        timeline.log(Oracle.name(chunk.id()) + " is stored at " + at + ", " + writeConcern);
        Oracle.WriteStart begun = world.oracle.onWriteStart(chunk);
        at.process.store(chunk, writeConcern, Optional.empty()).whenComplete((stored, thrown) -> {
            timeline.log(Oracle.name(chunk.id()) + (thrown == null ? " is acknowledged by " + at + ": "
                    + stored.replicas().stream().map(world::node).toList() : " is refused by " + at + ": " + thrown));
            if (thrown == null) {
                world.oracle.onAcknowledged(chunk, writeConcern, promised, stored, begun);
            }
        });
    }

    private void retrieve(SimulatedNode at, Chunk chunk) {
        at.process.retrieve(chunk.id()).whenComplete((got, thrown) -> {
            Optional<Chunk> found = thrown == null ? got : Optional.empty();
            timeline.log(Oracle.name(chunk.id()) + " is retrieved at " + at + ": "
                    + (thrown != null ? thrown : found.isPresent()));
            world.oracle.onRead(chunk, found);
            if (found.isPresent()) {
                world.oracle.onRenewal(chunk);
            }
        });
    }

    private void block(SimulatedNode at, Chunk chunk) {
        boolean isBlocked = !at.disk.blocks.isBlocked(chunk.id());
        timeline.log(Oracle.name(chunk.id()) + " is " + (isBlocked ? "blocked" : "unblocked") + " at " + at);
        world.oracle.onBlockChange(chunk);
        at.process.block(chunk.id(), isBlocked);
        world.oracle.onBlockChange(chunk);
    }

    private static List<Chunk> chunks() {
        Random random = new Random(1);
        List<Chunk> chunks = new ArrayList<>();
        for (int i = 0; i < MAX_CHUNKS; i++) {
            byte[] data = new byte[1 + random.nextInt(MAX_BYTES)];
            random.nextBytes(data);
            chunks.add(Chunk.of(data));
        }
        return chunks;
    }
}
