package apidrive.cluster.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.chunk.BlockList;
import apidrive.chunk.BlockList.Entry;
import apidrive.chunk.MemoryBlockList;
import apidrive.chunk.MemoryChunkStore;
import apidrive.chunk.MemoryReleases;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.release.DirectorySignature.Purpose;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import org.junit.jupiter.api.Test;

/** Which releases and entries of the block list a node accepts. */
class DirectorySignatureTest {
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
    private static final NodeKey KEY = NodeKey.generate(new SecureRandom());
    private static final DirectorySigner FIRST = new DirectorySigner(KEY, 1);
    private static final DirectorySigner RESTORED = new DirectorySigner(KEY, 2);
    private static final DirectorySigner STRANGER = new DirectorySigner(NodeKey.generate(new SecureRandom()), 9);
    private static final UUID ONE = PinId.create(KEY.id());
    private static final UUID OTHER = PinId.create(KEY.id());
    private static final ChunkId CHUNK = Chunk.of(new byte[] {1}).id();
    private static final Entry BLOCK = new Entry(CHUNK, 5, true);

    private final MemoryReleases rows = new MemoryChunkStore(10).releases();
    private final MemoryEpochs epochs = new MemoryEpochs(KEY.id());
    private final NodeReleases node =
            new NodeReleases(rows, epochs, new NodeReleases.Served(new MemoryDirectory(), Optional::empty),
            () -> NOON);
    private final BlockList blocks = new SignedBlockList(new MemoryBlockList(), epochs);

    @Test
    void accepts_releases_twice_and_in_any_order() {
        Release earlier = Release.sign(FIRST, List.of(ONE));
        Release later = Release.sign(FIRST, List.of(OTHER));

        List.of(later, earlier, later).forEach(node::accept);

        assertThat(rows.known()).containsExactlyInAnyOrder(ONE, OTHER);
    }

    @Test
    void refuses_a_signature_of_other_pins_or_another_purpose() {
        assertRefused(new Release(List.of(OTHER), Release.sign(FIRST, List.of(ONE)).signature()));
        assertRefused(new Release(List.of(ONE),
                DirectorySignature.sign(FIRST, Purpose.PIECE_DELETION, Release.message(List.of(ONE)))));
    }

    @Test
    void only_the_owner_of_a_pin_may_release_it() {
        List<UUID> pins = List.of(PinId.create(STRANGER.key().id()), ONE);

        assertRefused(new Release(pins, DirectorySignature.sign(STRANGER, Purpose.RELEASE, Release.message(pins))));
    }

    @Test
    void a_changed_bit_neither_releases_nor_raises_the_epoch() {
        byte[] valid = Release.sign(FIRST, List.of(ONE)).signature().encoded();
        for (int index = 0; index < valid.length; index++) {
            byte[] changed = valid.clone();
            changed[index] ^= 2;
            assertRefused(new Release(List.of(ONE), DirectorySignature.decode(changed)));
        }

        assertThat(epochs.raise(KEY.id(), 1)).isOne();
    }

    @Test
    void refuses_a_release_from_before_a_restore() {
        node.accept(Release.sign(RESTORED, List.of()));

        assertRefused(Release.sign(FIRST, List.of(ONE)));
    }

    @Test
    void the_epoch_of_another_directory_changes_nothing() {
        node.accept(Release.sign(STRANGER, List.of()));
        node.accept(Release.sign(FIRST, List.of(ONE)));

        assertThat(rows.known()).containsExactly(ONE);
    }

    @Test
    void only_the_drives_own_directory_blocks_a_chunk() {
        String ofUnblock = SignedBlockList.sign(FIRST, new Entry(CHUNK, 5, false)).signature();
        String ofOlderVersion = SignedBlockList.sign(FIRST, new Entry(CHUNK, 4, true)).signature();

        blocks.merge(List.of(BLOCK, SignedBlockList.sign(STRANGER, BLOCK), new Entry(CHUNK, 5, true, 1, ofUnblock),
                new Entry(CHUNK, 5, true, 1, ofOlderVersion)), NOON);
        assertThat(blocks.isBlocked(CHUNK)).isFalse();

        blocks.merge(List.of(SignedBlockList.sign(FIRST, BLOCK)), NOON);
        assertThat(blocks.isBlocked(CHUNK)).isTrue();
    }

    @Test
    void a_block_outlasts_its_epoch_but_the_old_epoch_changes_nothing() {
        blocks.merge(List.of(SignedBlockList.sign(FIRST, BLOCK)), NOON);
        node.accept(Release.sign(RESTORED, List.of()));

        blocks.merge(List.of(SignedBlockList.sign(FIRST, new Entry(CHUNK, 6, false))), NOON);

        assertThat(blocks.isBlocked(CHUNK)).isTrue();
    }

    @Test
    void a_restored_block_does_not_undo_a_later_unblock() {
        blocks.merge(List.of(SignedBlockList.sign(FIRST, new Entry(CHUNK, 6, false))), NOON);

        blocks.merge(List.of(SignedBlockList.sign(RESTORED, BLOCK)), NOON);

        assertThat(blocks.isBlocked(CHUNK)).isFalse();
    }

    private void assertRefused(Release release) {
        assertThatThrownBy(() -> node.accept(release)).isInstanceOfSatisfying(ProblemException.class,
                refused -> assertThat(refused.problem()).isEqualTo(Problem.FORBIDDEN));
        assertThat(rows.known()).isEmpty();
    }
}
