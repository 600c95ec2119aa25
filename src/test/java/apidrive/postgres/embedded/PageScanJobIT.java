package apidrive.postgres.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

import apidrive.common.sql.Database;
import apidrive.postgres.failover.rules.Pages;
import apidrive.testing.PageFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageScanJobIT {
    private static final Duration INTERVAL = Duration.ofMinutes(11);

    @TempDir
    private Path home;
    private EmbeddedDirectory directory;
    private Database database;
    private PageScanJob job;
    private long nanos;

    @BeforeEach
    void start() throws IOException {
        UnpackedPrograms.copyInto(home);
        directory = new EmbeddedDirectory(home);
        directory.start();
        job = new PageScanJob(home, () -> nanos++);
        database = Database.of(() -> ServerRun.in(EmbeddedDirectory.folder(home)).orElseThrow().connect(0));
    }

    @AfterEach
    void stop() {
        directory.close();
    }

    @Test
    void finds_a_bad_page_on_disk_unless_postgresql_will_overwrite_it() throws IOException {
        database.update("CREATE TABLE name (number integer PRIMARY KEY); INSERT INTO name VALUES (1)");
        database.update("CHECKPOINT");
        assertThat(nextPass()).isEqualTo(Pages.VERIFIED);

        PageFiles.flipBit(database, "name_pkey");
        assertThat(nextPass()).isEqualTo(Pages.DAMAGED);
        database.update("REINDEX TABLE name");
        assertThat(nextPass()).isEqualTo(Pages.VERIFIED);

        database.update("CHECKPOINT");
        PageFiles.flipBit(database, "name");
        assertThat(nextPass()).isEqualTo(Pages.DAMAGED);
        database.update("INSERT INTO name VALUES (2)");
        assertThat(nextPass()).isEqualTo(Pages.VERIFIED);
    }

    @Test
    void a_result_ends_with_time_a_restart_or_reported_damage() {
        assertThat(nextPass()).isEqualTo(Pages.VERIFIED);
        nanos += 2 * INTERVAL.toNanos();
        assertThat(job.pages()).isEqualTo(Pages.UNVERIFIED);
        assertThat(nextPass()).isEqualTo(Pages.VERIFIED);

        directory.close();
        directory.start();
        assertThat(job.pages()).isEqualTo(Pages.UNVERIFIED);
        job.step(Instant.EPOCH);
        assertThat(job.pages()).isEqualTo(Pages.VERIFIED);

        job.recordDamage("a request has met it");
        assertThat(job.pages()).isEqualTo(Pages.DAMAGED);
    }

    /** A standby cannot create the function, and may be promoted while its pass waits for it. */
    @Test
    void a_pass_that_began_without_its_function_creates_it_later() {
        database.update("CREATE FUNCTION public.verify_pages() RETURNS void LANGUAGE sql AS ''");
        job.step(Instant.EPOCH);
        assertThat(job.failure()).isPresent();

        database.update("DROP FUNCTION public.verify_pages");

        assertThat(nextPass()).isEqualTo(Pages.VERIFIED);
    }

    private Pages nextPass() {
        nanos += INTERVAL.toNanos();
        job.step(Instant.EPOCH);
        assertThat(job.failure()).isEmpty();
        return job.pages();
    }
}
