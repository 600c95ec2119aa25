package apidrive.cluster.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.release.PendingReleases.Deleted;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.NodeId;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The directory's tables of releases and pauses, and the epochs that a node remembers. */
class ReleaseTablesTest {
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final NodeId DIRECTORY = SmallNetwork.node(7);
    private static final UUID ONE = PinId.create(DIRECTORY);
    private static final UUID OTHER = PinId.create(DIRECTORY);
    private static final int ALL = 100;
    private static final String COMMIT = """
            INSERT INTO directory.object_pin (pin, root, uploader, stored_at)
            VALUES (directory.claim_pin(?), gen_random_uuid(), '', now())""";
    private static final TestDatabase TABLES = TestDatabase.migrated();

    private final Database database = new Database(TABLES.runner());
    private final DirectoryPins pins = new PostgresDirectoryPins(database);
    private final DeletionPause pause = new DeletionPause(database);

    @BeforeEach
    void clear() {
        List.of("pending_release", "unknown_pin", "released_pin", "running_time", "deletion_pause", "object_pin")
                .forEach(table -> TABLES.execute("DELETE FROM directory." + table));
        TABLES.execute("DELETE FROM apidrive.known_directory");
        pins.addRunningTime(Duration.ZERO);
    }

    @AfterAll
    static void close() {
        TABLES.close();
    }

    @Test
    void releases_are_scheduled_sent_once_and_forgotten_after_60_days() {
        schedule(NOON.plusSeconds(9), ONE, OTHER);
        schedule(NOON, ONE);
        assertThat(releaseAll()).containsExactly(ONE);
        pins.markSent(List.of(ONE));
        assertThat(pins.released(List.of(ONE, OTHER))).containsExactly(ONE);
        PendingReleases.expedite(database, NOON);
        assertThat(releaseAll()).containsExactly(OTHER);

        pass(Duration.ofDays(60).minusSeconds(1));
        assertThat(pins.purge(ALL)).isZero();
        pass(Duration.ofSeconds(1));
        assertThat(pins.purge(ALL)).as("only the pin that was sent").isOne();
    }

    @Test
    void releases_an_unknown_pin_after_30_days_and_then_refuses_it() {
        database.update(COMMIT, OTHER);
        assertThat(pins.released(List.of(ONE, OTHER))).isEmpty();
        pass(DirectoryPins.UNKNOWN_PIN_RETENTION);
        assertThat(releaseAll()).isEmpty();

        pass(PostgresDirectoryPins.MAX_STEP);
        assertThat(releaseAll()).containsExactly(ONE);
        assertThat(pins.released(List.of(ONE, OTHER))).containsExactly(ONE);
        assertThatThrownBy(() -> database.update(COMMIT, ONE)).isInstanceOf(SqlFailure.class);
    }

    @Test
    void keeps_an_unknown_pin_whose_commit_is_in_progress() throws SQLException {
        expire(ONE);
        try (Connection upload = TABLES.runner().getConnection()) {
            upload.setAutoCommit(false);
            Sql.run(upload, COMMIT, ONE);
            assertThat(releaseAll()).isEmpty();
            upload.commit();
        }

        assertThat(releaseAll()).isEmpty();
    }

    @Test
    void keeps_a_pin_that_was_committed_while_it_was_asked_about() {
        database.update(COMMIT, ONE);
        database.update("INSERT INTO directory.unknown_pin (pin, since) VALUES (?, 0)", ONE);
        pass(Duration.ofDays(31));

        assertThat(releaseAll()).isEmpty();
    }

    @Test
    void a_commit_waits_for_a_release_in_progress_and_fails() {
        expire(ONE);
        CompletableFuture<Void> isReleasing = new CompletableFuture<>();
        CompletableFuture<Integer> commit =
                isReleasing.thenApplyAsync(_ -> database.update(COMMIT, ONE), task -> new Thread(task).start());

        new PostgresDirectoryPins(database.withCheckBeforeCommit(_ -> {
            isReleasing.complete(null);
            await().until(() -> TABLES.number("SELECT count(*) FROM pg_stat_activity WHERE datname = "
                    + "current_database() AND cardinality(pg_blocking_pids(pid)) > 0") > 0);
        })).releaseUnknown(ALL);

        assertThatThrownBy(commit::join).hasCauseInstanceOf(SqlFailure.class);
    }

