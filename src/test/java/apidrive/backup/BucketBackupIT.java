package apidrive.backup;

import static apidrive.backup.TestBackups.SILENT;
import static apidrive.backup.TestBackups.lockedBucket;
import static apidrive.backup.TestBackups.target;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.backup.storage.BackupLocation;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.client.http.NodeQuery;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Restore points in a bucket with object lock, which another node serves. */
class BucketBackupIT {
    private static TestS3 s3;
    private static TestNode node;
    private static TestClient admin;
    private static NodeQuery server;

    private final BackupLocation bucket = lockedBucket(s3);

    @BeforeAll
    static void start() {
        s3 = TestS3.start();
        node = TestNode.start();
        admin = administrator(node);
        server = TestBackups.server(node);
    }

    @AfterAll
    static void stop() {
        node.close();
        s3.close();
    }

    @Test
    void uploads_a_large_pack_in_parts_and_gives_it_up_when_little_of_it_is_needed() throws Exception {
        admin.put(FILES + "public/large", random(9_000_000)).ok();
        admin.put(FILES + "public/small", "stays").ok();
        try (BackupTarget target = bucket.open()) {
            backUpAndPrune(target);
            assertAllPointsAreWhole();
            admin.delete(FILES + "public/large").is(204);

            backUpAndPrune(target);
            backUpAndPrune(target);

            assertThat(new Packs(target).sizes().values()).allMatch(size -> size < 100_000);
            assertAllPointsAreWhole();
        }
    }

    @Test
    void a_run_that_is_frozen_before_any_write_while_another_runs_destroys_nothing() throws Exception {
        AtomicInteger writesLeft = new AtomicInteger();
        for (int frozenAt = 1; writesLeft.get() <= 0; frozenAt++) {
            writesLeft.set(frozenAt);
            try (BackupTarget first = bucket.open(); BackupTarget second = bucket.open()) {
                backUpAndPrune(beforeWrites(first, () -> writesLeft.decrementAndGet() == 0 && backUpAndPrune(second)));
            } catch (CommandFailure e) {
                assertThat(e).hasMessageStartingWith("Another backup");
            }
            assertAllPointsAreWhole();
        }
    }

    @Test
    void a_sweep_during_a_run_leaves_its_packs() throws Exception {
        try (BackupTarget first = bucket.open(); BackupTarget second = bucket.open()) {
            backUpAndPrune(beforeWrites(first, () -> {
                new RestorePoints(second).drop(List.of(), SILENT);
                return true;
            }));
        }

        assertAllPointsAreWhole();
    }

    @Test
    void a_key_that_may_not_delete_keeps_all_points_and_is_no_failure() throws Exception {
        Document key = s3.person().ok("POST", "/api/drive/account/credentials", "Kind", "access-key", "Name", "adds",
                "Access", "add");
        try (BackupTarget target = new BackupLocation(bucket.name(), bucket.url(), "", key.text("User").orElseThrow(),
                key.text("Secret").orElseThrow()).open()) {
            assertThat(List.of(backUpAndPrune(target), backUpAndPrune(target))).containsOnly(true);

            assertThat(new RestorePoints(target).all()).hasSize(2);
            assertAllPointsAreWhole();
        }
    }

    @Test
    void another_drive_adds_and_drops_nothing() throws Exception {
        try (BackupTarget target = bucket.open()) {
            backUpAndPrune(target);
            Map<String, Long> before = target.list("");

            assertThatThrownBy(() -> new Backups(target, SILENT).add(TestBackups.server(s3.node()), false))
                    .hasMessageContaining("another drive");
            adminSession(s3.node()).json("PUT", "backup-plan", "Maker", "schedule", "Target", target(bucket)).is(422);

            assertThat(target.list("")).isEqualTo(before);
        }
    }

    /** Each call needs a new pack, and makes the one before needless. */
    private boolean backUpAndPrune(BackupTarget target) throws Exception {
        admin.delete(FILES + "public/changing");
        admin.put(FILES + "public/changing", UUID.randomUUID().toString()).ok();
        boolean isComplete = new Backups(target, SILENT).add(server, false);
        assertAllPointsAreWhole();
        new Backups(target, SILENT).keepNewest(1);
        return isComplete;
    }

    /** Returns a target that calls {@code step} before it first stores or deletes each file. */
    private static BackupTarget beforeWrites(BackupTarget target, Callable<Boolean> step) {
        Set<String> seen = new HashSet<>();
        return (BackupTarget) Proxy.newProxyInstance(BackupTarget.class.getClassLoader(),
                new Class<?>[] {BackupTarget.class}, (proxy, method, arguments) -> {
                    if (method.getName().matches("store|delete") && seen.add(Arrays.toString(arguments))) {
                        step.call();
                    }
                    try {
                        return method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private void assertAllPointsAreWhole() throws IOException {
        try (BackupTarget target = bucket.open()) {
            List<RestorePoint> points =
                    new RestorePoints(target).all().stream().filter(RestorePoint::isFinished).toList();
            assertThat(points).isNotEmpty();
            for (RestorePoint point : points) {
                assertThat(point.hasIntactDump() && point.hasFileIndex()).isTrue();
                assertThat(point.readIndex(new Packs(target)::read))
                        .isEqualTo(point.summary().orElseThrow().segments());
            }
        }
    }
}
