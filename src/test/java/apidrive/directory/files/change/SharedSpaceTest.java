package apidrive.directory.files.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.owner.Strangers;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.directory.Directories;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.owner.StrangersRemoval;
import apidrive.directory.files.space.SpaceLock;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.trash.TrashCleanupJob;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients share the rows and the lock of a public space, and the job that purges the trash. Runs without a node. */
class SharedSpaceTest {
    private static final Caller EVE = stranger(1);
    private static final Caller BOB = stranger(2);
    private static final Caller ADMIN =
            new Caller("test", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());
    private static final String TRASHED = "SELECT path FROM directory.trash";
    private static final String ENTRIES = "SELECT count(*) FROM directory.entry WHERE parent IS NOT NULL";

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private final Directory directory = Directories.unlimited(runner, () -> SmallNetwork.SELF, () -> now,
            Duration.ZERO, () -> { });
    private final Trash trash = new Trash(directory, runner);
    private final TrashCleanupJob cleanup = new TrashCleanupJob(runner, Duration.ZERO);

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void owners_take_turns_and_each_turn_purges_a_thousand_entries() {
        put(path("big/" + "d/".repeat(50) + "wide/file"), EVE);
        put(path("kept/file"), EVE);
        trash.add(put(path("restorable/file"), EVE).parent(), EVE, Precondition.NONE);
        database.execute("""
                WITH wide AS (
                    INSERT INTO directory.entry (space, parent, key, stored_at)
                    SELECT space, entry, generate_series(1, 1100) || '/', now() FROM directory.entry
                     WHERE key = 'wide/' RETURNING space, entry)
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, 'leaf/', now() FROM wide;
                ANALYZE directory.entry""");
        delete(path("big/"), ADMIN);
        delete(put(path("small/file"), BOB).parent(), BOB);
        long before = database.number(ENTRIES);

        steps(2);

        assertThat(database.texts(TRASHED)).containsOnly("big/", "restorable/");
        assertThat(database.number(ENTRIES)).isEqualTo(before - 1_000 - 2);
        steps(3);
        assertThat(database.number(ENTRIES)).as("what was not deleted").isEqualTo(4);
        assertThat(database.number("SELECT count(*) FROM directory.content")).isEqualTo(2);
        assertThat(database.number("SELECT count(*) FROM directory.pending_release")).isEqualTo(2);
    }

    @Test
    void the_purge_skips_a_space_that_is_locked() throws SQLException {
        delete(put(FilePath.parse("sos", "locked/file"), ADMIN).parent(), ADMIN);
        delete(put(path("free/file"), BOB).parent(), BOB);

        try (Connection lock = lock("sos")) {
            SpaceLock.acquire(lock, "rfpalldm", true);  // has the same hashtext as "public"
            steps(2);
            lock.rollback();
        }

        assertThat(database.texts(TRASHED)).containsOnly("locked/");
    }

    @Test
    void an_item_whose_purge_fails_holds_up_no_other_owner() {
        delete(put(path("fails/file"), EVE).parent(), EVE);
        delete(put(path("works/file"), BOB).parent(), BOB);
        database.execute("ALTER TABLE directory.pending_release ADD CHECK (payer <> 'address 192.0.2.1/32')");

        assertThatThrownBy(() -> cleanup.step(now)).isInstanceOf(SqlFailure.class);
        cleanup.step(now);

        assertThat(database.texts(TRASHED)).containsOnly("fails/");
    }

    @Test
    void the_removal_of_an_address_leaves_it_no_row_of_the_trash() {
        Caller elsewhere = new Caller("test", BOB.client(), false, Optional.empty(), EVE.secret(), List.of());
        trash.add(put(path("file"), EVE), elsewhere, Precondition.NONE);

        new StrangersRemoval(directory, runner).remove(Strangers.at(BOB.client()), ADMIN);

        assertThat(database.texts("SELECT owner FROM directory.trash")).containsOnly("operator");
        assertThat(database.texts(TRASHED)).containsOnly("file");
    }

    /** The statistics know only another space. Long names there make the index of names look costly. */
    @ParameterizedTest
    @CsvSource({"0, 1", "100, 1", "100, 30", "5000, 30"})
    void copies_in_a_new_space_read_each_row_only_a_few_times(int otherFolders, int hashesPerName) {
        runner.update("""
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, (SELECT string_agg(md5(folder || ' ' || part), '') || '/'
                                        FROM generate_series(1, ?) AS part), now()
                  FROM directory.space JOIN directory.entry USING (space), generate_series(1, ?) AS folder
                 WHERE name = 'sos' AND key = '/'""", hashesPerName, otherFolders);
        if (otherFolders > 0) {
            database.execute("ANALYZE directory.entry");
        }
        put(path("a/file"), EVE);
        String fetched = """
                SELECT sum(idx_tup_fetch) FROM pg_stat_xact_all_tables WHERE relname IN ('entry', 'version')""";

        long rows = directory.change(Action.COPY, path("a/"), EVE, change -> {
            for (int i = 0; i < 9; i++) {
                Optional<FolderCopy> rest = MoveOrCopy.copy(change, path("a/"), Optional.empty(),
                        path("a/" + i + "/"), Precondition.NONE, false);
                while (rest.isPresent()) {
                    rest = rest.get().resume(change);
                }
            }
            return Sql.first(change.connection(), fetched, row -> row.getLong(1)).orElseThrow();
        });

        assertThat(database.number("SELECT count(*) FROM directory.version")).isEqualTo(512);
        assertThat(rows).isLessThan(30 * (database.number(ENTRIES) - otherFolders));
    }

    private Connection lock(String space) throws SQLException {
        Connection connection = database.owner().getConnection();
        connection.setAutoCommit(false);
        SpaceLock.acquire(connection, space, true);
        return connection;
    }

    private void steps(int count) {
        IntStream.range(0, count).forEach(_ -> cleanup.step(now));
    }

    private void delete(FilePath path, Caller caller) {
        directory.delete(path, caller, Precondition.NONE, true);
        now = now.plusSeconds(1);
    }

    private FilePath put(FilePath path, Caller caller) {
        ObjectDigests digests = new ObjectDigests("0".repeat(40), "0".repeat(64), "0".repeat(128));
        directory.put(path, caller, Precondition.NONE, new VersionDraft(directory.newPin(),
                new StoredObject(Digest.of(new byte[0]), 0, digests, Label.NONE), Optional.empty(), Map.of()));
        return path;
    }

    private static Caller stranger(int number) {
        return new Caller("test", "192.0.2." + number + "/32", false, Optional.empty(),
                Optional.of(Subjects.secret("secret " + number)), List.of(Subjects.EVERYBODY));
    }

    private static FilePath path(String path) {
        return FilePath.parse("public", path);
    }
}
