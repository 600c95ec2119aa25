package apidrive.piece;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.common.problem.ProblemException;
import apidrive.directory.features.store.StoreUsage;
import org.junit.jupiter.api.Test;

/** The tests that every {@link ByteStore} passes. */
public abstract class ByteStoreContract {
    /** Returns a working store with room for at least 8 MiB. It may already contain pieces. */
    protected abstract ByteStore store();

    /** Returns a store that cannot be reached. */
    protected abstract ByteStore unreachableStore();

    @Test
    protected void returns_the_smallest_and_the_largest_piece() {
        ByteStore store = store();
        for (int size : List.of(1, ByteStore.MAX_BYTES)) {
            UUID key = UUID.randomUUID();
            store.put(key, bytes(size));

            assertThat(store.get(key)).contains(bytes(size));
        }
    }

    @Test
    protected void an_unknown_key_is_empty_and_can_be_deleted() {
        ByteStore store = store();
        UUID key = UUID.randomUUID();

        assertThat(store.get(key)).isEmpty();
        store.delete(key);
    }

    @Test
    protected void a_repeated_put_leaves_one_piece() {
        ByteStore store = store();
        UUID key = UUID.randomUUID();
        store.put(key, bytes(100));
        store.put(key, bytes(100));

        assertThat(store.get(key)).contains(bytes(100));
        assertThat(keys(store)).containsOnlyOnce(key);
        store.delete(key);
        assertThat(store.get(key)).isEmpty();
    }

    @Test
    protected void deletes_one_piece_and_lists_the_other() {
        ByteStore store = store();
        UUID deleted = UUID.randomUUID();
        UUID kept = UUID.randomUUID();
        store.put(deleted, bytes(10));
        store.put(kept, bytes(20));

        store.delete(deleted);

        assertThat(store.get(deleted)).isEmpty();
        assertThat(store.get(kept)).contains(bytes(20));
        assertThat(keys(store)).contains(kept).doesNotContain(deleted);
    }

    @Test
    protected void concurrent_callers_each_get_their_own_piece() {
        ByteStore store = store();
        List<CompletableFuture<Void>> callers = IntStream.range(0, 12).mapToObj(number ->
                CompletableFuture.runAsync(() -> {
                    UUID key = UUID.randomUUID();
                    store.put(key, bytes(70_000 + number));
                    assertThat(store.get(key)).contains(bytes(70_000 + number));
                }, task -> new Thread(task).start())).toList();

        callers.forEach(CompletableFuture::join);
    }

    @Test
    protected void reports_no_more_use_than_capacity() {
        StoreUsage usage = store().usage();

        assertThat(usage.used()).isBetween(0L, usage.capacity().orElse(Long.MAX_VALUE));
    }

    @Test
    protected void an_unreachable_store_never_calls_a_piece_missing() {
        ByteStore store = unreachableStore();
        UUID key = UUID.randomUUID();
        List<Runnable> calls = List.of(() -> store.get(key), () -> store.put(key, bytes(1)), () -> store.delete(key),
                () -> keys(store), store::usage);

        calls.forEach(call -> assertThatThrownBy(call::run).isInstanceOfSatisfying(ProblemException.class,
                failure -> assertThat(failure.problem()).isEqualTo(STORE_UNAVAILABLE)));
    }

    /** Returns bytes that depend only on their number. */
    protected static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    protected static List<UUID> keys(ByteStore store) {
        List<UUID> keys = new ArrayList<>();
        assertThat(store.list(keys::addAll)).as("can list").isTrue();
        return keys;
    }
}
