package apidrive.postgres.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.FutureTask;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderLockTest {
    @Test
    void a_start_waits_for_a_lock_that_is_held_briefly(@TempDir Path folder) throws Exception {
        FutureTask<FolderLock> start = new FutureTask<>(() -> FolderLock.acquire(folder));
        Thread node = new Thread(start);

        try (FolderLock check = FolderLock.acquire(folder)) {
            node.start();
            while (node.isAlive() && node.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
        }

        try (FolderLock lock = start.get()) {
            assertThat(FolderLock.isHeld(folder)).isTrue();
        }
    }
}
