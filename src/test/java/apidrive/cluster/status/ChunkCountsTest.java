package apidrive.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.postgres.PostgresInventory;
import apidrive.common.sql.Database;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChunkCountsTest {
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final NodeId SELF = new NodeId(new UUID(7, 0));
    private static final NodeId OSLO = new NodeId(new UUID(7, 1));
    private static final NodeId PORTO = new NodeId(new UUID(7, 2));
    private static final NodeId ROME = new NodeId(new UUID(7, 3));

    private TestDatabase database;

    @BeforeEach
    void start() {
        database = TestDatabase.migrated();
        database.execute("SELECT apidrive.create_expiry_partition('2026-03-01Z', '2026-03-03Z')");
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void groups_chunks_by_partition_and_wanted_copies() {
        insertChunk("a1", 3, "NULL", "13:00");
        insertChunk("a2", 3, "NULL", "13:00");
        insertChunk("a3", 2, "NULL", "13:00");
        insertChunk("b1", 3, "NULL", "13:00");

        assertThat(count(4))
                .containsExactlyInAnyOrder(group(0xa, Set.of(), Set.of(), 3, 2), group(0xa, Set.of(), Set.of(), 2, 1),
                group(0xb, Set.of(), Set.of(), 3, 1));
    }

    @Test
    void groups_missing_copies_by_target_nodes_and_sources() {
        insertChunk("a1", 3, "NULL", "13:00");
        insertHint("a1", OSLO, "{}");
        insertChunk("a2", 3, "NULL", "13:00");
        insertHint("a2", OSLO, "{" + ROME + "}");
        insertHint("a2", PORTO, "{" + ROME + "}");
        insertHint("a3", OSLO, "{" + ROME + "," + PORTO + "}");

        assertThat(count(4)).containsExactlyInAnyOrder(group(0xa, Set.of(OSLO), Set.of(), 3, 1),
                group(0xa, Set.of(OSLO, PORTO), Set.of(ROME), 3, 1),
                group(0xa, Set.of(OSLO), Set.of(ROME, PORTO), null, 1));
    }

    @Test
    void ignores_fresh_hints_except_those_for_this_node() {
        insertChunk("a1", 3, "NULL", "13:00");
        insertHint("a1", OSLO, "{}");
        insertHint("a2", SELF, "{" + ROME + "}");
        database.execute("UPDATE apidrive.heal SET created_at = '2026-03-01T11:59:55Z'");

        assertThat(count(4)).containsExactlyInAnyOrder(group(0xa, Set.of(), Set.of(), 3, 1),
                group(0xa, Set.of(SELF), Set.of(ROME), null, 1));
    }

    @Test
    void expired_and_damaged_chunks_do_not_count_as_stored() {
        insertChunk("a0", 3, "NULL", "11:59");
        insertChunk("a1", 3, "NULL", "12:00");
        insertChunk("a2", 3, "'2026-03-01T11:00Z'", "13:00");
        insertChunk("a3", 3, "'2026-03-01T11:00Z'", "13:00");
        insertHint("a3", OSLO, "{" + ROME + "}");

        assertThat(count(4)).containsExactly(group(0xa, Set.of(OSLO), Set.of(ROME), null, 1));
    }

    @Test
    void counts_partitions_that_are_finer_than_the_sums() {
        database.execute(
                "INSERT INTO apidrive.chunk (id, stored_at, leased_until, expiry_partition, size, digest, copies) "
                + "SELECT (lpad(to_hex(i), 5, '0') || repeat('0', 27))::uuid, "
                + "'2026-03-01Z', '2026-03-02Z', 1, 1, sha256(''), 3 FROM generate_series(1, 3500) AS i");

        assertThat(count(20)).hasSize(3_500).allMatch(group -> group.chunks() == 1)
                .extracting(group -> group.partition().value())
                .doesNotHaveDuplicates();
        assertThat(count(4)).containsExactly(group(0, Set.of(), Set.of(), 3, 3_500));
    }

    @Test
    void counts_each_chunk_of_a_long_queue_once() {
        int chunks = 2 * IdPages.ROWS + 1;
        insertHint("a1", OSLO, "{}");
        assertThat(counts().hasLongQueue()).isFalse();
        database.execute("""
                INSERT INTO apidrive.heal (chunk, node, created_at, due_at)
                SELECT md5(i::text)::uuid, node, '2026-03-01Z', '2026-03-01Z'
                  FROM generate_series(2, %d) AS i, unnest('{%s,%s,%s}'::uuid[]) AS node"""
                .formatted(chunks, OSLO, PORTO, ROME));

        assertThat(count(4).stream().mapToLong(ChunkCounts.Group::chunks).sum()).isEqualTo(chunks);
        assertThat(counts().hasLongQueue()).isTrue();
    }

    private List<ChunkCounts.Group> count(int bits) {
        List<ChunkCounts.Group> groups = new ArrayList<>();
        counts().scan(bits, NOON, groups::add);
        return groups;
    }

    private ChunkCounts counts() {
        Database runner = new Database(database.runner());
        return new ChunkCounts(runner, new PostgresInventory(runner), SELF);
    }

    private static ChunkCounts.Group group(int part, Set<NodeId> nodes, Set<NodeId> sources, Integer copies,
            long chunks) {
        return new ChunkCounts.Group(new IdPrefix(4, part), nodes, sources, Optional.ofNullable(copies), chunks);
    }

    private void insertChunk(String prefix, int copies, String damagedAt, String until) {
        database.execute(
                "INSERT INTO apidrive.chunk (id, stored_at, leased_until, damaged_at, expiry_partition, "
                + "size, digest, copies) VALUES ('"
                + id(prefix) + "', '2026-03-01Z', '2026-03-01T" + until + "Z', " + damagedAt + ", 1, 1, sha256(''), "
                + copies + ")");
    }

    private void insertHint(String prefix, NodeId node, String sources) {
        database.execute("INSERT INTO apidrive.heal (chunk, node, sources, created_at, due_at) VALUES ('" + id(prefix)
                + "', '" + node
                + "', '" + sources + "', '2026-03-01Z', '2026-03-01Z')");
    }

    private static String id(String prefix) {
        return prefix + "000000-0000-8000-8000-000000000000";
    }
}
