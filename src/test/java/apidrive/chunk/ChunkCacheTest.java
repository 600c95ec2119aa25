package apidrive.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import org.junit.jupiter.api.Test;

class ChunkCacheTest {
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant LATER = NOON.plusSeconds(60);

    private final Random random = new Random(5);

    @Test
    void returns_a_chunk_until_its_lease_ends() {
        ChunkCache cache = new ChunkCache(100_000);
        StoredChunk stored = stored(1_000);
        cache.put(stored);

        assertThat(cache.get(stored.chunk().id(), LATER.minusNanos(1))).contains(stored);
        assertThat(cache.get(stored.chunk().id(), LATER)).isEmpty();
    }

    @Test
    void extends_the_lease_of_a_cached_chunk() {
        ChunkCache cache = new ChunkCache(100_000);
        StoredChunk stored = stored(1_000);
        cache.put(stored);
        cache.put(new StoredChunk(stored.chunk(), 3, LATER.plusSeconds(60), false));

        assertThat(cache.get(stored.chunk().id(), LATER)).isPresent();
    }

    @Test
    void holds_no_more_bytes_than_its_limit() {
        ChunkCache cache = new ChunkCache(10 * Chunk.MAX_BYTES);
        List<StoredChunk> many = Stream.generate(() -> stored(Chunk.MAX_BYTES)).limit(50).toList();
        many.forEach(cache::put);

        assertThat(many.stream().filter(one -> cache.get(one.chunk().id(), NOON).isPresent()).count())
                .isBetween(1L, 9L);  // ten would fit without the overhead of each entry
    }

    @Test
    void counts_the_overhead_of_an_empty_chunk() {
        ChunkCache cache = new ChunkCache(100);
        cache.put(stored(0));

        assertThat(cache.get(Chunk.of(new byte[0]).id(), NOON)).isEmpty();
    }

    @Test
    void a_cache_of_size_zero_holds_nothing() {
        ChunkCache cache = new ChunkCache(0);
        StoredChunk stored = stored(10);
        cache.put(stored);

        assertThat(cache.get(stored.chunk().id(), NOON)).isEmpty();
    }

    @Test
    void caches_the_response_for_a_hot_chunk_off_heap() {
        ChunkCache cache = new ChunkCache(100_000);
        StoredChunk stored = stored(1_000);
        cache.put(stored);
        OffHeapResponse direct = warmUp(cache, stored).offHeap().orElseThrow();

        byte[] bson = Format.BSON.write(new Document().with("Id", null).with("Data", stored.chunk().data()));
        assertThat(direct.bson()).isEqualTo(ByteBuffer.wrap(bson)).matches(ByteBuffer::isDirect)
                .matches(Buffer::isReadOnly);
        assertThat(direct.bytes()).isEqualTo(ByteBuffer.wrap(stored.chunk().data())).matches(ByteBuffer::isDirect);
        assertThat(direct.bytes()).as("each reader gets its own buffer").isNotSameAs(direct.bytes());
    }

    @Test
    void off_heap_responses_use_at_most_half_the_limit() {
        ChunkCache cache = new ChunkCache(10 * Chunk.MAX_BYTES);
        List<StoredChunk> many = Stream.generate(() -> stored(Chunk.MAX_BYTES)).limit(8).toList();
        many.forEach(cache::put);
        many.forEach(one -> warmUp(cache, one));

        List<StoredChunk> held = many.stream().flatMap(one -> cache.get(one.chunk().id(), NOON).stream()).toList();
        long direct = held.stream().filter(one -> one.offHeap().isPresent()).count();
        assertThat(direct).isBetween(1L, 4L);
        assertThat(held.size() + direct).isLessThanOrEqualTo(9);
    }

    @Test
    void evicts_even_a_hot_chunk_after_ten_minutes() {
        AtomicLong nanos = new AtomicLong();
        ChunkCache cache = new ChunkCache(100_000, nanos::get);
        StoredChunk stored = stored(1_000);
        cache.put(stored);
        nanos.set(ChunkCache.TTL.minusSeconds(1).toNanos());
        assertThat(warmUp(cache, stored).offHeap()).isPresent();
        cache.put(new StoredChunk(stored.chunk(), 3, LATER.plusSeconds(60), false));
        assertThat(cache.get(stored.chunk().id(), NOON)).isPresent();

        nanos.set(ChunkCache.TTL.plusSeconds(1).toNanos());
        assertThat(cache.get(stored.chunk().id(), NOON)).isEmpty();
    }

    /** Returns the cached chunk after a thousand hits. */
    private static StoredChunk warmUp(ChunkCache cache, StoredChunk stored) {
        for (int i = 0; i < 1_000; i++) {
            cache.get(stored.chunk().id(), NOON);
        }
        return cache.get(stored.chunk().id(), NOON).orElse(stored);
    }

    private StoredChunk stored(int size) {
        byte[] data = new byte[size];
        random.nextBytes(data);
        return new StoredChunk(Chunk.of(data), 3, LATER, false);
    }
}
