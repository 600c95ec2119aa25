package apidrive.postgres.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sizes with which a real server runs. */
class ServerTuningIT {
    @TempDir
    private Path folder;

    @Test
    void the_operator_overrides_sizes_but_not_durability() throws Exception {
        UnpackedPrograms.copyInto(folder);
        try (EmbeddedDatabase server = EmbeddedDatabase.start(folder)) {
            superuser(server).autocommit(connection -> {
                Sql.run(connection, "ALTER SYSTEM SET shared_buffers = '96MB'");
                Sql.run(connection, "ALTER SYSTEM SET max_wal_size = '3GB'");
                return Sql.run(connection, "ALTER SYSTEM SET fsync = off");
            });
        }

        try (EmbeddedDatabase server = EmbeddedDatabase.start(folder)) {
            assertThat(show(server, "shared_buffers")).isEqualTo("96MB");
            assertThat(show(server, "max_wal_size")).isEqualTo("3GB");
            assertThat(show(server, "fsync")).isEqualTo("on");
        }
    }

    @Test
    void the_log_of_a_running_server_follows_the_free_space() throws Exception {
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=6g", "tmpfs", folder.toString()), "mounting needs root");
        UnpackedPrograms.copyInto(folder);
        try (EmbeddedDatabase server = EmbeddedDatabase.start(folder)) {
            assertThat(show(server, "max_wal_size")).isEqualTo("512MB");

            assertThat(run("mount", "-o", "remount,size=1g", folder.toString())).isTrue();

            await().untilAsserted(() -> assertThat(show(server, "max_wal_size")).isEqualTo("64MB"));
        } finally {
            run("umount", "--lazy", folder.toString());
        }
    }

    private static Database superuser(EmbeddedDatabase server) {
        return new Database(ServerSetup.superuser(server.port(), "postgres", server.password(Passwords.SUPERUSER)));
    }

    private static String show(EmbeddedDatabase server, String setting) {
        return superuser(server).first("SELECT current_setting(?)", row -> row.getString(1), setting).orElseThrow();
    }

    private static boolean run(String... command) throws Exception {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}
