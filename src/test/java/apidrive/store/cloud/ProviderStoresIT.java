package apidrive.store.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.UUID;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import apidrive.store.ByteStore;

/** The stores of the four providers, against providers on loopback. */
class ProviderStoresIT {
    @Nested
    class Dropbox extends ProviderContract<TestDropbox> {
        Dropbox() {
            super(new TestDropbox());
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

            assertThat(store().usage()).isEqualTo(new ByteStore.Usage(Optional.empty(), 0));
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
