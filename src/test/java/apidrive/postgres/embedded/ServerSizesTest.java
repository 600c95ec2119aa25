package apidrive.postgres.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ServerSizesTest {
    private static final long GIB = 1 << 10;
    private static final long TIB = 1 << 20;

    @Test
    void a_small_machine_with_a_full_disk_gets_the_least_that_works() {
        ServerSizes sizes = new ServerSizes(-500, 0, 100 * GIB);

        assertThat(sizes.ofChunks()).containsEntry("shared_buffers", "32MB").containsEntry("max_wal_size", "32MB");
        assertThat(sizes.ofReplicatedDirectory()).containsEntry("shared_buffers", "32MB")
                .containsEntry("max_wal_size", "4MB").containsEntry("wal_keep_size", "16MB");
    }

    @Test
    void a_small_drive_takes_little_of_a_large_machine() {
        ServerSizes sizes = new ServerSizes(16 * GIB, TIB, 64);

        assertThat(sizes.ofChunks()).containsEntry("shared_buffers", "128MB");
        assertThat(sizes.ofReplicatedDirectory()).containsEntry("max_wal_size", "256MB")
                .containsEntry("wal_keep_size", "256MB");
    }

    @Test
    void a_large_drive_takes_its_share_of_memory_and_disk() {
        ServerSizes sizes = new ServerSizes(16 * GIB, TIB, TIB);

        assertThat(sizes.ofChunks()).containsEntry("shared_buffers", "2048MB").containsEntry("max_wal_size", "2048MB");
        assertThat(sizes.ofReplicatedDirectory()).containsEntry("shared_buffers", "4096MB")
                .containsEntry("max_wal_size", "2048MB").containsEntry("wal_keep_size", "32768MB");
    }

    @Test
    void a_directory_keeps_no_more_log_than_a_clone_copies_and_none_without_standbys() {
        ServerSizes sizes = new ServerSizes(16 * GIB, TIB, 8 * GIB);

        assertThat(sizes.ofReplicatedDirectory()).containsEntry("wal_keep_size", "8192MB");
        assertThat(sizes.ofDirectory()).doesNotContainKey("wal_keep_size");
    }
}
