package apidrive.common.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import apidrive.testing.Rounds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementTest {
    private static final int SEEDS = Rounds.of(1, 5);
    private static final int CHUNKS = 100_000;
    private static final int COPIES = 3;

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 8, 10, 12})
    void shares_are_within_a_tenth_of_the_weights(int count) {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertShares(servers(count, 1, seed), 1.0 / count);
        }
    }

    @ParameterizedTest
    @CsvSource({"6, 3", "9, 3", "8, 4"})
    void shares_are_even_across_equal_zones(int count, int zones) {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertShares(servers(count, zones, seed), 1.0 / count);
        }
    }

    @Test
    void double_weight_gets_twice_as_many_chunks() {
        List<Placement.Server> servers = servers(10, 1, 1);
        Placement.Server big = new Placement.Server(servers.get(0).id(), "z0", 2);
        servers.set(0, big);
        Map<NodeId, Integer> chunkCounts = chunkCounts(Placement.of(Placement.DEFAULT_BITS, servers), CHUNKS);

        assertThat(chunkCounts.get(big.id()) / (double) (CHUNKS * COPIES)).isCloseTo(2.0 / 11, within(0.1 * 2 / 11));
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "5, 1", "5, 3", "9, 3", "12, 1"})
    void one_more_server_moves_hardly_more_than_its_share(int count, int zones) {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Placement.Server> servers = servers(count + 1, zones, seed);
            Placement before = Placement.of(Placement.DEFAULT_BITS, servers.subList(0, count));
            Placement after = Placement.of(Placement.DEFAULT_BITS, servers);
            int moved = 0;
            for (int i = 0; i < CHUNKS; i++) {
                Set<NodeId> previous = new HashSet<>(before.replicas(id(i), COPIES));
                moved += (int) after.replicas(id(i), COPIES).stream()
                        .filter(replica -> !previous.contains(replica)).count();
            }
            assertThat(moved / (double) (CHUNKS * COPIES)).isLessThanOrEqualTo(1.2 / (count + 1));
        }
    }

    @Test
    void spreads_copies_over_distinct_zones_first() {
        Placement placement = Placement.of(Placement.DEFAULT_BITS, servers(9, 3, 7));
        Map<NodeId, String> zones = new HashMap<>();
        servers(9, 3, 7).forEach(server -> zones.put(server.id(), server.zone()));
        for (int i = 0; i < 1_000; i++) {
            List<String> six = placement.replicas(id(i), 6).stream().map(zones::get).toList();
            assertThat(six.subList(0, 3)).doesNotHaveDuplicates();
            assertThat(six.subList(3, 6)).doesNotHaveDuplicates();
        }
    }

    @Test
    void more_copies_extend_the_same_replica_list() {
        Placement placement = Placement.of(Placement.DEFAULT_BITS, servers(7, 2, 3));
        assertThat(placement.replicas(id(5), 5)).startsWith(placement.replicas(id(5), 3).toArray(NodeId[]::new));
    }

    @Test
    void the_order_of_servers_does_not_matter() {
        List<Placement.Server> servers = servers(20, 4, 5);
        Placement placement = Placement.of(Placement.DEFAULT_BITS, servers);
        Collections.shuffle(servers, new Random(9));
        Placement other = Placement.of(Placement.DEFAULT_BITS, servers);
        for (int partition = 0; partition < 1 << Placement.DEFAULT_BITS; partition++) {
            IdPrefix prefix = new IdPrefix(Placement.DEFAULT_BITS, partition);
            assertThat(other.ranking(prefix)).isEqualTo(placement.ranking(prefix));
        }
    }

    @Test
    void handles_zero_weights_and_too_few_servers() {
        List<Placement.Server> servers = servers(4, 1, 2);
        servers.set(0, new Placement.Server(servers.get(0).id(), "z0", 0));

        assertThat(Placement.of(Placement.DEFAULT_BITS, servers).replicas(id(1), COPIES)).hasSize(3)
                .doesNotContain(servers.get(0).id());
        assertThat(Placement.of(Placement.DEFAULT_BITS, List.of()).replicas(id(1), COPIES)).isEmpty();
        assertThat(Placement.of(Placement.DEFAULT_BITS, servers.subList(1, 2)).replicas(id(1), COPIES)).hasSize(1);
    }

    @Test
    void the_placement_never_changes_between_versions() {
        Placement placement = Placement.of(Placement.DEFAULT_BITS, servers(5, 3, 42));
        StringBuilder all = new StringBuilder();
        for (int partition = 0; partition < 1 << Placement.DEFAULT_BITS; partition++) {
            all.append(placement.ranking(new IdPrefix(Placement.DEFAULT_BITS, partition)));
        }
        assertThat(Digest.of(all.toString().getBytes(java.nio.charset.StandardCharsets.US_ASCII)).toString())
                .as("nodes of every version have to agree")
                .isEqualTo("5729f654370f711c1004be3e627dd7e638f54e59777f03df1a6acb32444dd792");
    }

    private static void assertShares(List<Placement.Server> servers, double share) {
        chunkCounts(Placement.of(Placement.DEFAULT_BITS, servers), CHUNKS).forEach((id, count) ->
                assertThat(count / (double) (CHUNKS * COPIES)).isCloseTo(share, within(0.1 * share)));
    }

    private static Map<NodeId, Integer> chunkCounts(Placement placement, int chunks) {
        Map<NodeId, Integer> chunkCounts = new HashMap<>();
        for (int i = 0; i < chunks; i++) {
            placement.replicas(id(i), COPIES).forEach(replica -> chunkCounts.merge(replica, 1, Integer::sum));
        }
        return chunkCounts;
    }

    private static List<Placement.Server> servers(int count, int zones, int seed) {
        Random random = new Random(seed);
        List<Placement.Server> servers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            byte[] key = new byte[32];
            random.nextBytes(key);
            servers.add(new Placement.Server(NodeId.of(key), "z" + i % zones, 1));
        }
        return servers;
    }

    private static ChunkId id(int number) {
        return ChunkId.of(Digest.of(ByteBuffer.allocate(4).putInt(number).array()));
    }
}
