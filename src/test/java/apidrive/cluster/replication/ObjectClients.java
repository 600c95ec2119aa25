package apidrive.cluster.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

import apidrive.cluster.release.PinId;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.wire.Chunk;

/** Clients that store and delete objects, each time at any node that answers. Objects share chunks. */
final class ObjectClients {
    private static final int MAX_OBJECTS = 12;
    private static final int MAX_CHUNKS = 10;
    private static final int MAX_CHUNKS_PER_OBJECT = 4;
    private static final Duration RESTORE_WINDOW = Duration.ofDays(2);
    private static final List<Chunk> CHUNKS = chunks();

    private final World world;
    private final Timeline timeline;
    private final List<UUID> kept = new ArrayList<>();
    private int stored;

    ObjectClients(World world) {
        this.world = world;
        this.timeline = world.timeline;
    }

    /** Stores or deletes a random object. */
    void act() {
        int which = timeline.random.nextInt(MAX_OBJECTS);
        if (timeline.chance(0.4)) {
            List<SimulatedNode> up = world.nodes.stream().filter(SimulatedNode::answers).toList();
            if (!up.isEmpty() && stored < MAX_OBJECTS) {
                SimulatedNode at = up.get(timeline.random.nextInt(up.size()));
                at.process.run(() -> store(at));
            }
        } else if (which < kept.size() && world.owner(kept.get(which)).orElseThrow().answers()) {
            UUID pin = kept.remove(which);
            SimulatedNode owner = world.owner(pin).orElseThrow();
            owner.process.run(() -> delete(owner.process, pin));
        }
    }

    private void store(SimulatedNode at) {
        stored++;
        NodeProcess process = at.process;
        UUID pin = new UUID(PinId.create(at.id).getMostSignificantBits(), timeline.random.nextLong());
        List<Chunk> chunks = new ArrayList<>(CHUNKS);
        Collections.shuffle(chunks, timeline.random);
        List<Chunk> some = chunks.subList(0, 1 + timeline.random.nextInt(MAX_CHUNKS_PER_OBJECT));
        timeline.log(name(pin) + " of " + some.stream().map(chunk -> Oracle.name(chunk.id())).toList()
                + " is stored at " + at);
        world.pins.onWriteStart(pin, at, some);
        boolean[] isRefused = {false};
        int[] left = {some.size()};
        WriteConcern writeConcern = new WriteConcern(world.copies(), 2);
        some.forEach(chunk -> process.store(chunk, writeConcern, Optional.of(pin)).whenComplete((answer, thrown) -> {
            if (thrown == null) {
                world.pins.onAcknowledged(pin, chunk, answer);
            }
            isRefused[0] |= thrown != null;
            if (--left[0] == 0) {
                process.run(() -> stored(process, pin, isRefused[0]));
            }
        }));
    }

    private void stored(NodeProcess process, UUID pin, boolean isRefused) {
        timeline.log(name(pin) + (isRefused ? " is refused by " : " is kept by ") + process.node);
        if (!isRefused) {
            process.commitObject(pin);
            world.pins.onCommit(pin);
            kept.add(pin);
        } else if (timeline.chance(0.7)) {
            delete(process, pin);
        }
    }

    private void delete(NodeProcess process, UUID pin) {
        Duration window = timeline.chance(0.5) ? Duration.ZERO : RESTORE_WINDOW;
        timeline.log(name(pin) + " is deleted at " + process.node);
        process.delete(pin, window);
        world.oracle.count("objects deleted");
    }

    /** Names an object after the random part of its pin. */
    static String name(UUID pin) {
        return "object " + pin.toString().substring(24);
    }

    /** Creates chunks that are longer than those of {@link ChunkClients}, so the two sets never overlap. */
    private static List<Chunk> chunks() {
        Random random = new Random(2);
        List<Chunk> chunks = new ArrayList<>();
        for (int i = 0; i < MAX_CHUNKS; i++) {
            byte[] data = new byte[50 + i];
            random.nextBytes(data);
            chunks.add(Chunk.of(data));
        }
        return chunks;
    }
}
