package apidrive.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

import apidrive.common.wire.Digest;
import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartListTest {
    private long bytesRead;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 499, 500, 501, 10_000})
    void all_parts_come_back_in_order(int count) {
        byte[] list = listOf(count);

        assertThat(PartList.encode(Lists.newArrayList(PartList.read(stored(list))))).isEqualTo(list);
    }

    @Test
    void the_first_part_needs_only_the_beginning_of_a_long_list() {
        PartList.read(stored(listOf(10_000))).iterator().next();

        assertThat(bytesRead).isLessThan(64 << 10);
    }

    private static byte[] listOf(int count) {
        return PartList.encode(IntStream.range(0, count).mapToObj(size -> new PartList.Part(Digest.of(new byte[size]),
                size, new ContentEncoding(ContentKey.random(), size % 2 == 0))).toList());
    }

    private StoredBytes stored(byte[] list) {
        return new StoredBytes(list.length, (from, to) -> {
            bytesRead += to - from;
            Iterator<byte[]> blocks = List.of(Arrays.copyOfRange(list, (int) from, (int) to)).iterator();
            return new RangeReader(() -> { }, () -> { }, () -> Iterators.getNext(blocks, null));
        });
    }
}
