package apidrive.common.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a tiny tree shape, so that every object size can be tested. */
class TreeTest {
    private static final TreeShape SHAPE = new TreeShape(4, 3);
    private static final int MAX_SIZE = 4 * 3 * 3 * 3 + 9;  // beyond what three levels hold
    private static final ObjectDigests DIGESTS = ObjectDigests.of(random(20), random(32), random(64));

    /** Chunks by their SHA-256, and the root's. */
    private record Tree(Map<Digest, byte[]> chunks, byte[] root) {
        TreeNode decoded() {
            return TreeNode.decodeRoot(SHAPE, root);
        }

        byte[] read(int from, int to) {
            ByteBuffer read = ByteBuffer.allocate(to - from);
            TreeWalk walk = new TreeWalk(SHAPE, decoded(), from, to, chunks::get);
            while (walk.hasNext()) {
                TreeWalk.Leaf leaf = walk.next();
                byte[] bytes = chunks.get(leaf.digest());
                assertThat(bytes).hasSize(leaf.size());
                int first = (int) Math.max(0, from - leaf.offset());
                read.put(bytes, first, (int) Math.min(bytes.length, to - leaf.offset()) - first);
            }
            return read.array();
        }
    }

    static IntStream sizes() {
        return IntStream.rangeClosed(0, MAX_SIZE);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void every_size_has_readable_ranges_and_the_predicted_chunk_count(int size) {
        byte[] data = random(size);
        Tree tree = build(data);

        assertThat(tree.decoded().bytes()).isEqualTo(size);
        assertThat(tree.decoded().level()).isEqualTo(SHAPE.rootLevel(size));
        assertThat(tree.chunks().size() + 1L).isEqualTo(SHAPE.chunks(size));
        for (int from = 0; from <= size; from++) {
            for (int to = from; to <= size; to += 1 + (to - from) / 5) {
                assertThat(tree.read(from, to)).as("%d to %d", from, to).isEqualTo(slice(data, from, to));
            }
        }
        assertThat(tree.read(0, size)).isEqualTo(data);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void a_resumed_builder_produces_the_same_root(int size) {
        byte[] data = random(size);
        Tree whole = build(data);
        for (int cut = 0; cut < size; cut += SHAPE.leafBytes()) {
            List<byte[]> nodes = new ArrayList<>();
            TreeBuilder first = new TreeBuilder(SHAPE, nodes::add);
            leaves(slice(data, 0, cut)).forEach(leaf -> first.leaf(Digest.of(leaf), leaf.length));
            TreeBuilder second = new TreeBuilder(SHAPE, nodes::add, first.state());
            assertThat(second.bytes()).isEqualTo(cut);
            leaves(slice(data, cut, size)).forEach(leaf -> second.leaf(Digest.of(leaf), leaf.length));

            assertThat(second.root(DIGESTS)).isEqualTo(whole.root());
            assertThat(nodes).allMatch(node -> whole.chunks().containsKey(Digest.of(node)));
        }
    }

    @Test
    void a_walk_reads_only_the_needed_nodes_once() {
        Tree tree = build(random(4 * 27));
        List<Digest> requested = new ArrayList<>();
        TreeWalk walk = new TreeWalk(SHAPE, tree.decoded(), 50, 58, digest -> {
            requested.add(digest);
            return tree.chunks().get(digest);
        });
        walk.forEachRemaining(_ -> { });

        assertThat(requested).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void the_standard_shape_fills_a_chunk_and_holds_an_exbibyte() {
        TreeShape standard = TreeShape.STANDARD;
        byte[] children = new byte[standard.fanOut() * Digest.BYTES];

        assertThat(standard.fanOut()).isEqualTo(2_043);
        assertThat(TreeNode.encodeRoot(standard, standard.capacity(1), DIGESTS, children).length)
                .isBetween(Chunk.MAX_BYTES - Digest.BYTES, Chunk.MAX_BYTES);
        assertThat(standard.capacity(TreeShape.MAX_LEVELS)).isGreaterThan(1L << 59);
        assertThat(standard.rootLevel(standard.capacity(1))).isEqualTo(1);
        assertThat(standard.rootLevel(standard.capacity(1) + 1)).isEqualTo(2);
        assertThatThrownBy(() -> standard.rootLevel(Long.MAX_VALUE)).isInstanceOf(ProblemException.class);
    }

    @Test
    void the_binary_format_is_stable() {
        byte[] root = TreeNode.encodeRoot(TreeShape.STANDARD, 3, DIGESTS, Digest.of(new byte[] {1, 2, 3}).bytes());

        assertThat(root).hasSize(32 + 116 + 32)
                .startsWith(0x89, 'A', 'D', 'T', 'R', 'E', 'E', '\n', 1, 1, 1, 0, 0, 0, 0, 1,
                0, 0, 0, 0, 0, 0, 0, 3, 0, 0, 0, 0, 0, 0, 0, 0);
        assertThat(TreeNode.isNode(root)).isTrue();
        assertThat(TreeNode.isNode(new byte[200])).isFalse();
        assertThat(TreeNode.decodeRoot(TreeShape.STANDARD, root).child(0)).isEqualTo(Digest.of(new byte[] {1, 2, 3}));
        assertThat(slice(root, 32, 32 + 116)).startsWith(random(20)).endsWith(random(64)).containsSequence(random(32));
        assertThat(TreeNode.decodeRoot(TreeShape.STANDARD, root).digests()).isEqualTo(DIGESTS);
    }

    @Test
    void rejects_inner_nodes_and_too_high_levels_as_roots() {
        byte[] higher = TreeNode.encodeRoot(SHAPE, 4, DIGESTS, Digest.of(new byte[4]).bytes());
        higher[10] = 2;
        byte[] inner = TreeNode.encodeInner(1, 4, Digest.of(new byte[4]).bytes());

        for (byte[] wrong : List.of(higher, inner)) {
            assertThatThrownBy(() -> TreeNode.decodeRoot(SHAPE, wrong)).isInstanceOf(ProblemException.class)
                    .hasMessageContaining("it is not a root");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 8, 9, 10, 11, 12, 15, 16, 20, 23, 24, 31})
    void rejects_a_header_with_any_changed_byte(int index) {
        byte[] root = build(random(30)).root();
        for (int flip = 1; flip < 256; flip++) {
            byte[] wrong = root.clone();
            wrong[index] ^= (byte) flip;
            // another size with the same number of children is a valid root of a different object
            boolean isOtherObject = index == 23 && SHAPE.children(2, wrong[23] & 0xFF) == 3 && (wrong[23] & 0xFF) <= 36
                    && (wrong[23] & 0xFF) > 12;
            if (!isOtherObject) {
                assertThatThrownBy(() -> TreeNode.decodeRoot(SHAPE, wrong)).as("%d", flip)
                        .isInstanceOf(ProblemException.class);
            }
        }
    }

    @Test
    void rejects_truncated_oversized_and_random_nodes() {
        byte[] root = build(random(30)).root();
        for (int length = 0; length < root.length; length++) {
            byte[] cut = slice(root, 0, length);
            assertThatThrownBy(() -> TreeNode.decodeRoot(SHAPE, cut)).isInstanceOf(ProblemException.class);
        }
        assertThatThrownBy(() -> TreeNode.decodeRoot(SHAPE, java.util.Arrays.copyOf(root, root.length + 1)))
                .isInstanceOf(ProblemException.class);
        Random random = new Random(5);
        for (int i = 0; i < 20_000; i++) {
            byte[] noise = new byte[random.nextInt(300)];
            random.nextBytes(noise);
            System.arraycopy(root, 0, noise, 0, Math.min(noise.length, random.nextInt(32)));
            try {
                TreeNode.decodeRoot(SHAPE, noise);
            } catch (ProblemException e) {
                assertThat(e.problem().status()).isEqualTo(400);
            }
        }
    }

    @Test
    void a_misplaced_or_corrupt_node_fails_the_walk() {
        byte[] data = random(4 * 27);
        Tree tree = build(data);
        TreeNode root = tree.decoded();
        byte[] rightNode = tree.chunks().get(root.child(0));
        byte[] shorter = TreeNode.encodeInner(2, 35, slice(rightNode, 32, rightNode.length));
        byte[] lower = TreeNode.encodeInner(1, 12, slice(rightNode, 32, rightNode.length));
        byte[] isRoot = TreeNode.encodeRoot(SHAPE, 36, DIGESTS, slice(rightNode, 32, rightNode.length));
        for (byte[] wrong : List.of(shorter, lower, isRoot)) {
            byte[] children = ByteBuffer.allocate(96).put(Digest.of(wrong).bytes()).put(root.child(1).bytes())
                    .put(root.child(2).bytes()).array();
            TreeNode forged = TreeNode.decodeRoot(SHAPE, TreeNode.encodeRoot(SHAPE, 108, DIGESTS, children));
            assertThatThrownBy(() -> new TreeWalk(SHAPE, forged, 0, 108, _ -> wrong).next())
                    .isInstanceOf(ProblemException.class).hasMessageContaining("belong");
        }
        assertThatThrownBy(() ->
                new TreeWalk(SHAPE, root, 0, 108, _ -> rightNode.clone()).forEachRemaining(_ -> { }))
                .isInstanceOf(ProblemException.class).hasMessageContaining("parent");
    }

    @Test
    void rejects_a_leaf_after_the_last_one() {
        TreeBuilder builder = new TreeBuilder(SHAPE, _ -> { });
        builder.leaf(Digest.of(new byte[1]), 1);

        assertThatThrownBy(() -> builder.leaf(Digest.of(new byte[1]), 1)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> new TreeBuilder(SHAPE, _ -> { }).leaf(Digest.of(new byte[0]), 0))
                .isInstanceOf(IllegalStateException.class);
    }

    private static Tree build(byte[] data) {
        Map<Digest, byte[]> chunks = new HashMap<>();
        TreeBuilder builder = new TreeBuilder(SHAPE, node -> chunks.put(Digest.of(node), node));
        leaves(data).forEach(leaf -> {
            chunks.put(Digest.of(leaf), leaf);
            builder.leaf(Digest.of(leaf), leaf.length);
        });
        return new Tree(chunks, builder.root(DIGESTS));
    }

    private static Stream<byte[]> leaves(byte[] data) {
        return IntStream.range(0, (data.length + 3) / 4)
                .mapToObj(i -> slice(data, 4 * i, Math.min(data.length, 4 * i + 4)));
    }

    private static byte[] slice(byte[] data, int from, int to) {
        return java.util.Arrays.copyOfRange(data, from, to);
    }

    private static byte[] random(int size) {
        byte[] data = new byte[size];
        new Random(7).nextBytes(data);
        return data;
    }
}
