package apidrive.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

import apidrive.replication.release.PinId;
import apidrive.replication.write.WriteConcern;
import apidrive.wire.Chunk;

/** Clients that store and delete objects, each time at any node that answers. Objects share chunks. */
final class Owners {
    private static final int MOST_OBJECTS = 12;
    private static final int MOST_CHUNKS = 10;
    private static final int MOST_OF_AN_OBJECT = 4;
    private static final Duration RESTORE_WINDOW = Duration.ofDays(2);
    private static final List<Chunk> CHUNKS = chunks();

    private final World world;
    private final Timeline timeline;
    private final List<UUID> kept = new ArrayList<>();
    private int stored;

    Owners(World world) {
        this.world = world;
        this.timeline = world.timeline;
    }

    /** Does something, now. */
    void act() {
        int which = timeline.random.nextInt(MOST_OBJECTS);
        if (timeline.chance(0.4)) {
            List<SimulatedNode> up = world.nodes.stream().filter(SimulatedNode::answers).toList();
            if (!up.isEmpty() && stored < MOST_OBJECTS) {
                SimulatedNode at = up.get(timeline.random.nextInt(up.size()));
                at.life.run(() -> store(at));
            }
        } else if (which < kept.size() && world.owner(kept.get(which)).orElseThrow().answers()) {
            UUID pin = kept.remove(which);
            SimulatedNode owner = world.owner(pin).orElseThrow();
            owner.life.run(() -> delete(owner.life, pin));
        }
    }

    private void store(SimulatedNode at) {
        stored++;
        Life life = at.life;
        UUID pin = new UUID(PinId.create(at.id).getMostSignificantBits(), timeline.random.nextLong());
        List<Chunk> chunks = new ArrayList<>(CHUNKS);
        Collections.shuffle(chunks, timeline.random);
        List<Chunk> some = chunks.subList(0, 1 + timeline.random.nextInt(MOST_OF_AN_OBJECT));
        timeline.tell(name(pin) + " of " + some.stream().map(chunk -> Oracle.name(chunk.id())).toList() + " is stored at " + at);
        world.pins.storing(pin, at, some);
        boolean[] isRefused = {false};
        int[] left = {some.size()};
        WriteConcern writeConcern = new WriteConcern(world.copies(), 2);
        some.forEach(chunk -> life.store(chunk, writeConcern, Optional.of(pin)).whenComplete((answer, thrown) -> {
            if (thrown == null) {
                world.pins.acknowledged(pin, chunk, answer);
            }
            isRefused[0] |= thrown != null;
            if (--left[0] == 0) {
                life.run(() -> stored(life, pin, isRefused[0]));
            }
        }));
    }

    private void stored(Life life, UUID pin, boolean isRefused) {
        timeline.tell(name(pin) + (isRefused ? " is refused by " : " is kept by ") + life.node);
        if (!isRefused) {
            life.keep(pin);
            world.pins.kept(pin);
            kept.add(pin);
        } else if (timeline.chance(0.7)) {
            delete(life, pin);
        }
    }

    private void delete(Life life, UUID pin) {
        Duration window = timeline.chance(0.5) ? Duration.ZERO : RESTORE_WINDOW;
        timeline.tell(name(pin) + " is deleted at " + life.node);
        life.delete(pin, window);
        world.oracle.count("objects deleted");
    }

    /** By the random part of its pin. */
    static String name(UUID pin) {
        return "object " + pin.toString().substring(24);
    }

    /** Longer than those that are stored by themselves. */
    private static List<Chunk> chunks() {
        Random random = new Random(2);
        List<Chunk> chunks = new ArrayList<>();
        for (int i = 0; i < MOST_CHUNKS; i++) {
            byte[] data = new byte[50 + i];
            random.nextBytes(data);
            chunks.add(Chunk.of(data));
        }
        return chunks;
    }
}
