package apidrive.api.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;

import apidrive.chunk.postgres.PostgresInventory;
import apidrive.common.health.Result;
import apidrive.common.sql.Database;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TestedSizeTest {
    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void warns_before_the_drive_has_the_tested_files() {
        assertThat(TestedSize.ofDrive(runner).result()).isEqualTo(Result.OK);
        assertThat(resultWithFiles(TestedSize.FILES * 8 / 10)).isEqualTo(Result.OK);
        assertThat(resultWithFiles(TestedSize.FILES * 9 / 10)).isEqualTo(Result.WARNING);
        assertThat(TestedSize.ofDrive(runner).reason()).contains("9,000,000 files");
    }

    @Test
    void warns_before_a_server_has_the_tested_chunks() {
        assertThat(resultWithMoreChunks(TestedSize.CHUNKS * 8 / 10)).isEqualTo(Result.OK);
        assertThat(resultWithMoreChunks(TestedSize.CHUNKS / 10)).isEqualTo(Result.WARNING);
    }

    private Result resultWithFiles(long files) {
        database.execute("UPDATE pg_class SET reltuples = " + files + " WHERE oid = 'directory.entry'::regclass");
        return TestedSize.ofDrive(runner).result();
    }

    private Result resultWithMoreChunks(long chunks) {
        database.execute("INSERT INTO apidrive.chunk_change VALUES (0, 3, " + chunks + ", 0)");
        return TestedSize.ofServer("files.example.org", new PostgresInventory(runner), Instant.EPOCH).result();
    }
}
