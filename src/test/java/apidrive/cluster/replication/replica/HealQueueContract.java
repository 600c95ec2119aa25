package apidrive.cluster.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.cluster.replication.replica.HealQueue.Backlog;
import apidrive.cluster.replication.replica.HealQueue.Hint;
import apidrive.cluster.replication.replica.HealQueue.Task;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every {@link HealQueue} does; each implementation runs it on an empty one. */
public abstract class HealQueueContract {
    static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration CLAIM = Duration.ofMinutes(5);
    public static final NodeId SELF = node(99);
    private static final NodeId NEAR = node(1);
    private static final NodeId FAR = node(2);

    private HealQueue queue;

    /** Returns an empty queue for the node {@link #SELF}. */
    public abstract HealQueue emptyQueue();

    @BeforeEach
    void start() {
        queue = emptyQueue();
    }

    @Test
    void returns_a_task_with_its_sources_and_attempts() {
        queue.add(List.of(need("a", NEAR, FAR, node(3))), NOON);

        assertThat(queue.claim(NOON, 10, CLAIM)).containsExactly(new Task(need("a", NEAR, FAR, node(3)), 1));
    }

    @Test
    void a_task_is_due_again_when_its_claim_expires() {
        queue.add(List.of(need("a", NEAR)), NOON);
        queue.claim(NOON, 10, CLAIM);

        assertThat(queue.claim(NOON.plus(CLAIM).minusSeconds(1), 10, CLAIM)).isEmpty();
        assertThat(queue.claim(NOON.plus(CLAIM), 10, CLAIM)).extracting(Task::attempts).containsExactly(2);
    }

    @Test
    void completing_a_task_leaves_those_of_other_nodes() {
        queue.add(List.of(need("a", NEAR), need("a", FAR)), NOON);
        queue.remove(List.of(need("a", NEAR), need("never", FAR)));

        assertThat(queue.claim(NOON, 10, CLAIM)).extracting(Task::hint).containsExactly(need("a", FAR));
    }

    @Test
    void a_failed_task_is_postponed_and_counted() {
        queue.add(List.of(need("a", NEAR), need("b", NEAR)), NOON);
        queue.claim(NOON, 10, CLAIM);
        queue.retryLater(List.of(need("a", NEAR), need("never", NEAR)), "e".repeat(1_000), NOON.plusSeconds(60));

        assertThat(queue.claim(NOON.plusSeconds(59), 10, CLAIM)).isEmpty();
        assertThat(queue.backlog(NOON)).isEqualTo(new Backlog(2, 2, 1, Duration.ZERO));
        assertThat(queue.claim(NOON.plusSeconds(60), 10, CLAIM)).containsExactly(new Task(need("a", NEAR), 2));
    }

    @Test
    void brings_forward_tasks_postponed_by_a_wrong_clock() {
        queue.add(List.of(need("a", NEAR), need("b", NEAR)), NOON);
        queue.retryLater(List.of(need("a", NEAR)), "away", NOON.plus(Duration.ofDays(3)));
        queue.expedite(NOON.plusSeconds(60));

        assertThat(queue.claim(NOON.plusSeconds(59), 10, CLAIM)).extracting(Task::hint)
                .containsExactly(need("b", NEAR));
        assertThat(queue.claim(NOON.plusSeconds(60), 10, CLAIM)).extracting(Task::hint)
                .containsExactly(need("a", NEAR));
    }

    @Test
    void orders_tasks_by_fewest_sources_then_by_due_time() {
        queue.add(List.of(need("two", NEAR, node(3), node(4))), NOON);
        queue.add(List.of(need("none, later", NEAR)), NOON.plusSeconds(2));
        queue.add(List.of(need("none", NEAR)), NOON.plusSeconds(1));
        queue.add(List.of(need("one", NEAR, node(3))), NOON.plusSeconds(3));
        NodeId[] many = IntStream.range(3, 15).mapToObj(HealQueueContract::node).toArray(NodeId[]::new);
        queue.add(List.of(need("many", NEAR, many)), NOON);
        Instant later = NOON.plusSeconds(10);

        assertThat(queue.claim(later, 3, CLAIM)).extracting(task -> task.hint().chunk())
                .containsExactly(id("none"), id("none, later"), id("one"));
        assertThat(queue.claim(later, 3, CLAIM)).extracting(task -> task.hint().chunk())
                .containsExactly(id("two"), id("many"));
        assertThat(queue.claim(later, 3, CLAIM)).isEmpty();
    }

    @Test
    void does_not_list_this_node_as_a_source() {
        queue.add(List.of(need("a", NEAR, SELF, FAR), need("b", NEAR, SELF)), NOON);

        assertThat(queue.claim(NOON, 10, CLAIM)).extracting(Task::hint)
                .containsExactly(need("b", NEAR), need("a", NEAR, FAR));
    }

    @Test
    void adding_a_task_again_only_merges_its_sources() {
        queue.add(List.of(need("a", NEAR, node(3))), NOON);
        queue.claim(NOON, 1, CLAIM);
        queue.add(List.of(need("a", NEAR, node(4)), need("a", NEAR, node(3), node(5))), NOON.plusSeconds(1));

        assertThat(queue.claim(NOON.plusSeconds(2), 10, CLAIM)).as("still claimed").isEmpty();
        assertThat(queue.claim(NOON.plus(CLAIM), 10, CLAIM))
                .containsExactly(new Task(need("a", NEAR, node(3), node(4), node(5)), 2));
        assertThat(queue.backlog(NOON.plusSeconds(9))).isEqualTo(new Backlog(1, 1, 0, Duration.ofSeconds(9)));
    }

    @Test
    void reports_the_size_and_age_of_the_backlog() {
        assertThat(queue.backlog(NOON)).isEqualTo(new Backlog(0, 0, 0, Duration.ZERO));
        queue.add(List.of(need("a", NEAR), need("a", FAR)), NOON);
        queue.add(List.of(need("b", FAR)), NOON.plusSeconds(7));

        assertThat(queue.backlog(NOON.plusSeconds(10))).isEqualTo(new Backlog(2, 3, 0, Duration.ofSeconds(10)));
    }

    @Test
    void accepts_empty_lists() {
        queue.add(List.of(), NOON);
        queue.remove(List.of());
        queue.retryLater(List.of(), "nothing", NOON);

        assertThat(queue.claim(NOON, 10, CLAIM)).isEmpty();
    }

    static Hint need(String chunk, NodeId node, NodeId... sources) {
        return new Hint(id(chunk), node, Set.of(sources));
    }

    static NodeId node(int number) {
        return new NodeId(new UUID(number, number));
    }

    private static ChunkId id(String chunk) {
        return ChunkId.of(Digest.of(chunk.getBytes(StandardCharsets.UTF_8)));
    }
}
