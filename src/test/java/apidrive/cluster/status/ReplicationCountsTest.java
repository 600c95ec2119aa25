package apidrive.cluster.status;

import static apidrive.cluster.replication.SmallNetwork.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;

/** How chunks that lack copies are counted by one node of several. */
class ReplicationCountsTest {
    private final SmallNetwork network = new SmallNetwork();
    private final List<NodeId> replicas = network.ranking();
    private final ReplicationCounts counts = new ReplicationCounts(network, network.placement(), 3);

    @Test
    void no_copies_are_missing_if_all_replicas_are_reachable() {
        counts.accept(storedChunks(3, 10));

        assertThat(counts.lacking()).isZero();
    }

    @Test
    void remaining_replicas_split_the_count_while_others_are_unreachable() {
        network.unreachable.addAll(replicas.subList(1, 3));
        counts.accept(storedChunks(3, 10));

        assertThat(counts.lacking()).as("this node and the first replica count 10 together").isEqualTo(5);
    }

    @Test
    void replicas_that_lack_a_chunk_split_the_count() {
        counts.accept(new ChunkCounts.Group(IdPrefix.ALL, Set.of(SELF), Set.of(replicas.get(0)), Optional.empty(),
                10));

        assertThat(counts.lacking()).as("this node and another replica lack them").isEqualTo(5);
    }

    @Test
    void no_more_copies_are_wanted_than_there_are_servers() {
        network.size = 1;
        network.unreachable.addAll(replicas);
        counts.accept(storedChunks(3, 10));

        assertThat(counts.lacking()).isZero();
    }

    private static ChunkCounts.Group storedChunks(int copies, long chunks) {
        return new ChunkCounts.Group(IdPrefix.ALL, Set.of(), Set.of(), Optional.of(copies), chunks);
    }
}