    @Test
    void releasing_a_pin_removes_it_from_the_unknown_pins() {
        pins.released(List.of(ONE));
        schedule(NOON, ONE);
        releaseAll();

        assertThat(TABLES.number("SELECT count(*) FROM directory.unknown_pin")).isZero();
    }

    @Test
    void no_clock_and_no_second_node_speeds_up_the_running_time() {
        assertThat(secondsAdded(Duration.ofSeconds(60), "100 days")).as("the database's clock jumped").isEqualTo(60);
        assertThat(secondsAdded(Duration.ofDays(99), "100 days")).as("both clocks jumped").isEqualTo(120);
        assertThat(secondsAdded(Duration.ofSeconds(60), "-1 day")).as("another node has counted further").isZero();
        assertThat(secondsAdded(Duration.ofSeconds(-60), "1 min")).isZero();
    }

    @Test
    void nothing_is_released_until_every_pause_has_ended() {
        schedule(NOON, ONE);
        expire(OTHER);
        database.run(connection -> DeletionPause.afterRestore(connection, HOUR));
        assertThat(releaseAll()).isEmpty();

        UUID backup = pause.beginBackup(HOUR);
        pause.endAfterRestore();
        pause.renew(backup, HOUR);
        assertThat(releaseAll()).isEmpty();

        pause.end(backup);
        assertThat(releaseAll()).containsExactlyInAnyOrder(ONE, OTHER);
    }

    @Test
    void a_pause_that_has_lapsed_cannot_be_renewed() {
        UUID backup = pause.beginBackup(HOUR.negated());

        assertThatThrownBy(() -> pause.renew(backup, HOUR)).isInstanceOf(ProblemException.class);
        assertThat(database.first("SELECT " + DeletionPause.IS_OVER, row -> row.getBoolean(1))).hasValue(true);
    }

    @Test
    void a_node_remembers_the_epoch_of_each_directory_after_a_restart() {
        NodeId stranger = SmallNetwork.node(8);
        new KnownDirectory(database).advance(new KnownDirectory.Position(DIRECTORY.uuid(), 2, 5));
        assertThat(epochs().raise(DIRECTORY, 1)).isEqualTo(2);
        epochs().raise(DIRECTORY, 3);
        epochs().raise(stranger, 9);

        assertThat(epochs().raise(stranger, 8)).isEqualTo(9);
        assertThat(new KnownDirectory(database).position())
                .contains(new KnownDirectory.Position(DIRECTORY.uuid(), 3, 0));
    }

    @Test
    void a_storage_node_learns_only_a_directory_that_all_peers_agree_on() {
        SmallNetwork network = new SmallNetwork();
        KnownDirectory known = new KnownDirectory(database);
        AnnouncedDirectoryJob job = new AnnouncedDirectoryJob(network, known);
        network.directories.put(SmallNetwork.node(1), DIRECTORY);
        network.directories.put(SmallNetwork.node(2), SmallNetwork.node(8));
        network.unreachable.add(SmallNetwork.node(1));
        job.step(NOON);
        assertThat(known.id()).isEmpty();

        network.directories.remove(SmallNetwork.node(2));
        job.step(NOON);
        assertThat(known.id()).contains(DIRECTORY);
    }

    private DirectoryEpochs epochs() {
        return new PostgresDirectoryEpochs(database, new KnownDirectory(database));
    }

    private List<UUID> releaseAll() {
        pins.releaseUnknown(ALL);
        pins.releaseDue(NOON, ALL);
        return pins.unsent(ALL);
    }

    private void expire(UUID unknown) {
        pins.released(List.of(unknown));
        pass(Duration.ofDays(31));
    }

    private void pass(Duration time) {
        database.update("UPDATE directory.running_time SET seconds = seconds + ?", time.toSeconds());
    }

    private long secondsAdded(Duration elapsed, String sinceLastCount) {
        database.update("UPDATE directory.running_time SET seconds = 0, counted_at = now() - ?::interval",
                sinceLastCount);
        pins.addRunningTime(elapsed);
        return TABLES.number("SELECT seconds FROM directory.running_time");
    }

    private void schedule(Instant at, UUID... released) {
        database.run(connection -> PendingReleases.add(connection, Deleted.withoutPayer(released), at));
    }
}
