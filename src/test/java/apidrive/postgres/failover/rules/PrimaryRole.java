package apidrive.postgres.failover.rules;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;

/** A promoted PostgreSQL: it writes, flushes, and confirms a commit when one of its confirmers has flushed it. */
final class PrimaryRole {
    private static final long SENDER_TIMEOUT = 5_000;

    /** A standby's last message. Its name consists of its id and an epoch. */
    record Feedback(UUID id, long epoch, long flushed, long replayed, long sentAt) {
    }

    private record Commit(long position, long leaseEnd) {
    }

    final long epoch;
    /** Until then, a node may read here. */
    long leaseEnd;
    long heldUntil;
    private final World world;
    private final Postgres server;
    private final Map<UUID, Feedback> senders = new HashMap<>();
    private final Queue<Commit> waiting = new ArrayDeque<>();
    private Confirmers setting;
    private Confirmers inEffect;

    PrimaryRole(World world, Machine machine, long epoch, Confirmers confirmers) {
        this.world = world;
        this.server = machine.server;
        this.epoch = epoch;
        this.setting = confirmers;
        this.inEffect = confirmers;
    }

    void set(Confirmers next) {
        setting = next;
        server.later(world.delay(100, 5_000), () -> inEffect = setting);
    }

    /** A node's heartbeat, which stands for all its commits. Once confirmed, it gives a lease until {@code end}. */
    void commit(long end) {
        if (world.now() >= heldUntil) {
            write(1);
            waiting.add(new Commit(server.log.end(), end));
        }
    }

    void receive(Feedback feedback) {
        senders.merge(feedback.id(), feedback, (old, next) -> old.sentAt() > next.sentAt() ? old : next);
        confirm();
    }

    void work() {
        server.flushed = server.log.end();
        senders.values().removeIf(sender -> world.now() - sender.sentAt() > SENDER_TIMEOUT);
        confirm();
        if (world.now() >= heldUntil && world.time.chance(0.05)) {
            write(world.time.between(1, 200));  // such as a vacuum, which waits for no standby
        }
    }

    LocalServer observe(long namedEpoch) {
        Map<UUID, Long> replayed = new HashMap<>();
        senders.values().stream().filter(sender -> sender.epoch() == namedEpoch)
                .forEach(sender -> replayed.put(sender.id(), sender.replayed()));
        Set<UUID> confirming = new HashSet<>(setting.standbys());
        confirming.addAll(inEffect.standbys());
        return new LocalServer.Primary(new Confirmers(setting.isAlone() || inEffect.isAlone(), confirming),
                server.flushed, replayed);
    }

    private void write(long bytes) {
        server.log = server.log.upTo(server.log.end() + bytes);
    }

    private void confirm() {
        boolean isAlone = inEffect.isAlone() || world.lacks(Rule.NEVER_COMMIT_ASYNCHRONOUSLY) && senders.isEmpty();
        long position = isAlone ? server.flushed : 0;
        for (Feedback sender : senders.values()) {
            if (sender.epoch() == epoch && (inEffect.standbys().contains(sender.id())
                    || world.lacks(Rule.RECORD_A_STANDBY_BEFORE_IT_CONFIRMS))) {
                position = Math.max(position, sender.flushed());
            }
        }
        while (!waiting.isEmpty() && waiting.peek().position() <= position) {
            Commit commit = waiting.remove();
            leaseEnd = Math.max(leaseEnd, commit.leaseEnd());
            world.oracle.checkCommit(epoch, server.log.upTo(commit.position()), isAlone);
        }
    }
}
