package apidrive.piece;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.StoreUsage;
import org.junit.jupiter.api.Test;

class StoreChoiceTest {
    private static final StoreUsage EMPTY = new StoreUsage(Optional.empty(), 0);

    @Test
    void uses_each_zone_once_before_any_twice() {
        List<Store> stores = Stream.of("a", "a", "a", "b", "b", "c").map(StoreChoiceTest::store).toList();
        for (int seed = 0; seed < 20; seed++) {
            List<String> zones = StoreChoice.rank(new UUID(0, seed), stores, List.of(), 1).stream().map(Store::zone)
                    .toList();

            assertThat(zones.subList(0, 3)).containsExactlyInAnyOrder("a", "b", "c");
            assertThat(zones.subList(3, 5)).containsExactlyInAnyOrder("a", "b");
        }
    }

    @Test
    void a_repair_prefers_a_zone_without_a_piece() {
        List<Store> stores = Stream.of("a", "a", "a", "b").map(StoreChoiceTest::store).toList();
        for (int seed = 0; seed < 20; seed++) {
            assertThat(StoreChoice.rank(new UUID(0, seed), stores, stores.subList(0, 1), 1))
                    .startsWith(stores.get(3)).doesNotContain(stores.get(0));
        }
    }

    @Test
    void the_order_stays_the_same_without_a_store_that_has_failed() {
        List<Store> stores = Stream.generate(() -> store("")).limit(12).toList();
        UUID set = UUID.randomUUID();

        assertThat(StoreChoice.rank(set, stores, List.of(), 1))
                .containsSubsequence(StoreChoice.rank(set, stores.subList(1, 12), List.of(), 1))
                .isNotEqualTo(StoreChoice.rank(UUID.randomUUID(), stores, List.of(), 1));
    }

    @Test
    void skips_stores_that_are_full_failing_or_draining() {
        Store fits = store("", false, new StoreUsage(Optional.of(100L), 90), Optional.empty());
        List<Store> stores = List.of(fits,
                store("", false, new StoreUsage(Optional.of(100L), 91), Optional.empty()),
                store("", false, EMPTY, Optional.of(new Store.Failure(Instant.EPOCH, "off"))),
                store("", true, EMPTY, Optional.empty()));

        assertThat(StoreChoice.rank(UUID.randomUUID(), stores, List.of(), 10)).containsExactly(fits);
    }

    private static Store store(String zone) {
        return store(zone, false, EMPTY, Optional.empty());
    }

    private static Store store(String zone, boolean isDraining, StoreUsage usage,
            Optional<Store.Failure> failure) {
        return new Store(new StoreAddress(UUID.randomUUID(), StoreKind.MEMBER, Map.of()), Optional.empty(), "store",
                zone, isDraining, usage, failure, Store.Recheck.NONE);
    }
}
