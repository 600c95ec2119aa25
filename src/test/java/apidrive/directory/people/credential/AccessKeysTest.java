package apidrive.directory.people.credential;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import apidrive.common.sql.Database;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.MasterKey;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

class AccessKeysTest {
    private final CompletableFuture<Void> isWaiting = new CompletableFuture<>();
    private final CompletableFuture<Void> connection = new CompletableFuture<>();

    @Test
    void a_key_that_waits_for_a_connection_does_not_hold_up_another() {
        try (TestDatabase database = TestDatabase.migrated()) {
            AccessKeys keys = new AccessKeys(new Database(database.runner()).withLimit(this::delayFirst),
                    new MasterKey(new byte[32]));
            CompletableFuture<Void> first = recordUse(keys, new UUID(1, 2));
            isWaiting.join();

            try {
                assertThat(recordUse(keys, new UUID(2, 1))).as("with the same hash code").succeedsWithin(MAX_WAIT);
            } finally {
                connection.complete(null);
                first.join();
            }
        }
    }

    private <T> T delayFirst(Supplier<T> work) {
        if (isWaiting.complete(null)) {
            connection.join();
        }
        return work.get();
    }

    private static CompletableFuture<Void> recordUse(AccessKeys keys, UUID key) {
        Identity identity = new Identity("ada", Optional.empty(), false, Optional.empty(), Optional.of(key));
        return CompletableFuture.runAsync(() -> keys.recordUse(identity), task -> new Thread(task).start());
    }
}
