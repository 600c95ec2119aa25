package apidrive.piece.cloud;

import static apidrive.directory.features.store.StoreKind.DROPBOX;
import static java.lang.Thread.State.TIMED_WAITING;
import static java.lang.Thread.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreSecrets;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The stores of the four providers, against providers on loopback. */
class ProviderStoresIT {
    /** Secrets whose update waits for a permit. */
    private record BlockingSecrets(StoreSecrets secrets, Semaphore permits) implements StoreSecrets {
        @Override
        public Map<String, String> read(UUID store) {
            return secrets.read(store);
        }

        @Override
        public Map<String, String> update(UUID store, UnaryOperator<Map<String, String>> change) {
            permits.acquireUninterruptibly();
            return secrets.update(store, change);
        }
    }

    @Nested
    class Dropbox extends ProviderContract<TestDropbox> {
        Dropbox() {
            super(new TestDropbox());
        }

        @Test
        void only_two_stores_refresh_their_tokens_at_a_time() {
            provider.tokenSeconds = 10;  // so each store begins with a refresh
            Providers providers = providers(provider.settings());
            Semaphore database = new Semaphore(0);
            List<Thread> callers = Stream.generate(() -> new BlockingSecrets(tokens(providers), database))
                    .limit(Providers.MAX_REFRESHES + 1)
                    .map(secrets -> providers.open(new StoreAddress(UUID.randomUUID(), DROPBOX, Map.of()), secrets))
                    .map(store -> new Thread(store::usage)).toList();

            callers.forEach(Thread::start);
            await().untilAsserted(() -> assertThat(callers).extracting(Thread::getState)
                    .containsExactlyInAnyOrder(WAITING, WAITING, TIMED_WAITING));
            assertThat(database.getQueueLength()).isEqualTo(Providers.MAX_REFRESHES);

            database.release(callers.size());
            await().until(() -> callers.stream().noneMatch(Thread::isAlive));
            assertThat(account.refreshes).hasValue(callers.size());
        }
    }

    @Nested
    class OneDrive extends ProviderContract<TestOneDrive> {
        OneDrive() {
            super(new TestOneDrive());
        }

        @AfterEach
        void reset() {
            provider.deniesQuota = false;
            provider.nextPageServer = provider.url();
        }

        @Test
        void is_healthy_without_the_right_to_read_the_quota() {
            provider.deniesQuota = true;

            assertThat(store().usage()).isEqualTo(new StoreUsage(Optional.empty(), 0));
        }

        @Test
        void sends_no_token_to_a_next_page_on_another_server() {
            ByteStore store = store();
            fill(store);
            try (TestServer other = new TestServer(call -> call.json(200, "{'value':[]}"))) {
                provider.nextPageServer = other.url();

                assertUnavailable(() -> keys(store), "next page");
                assertThat(other.calls()).isZero();
            }
        }
    }

    @Nested
    class GoogleDrive extends ProviderContract<TestGoogleDrive> {
        GoogleDrive() {
            super(new TestGoogleDrive());
        }

        @AfterEach
        void reset() {
            provider.isSearchIncomplete = false;
        }

        @Test
        void deletes_all_files_of_a_piece_that_exists_twice() {
            ByteStore store = store();
            UUID key = UUID.randomUUID();
            store.put(key, bytes(10));
            provider.duplicateFiles(account);

            store.delete(key);

            assertThat(account.files).isEmpty();
        }

        @Test
        void an_incomplete_search_is_not_a_missing_piece() {
            provider.isSearchIncomplete = true;

            assertUnavailable(() -> store().get(UUID.randomUUID()), "has not searched all files");
        }
    }

    @Nested
    class Box extends ProviderContract<TestBox> {
        Box() {
            super(new TestBox());
        }

        @Test
        void creates_its_folder_again_after_the_user_deleted_it() {
            ByteStore store = store();
            UUID lost = UUID.randomUUID();
            store.put(lost, bytes(10));

            provider.clear(account);

            assertThat(store.get(lost)).isEmpty();
            assertThat(fill(store)).containsExactlyInAnyOrderElementsOf(keys(store));
        }
    }
}
