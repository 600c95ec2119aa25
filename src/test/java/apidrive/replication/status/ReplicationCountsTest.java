package apidrive.replication.status;

import static apidrive.replication.SmallNetwork.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.replication.SmallNetwork;
import apidrive.wire.IdPrefix;
import apidrive.wire.NodeId;
import org.junit.jupiter.api.Test;

/** How chunks that lack copies are counted by one node of several. */
class ReplicationCountsTest {
    private final SmallNetwork network = new SmallNetwork();
    private final List<NodeId> holders = network.ranking();
    private final ReplicationCounts tally = new ReplicationCounts(network, network.placement(), 3);

    @Test
    void a_chunk_whose_holders_can_be_reached_has_its_copies() {
        tally.accept(kept(3, 10));

        assertThat(tally.lacking()).isZero();
    }

    @Test
    void the_nodes_that_keep_a_chunk_share_in_counting_it_while_a_holder_is_away() {
        network.away.addAll(holders.subList(1, 3));
        tally.accept(kept(3, 10));

        assertThat(tally.lacking()).as("this node and the first holder count 10 together").isEqualTo(5);
    }

    @Test
    void the_holders_that_lack_a_chunk_share_in_counting_it() {
        tally.accept(new ChunkCounts.Group(IdPrefix.ALL, Set.of(SELF), Set.of(holders.get(0)), Optional.empty(), 10));

        assertThat(tally.lacking()).as("this node and another holder lack them").isEqualTo(5);
    }

    @Test
    void no_more_copies_are_wanted_than_there_are_servers() {
        network.size = 1;
        network.away.addAll(holders);
        tally.accept(kept(3, 10));

        assertThat(tally.lacking()).isZero();
    }

    private static ChunkCounts.Group kept(int copies, long chunks) {
        return new ChunkCounts.Group(IdPrefix.ALL, Set.of(), Set.of(), Optional.of(copies), chunks);
    }
}
