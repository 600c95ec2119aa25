package apidrive.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;
import com.google.common.collect.Iterators;
import com.google.common.io.ByteStreams;
import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockCompressionTest {
    private static final int MIB = 1 << 20;
    private static final int STORED_BLOCK = 1_001;  // bytes; unrelated to the sizes of the format

    @ParameterizedTest
    @ValueSource(ints = {3 * MIB, 3 * MIB + 7})
    void reads_each_range_at_the_edges_of_blocks(int size) throws IOException {
        byte[] plain = new byte[size];
        new Random(1).nextBytes(plain);
        Arrays.fill(plain, MIB / 2, 2 * MIB, (byte) 1);
        StoredBytes stored = compress(plain);
        List<Integer> edges = List.of(0, 1, 65_536, MIB - 1, MIB, MIB + 1, 2 * MIB, size - 1, size);

        for (int from : edges) {
            for (int to : edges.subList(edges.indexOf(from), edges.size())) {
                try (RangeReader range = BlockCompression.read(stored, size, from, to)) {
                    assertThat(Arrays.mismatch(range.stream().readAllBytes(), Arrays.copyOfRange(plain, from, to)))
                            .as("from %d to %d", from, to).isEqualTo(-1);
                }
            }
        }
    }

    @Test
    void a_reader_gets_a_block_in_small_parts() throws IOException {
        try (RangeReader range = BlockCompression.read(compress(new byte[MIB]), MIB, 0, MIB)) {
            assertThat(range.next().length).isEqualTo(64 << 10);
        }
    }

    @Test
    void compressing_allocates_little_more_than_its_result() throws IOException {
        byte[] plain = new byte[8 * MIB];
        new Random(1).nextBytes(plain);
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();

        ByteStreams.exhaust(BlockCompression.compress(new ByteArrayInputStream(plain)));

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(2L * plain.length);
    }

    @Test
    void no_bytes_become_no_bytes() throws IOException {
        assertThat(compress(new byte[0]).size()).isZero();
    }

    private static StoredBytes compress(byte[] plain) throws IOException {
        byte[] bytes = BlockCompression.compress(new ByteArrayInputStream(plain)).readAllBytes();
        return new StoredBytes(bytes.length, (from, to) -> {
            Iterator<byte[]> blocks = IntStream.iterate((int) from, at -> at < to, at -> at + STORED_BLOCK)
                    .mapToObj(at -> Arrays.copyOfRange(bytes, at, (int) Math.min(to, at + STORED_BLOCK))).iterator();
            return new RangeReader(() -> { }, () -> { }, () -> Iterators.getNext(blocks, null));
        });
    }
}
