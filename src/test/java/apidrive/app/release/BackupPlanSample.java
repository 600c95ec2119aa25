package apidrive.app.release;

import static org.assertj.core.api.Assertions.assertThat;

/** The plan for backups. */
final class BackupPlanSample implements Sample {
    @Override
    public void store(SampleDrive drive) {
        drive.admin().ok("PUT", "backup-plan", "Maker", "dba", "Zone", "Europe/Berlin");
    }

    @Override
    public void check(SampleDrive drive) {
        assertThat(drive.admin().ok("GET", "backup-plan").members()).containsEntry("Maker", "dba")
                .containsEntry("Zone", "Europe/Berlin");
    }
}
