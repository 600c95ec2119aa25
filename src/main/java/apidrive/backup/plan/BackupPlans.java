package apidrive.backup.plan;

import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.STORE_CHECK_FAILED;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

import apidrive.backup.Backups;
import apidrive.backup.RestorePoints;
import apidrive.backup.Retention;
import apidrive.backup.storage.BackupLocation;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.catalog.BackupStatus;
import apidrive.directory.people.credential.AccessKeys;

/**
 * Stores the plan, and opens its target on this node. Thread-safe.
 *
 * @param folders the folders that this node's operator allows
 */
public record BackupPlans(Database database, Supplier<MasterKey> masterKey, NodeId self, URI url,
        List<String> folders) {
    private static final String READ = """
            SELECT maker, location, url, region, access_key, secret_key, node, time_of_day, time_zone, daily, weekly,
                   monthly FROM directory.backup_plan""";
    private static final String LOCK = "LOCK directory.backup_plan IN EXCLUSIVE MODE";
    private static final String DELETE = "DELETE FROM directory.backup_plan";
    private static final String INSERT = """
            INSERT INTO directory.backup_plan (maker, location, url, region, access_key, secret_key, node, time_of_day,
                                               time_zone, daily, weekly, monthly)
            VALUES (?, ?, ?, ?, ?, ?, ?::uuid, ?, ?, ?, ?, ?)""";
    private static final String DIRECTORY = "SELECT id::text FROM directory.identity";

    /** Work with an open target. */
    @FunctionalInterface
    public interface Work<T> {
        T on(BackupTarget target) throws IOException;
    }

    /** Reads the plan's target. Throws NOT_FOUND if there is none, and STORE_CHECK_FAILED if that fails here. */
    public <T> T withTarget(Work<T> work) {
        BackupPlan plan = read();
        BackupLocation location = plan.location()
                .orElseThrow(() -> NOT_FOUND.because("name the folder or bucket under Backups on the admin page"));
        if (!isReachable(plan)) {
            throw STORE_CHECK_FAILED.because("the folder is on the server " + location.url() + "; use that address");
        }
        return with(location, work);
    }

    BackupPlan read() {
        return database.first(READ, this::plan).orElse(BackupPlan.NONE);
    }

    /** Whether the plan's target is a bucket, or a folder of this node. */
    boolean isReachable(BackupPlan plan) {
        return plan.node().map(self.uuid()::equals).orElse(true);
    }

    void save(BackupPlan plan, Audit.Actor actor) {
        BackupLocation at = plan.location().orElse(BackupLocation.of(Path.of("")));
        String maker = LowerCase.of(plan.maker().name());
        Retention kept = plan.retention();
        database.run(connection -> {
            Sql.run(connection, LOCK);
            Sql.run(connection, DELETE);
            Sql.run(connection, INSERT, maker, at.name(), at.url(), at.region(), at.accessKey(),
                    masterKey.get().encrypt(at.secretKey()), plan.node().orElse(null), plan.time(),
                    plan.zone().getId(), kept.daily(), kept.weekly(), kept.monthly());
            Audit.recordSuccess(connection, actor, "plan-backups", "by %s to %s %s, keeping %s, %s and %s"
                    .formatted(maker, at, at.url(), kept.daily(), kept.weekly(), kept.monthly()));
        });
    }

    /**
     * Lists the plan's target; for a schedule, also writes and reads a file. If the target has no restore point, the
     * drive forgets that it had one. Throws STORE_CHECK_FAILED.
     */
    void probe(BackupPlan plan) {
        BackupLocation location = plan.location().orElseThrow();
        if (new AccessKeys(database, masterKey.get()).find(location.accessKey()).isPresent()) {
            throw STORE_CHECK_FAILED.because("this bucket is on the drive itself, and would be lost with it");
        }
        with(location, target -> {
            RestorePoints points = new RestorePoints(target);
            points.requireDrive(database.first(DIRECTORY, row -> row.getString(1)).orElseThrow());
            if (plan.isScheduled()) {
                String name = BackupTarget.POINTS + "probe-" + UUID.randomUUID();
                target.create();
                target.store(Files.writeString(target.draft(name), name), name);
                if (!Files.readString(target.fetch(name)).equals(name)) {
                    throw new IOException(target + " returns other bytes than it was given");
                }
                target.delete(name);
            }
            if (!points.hasFinished()) {
                new BackupStatus(database).forget(target.toString());
            }
            return null;
        });
    }

    /** Throws STORE_CHECK_FAILED for a folder that the operator does not allow. */
    BackupTarget open(BackupLocation location) throws IOException {
        if (!location.isBucket() && !folders.contains(location.name())) {
            throw STORE_CHECK_FAILED.because("APIDRIVE_BACKUP_FOLDERS of " + url + " does not name " + location);
        }
        return location.open();
    }

    private <T> T with(BackupLocation location, Work<T> work) {
        try (BackupTarget target = open(location)) {
            return work.on(target);
        } catch (IOException | CommandFailure e) {
            throw STORE_CHECK_FAILED.because(Backups.explain(e), e);
        }
    }

    private BackupPlan plan(ResultSet row) throws SQLException {
        BackupLocation location = new BackupLocation(row.getString("location"), row.getString("url"),
                row.getString("region"), row.getString("access_key"),
                masterKey.get().decrypt(row.getString("secret_key")).orElse(""));
        return new BackupPlan(BackupPlan.Maker.valueOf(UpperCase.of(row.getString("maker"))),
                Optional.of(location).filter(_ -> !location.name().isEmpty()),
                Optional.ofNullable(row.getObject("node", UUID.class)), row.getObject("time_of_day", LocalTime.class),
                ZoneId.of(row.getString("time_zone")),
                new Retention(row.getInt("daily"), row.getInt("weekly"), row.getInt("monthly")));
    }
}
