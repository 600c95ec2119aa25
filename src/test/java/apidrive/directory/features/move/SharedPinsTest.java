package apidrive.directory.features.move;

import static apidrive.directory.files.version.Precondition.NONE;
import static apidrive.testing.TestClient.concurrently;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import apidrive.common.job.Background;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.directory.RowsOnly;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.Adoption;
import apidrive.directory.dumps.Dump;
import apidrive.directory.dumps.DumpRestore;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.people.account.SpaceDeletion;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a move, two spaces use the same pins: those of a plain version, of a list of parts, and of two parts. */
class SharedPinsTest extends RowsOnly {
    private static final int PINS = 4;
    private static final String USED = "SELECT content FROM directory.content UNION SELECT pin FROM directory.part";

    @BeforeEach
    void createFile() {
        put(ada, "ada/bucket/file", 1);
        Multiparts uploads = new Multiparts(directory, runner);
        Multipart upload = uploads.start(new ObjectKey("ada", "bucket", "file"), ada,
                new Multipart.Settings(Label.NONE, Map.of(), Map.of(), Optional.empty(), false));
        List<Multipart.Part> parts = Stream.of(1, 2)
                .map(number -> uploads.putPart(upload, ada, number, draft(10, Optional.empty()), Map.of())).toList();
        uploads.complete(new Multiparts.WithParts(upload, parts), ada, draft(20, Optional.of("a-1")), Map.of(), NONE);
    }

    @Test
    void the_source_and_its_space_are_deleted_before_the_target() {
        move(ADMINISTRATOR, "ada/bucket/", "bob/bucket/");

        empty("ada");
        runner.run(connection -> SpaceDeletion.delete(connection, "ada"));

        assertThat(sizes(bob, "bob/bucket/file")).containsExactly(20L, 1L);
        assertReleasedOnlyAfterEmptying("bob");
    }

    @Test
    void the_target_and_its_space_are_deleted_before_the_source() {
        move(ADMINISTRATOR, "ada/bucket/", "bob/bucket/");

        empty("bob");
        runner.run(connection -> SpaceDeletion.delete(connection, "bob"));

        trash.restore("ada", items(ada).get(0).number(), ada);
        assertThat(sizes(ada, "ada/bucket/file")).containsExactly(20L, 1L);
        assertReleasedOnlyAfterEmptying("ada");
    }

    @Test
    void a_move_there_and_back_leaves_the_pins_to_the_file() {
        move(ADMINISTRATOR, "ada/bucket/file", "bob/file");
        move(ADMINISTRATOR, "bob/file", "ada/file");

        empty("bob");

        assertThat(sizes(ada, "ada/file")).containsExactly(20L, 1L);
        assertReleasedOnlyAfterEmptying("ada");
    }

    @Test
    void a_move_onto_a_file_shares_only_the_current_version() {
        put(bob, "bob/file", 5);
        move(ADMINISTRATOR, "ada/bucket/file", "bob/file");

        empty("ada");

        assertThat(sizes(bob, "bob/file")).containsExactly(20L, 5L);
        assertThat(database.texts("SELECT size FROM directory.pending_release")).containsExactly("1");
    }

    @Test
    void the_second_of_two_overlapping_deletions_releases_the_pins() throws SQLException {
        move(ADMINISTRATOR, "ada/bucket/", "bob/bucket/");

        try (Connection first = database.runner().getConnection()) {
            first.setAutoCommit(false);
            deleteVersions(first, "ada");
            CompletableFuture<Void> second =
                    Background.run(() -> runner.run(connection -> deleteVersions(connection, "bob")));
            Awaitility.await().until(() -> second.isDone() || database.lockWaiters() > 0);
            first.commit();
            second.join();
        }

        assertThat(released()).hasSize(PINS);
    }

    @Test
    void moves_that_race_with_emptying_the_trash_release_nothing() {
        move(ADMINISTRATOR, "ada/bucket/file", "bob/file");

        for (int round = 0; round < 10; round++) {
            String from = round % 2 == 0 ? "bob" : "ada";
            String to = round % 2 == 0 ? "ada" : "bob";
            List<Long> items = items(round % 2 == 0 ? ada : bob).stream().map(item -> item.number()).toList();
            items.forEach(item -> trash.delete(to, item, ADMINISTRATOR));
            concurrently(2, number -> {
                if (number == 0) {
                    move(ADMINISTRATOR, from + "/file", to + "/file");
                } else {
                    deleteExpiredTrash();
                }
                return number;
            });
            assertThat(sizes(ADMINISTRATOR, to + "/file")).containsExactly(20L, 1L);
        }

        empty("ada");
        assertReleasedOnlyAfterEmptying("bob");
    }

    @Test
    void a_restored_dump_checks_each_pin_once_and_still_shares_it(@TempDir Path folder) {
        database.execute("INSERT INTO directory.identity (id, encrypted_key) VALUES (gen_random_uuid(), 'key')");
        move(ADMINISTRATOR, "ada/bucket/", "bob/bucket/");
        Dump dump = new Dump(folder.resolve("dump"), new MasterKey(new byte[32]));
        Database owner = new Database(database.owner());
        owner.run(connection -> {
            Dump.beginSnapshot(connection);
            dump.write(connection);
        });
        empty("ada");
        empty("bob");

        owner.run(connection -> new DumpRestore(dump).run(connection, TestDatabase.RUNNER, _ -> { }));
        owner.run(connection -> Adoption.adopt(connection, 2, Duration.ZERO, "test"));

        assertThat(database.texts("SELECT pin FROM directory.revived_pin")).hasSize(PINS);
        empty("bob");
        assertReleasedOnlyAfterEmptying("ada");
    }

    private void assertReleasedOnlyAfterEmptying(String space) {
        List<String> pins = database.texts(USED);
        assertThat(pins).hasSize(PINS);
        assertThat(released()).isEmpty();
        database.assertExactLedger();

        empty(space);

        assertThat(released()).containsExactlyInAnyOrderElementsOf(pins);
    }

    private void deleteVersions(Connection connection, String name) throws SQLException {
        int space = Sql.first(connection, "SELECT space FROM directory.space WHERE name = ?", row -> row.getInt(1),
                name).orElseThrow();
        FileRows.release(connection, space, Sql.rows(connection,
                "DELETE FROM directory.version WHERE space = ? RETURNING content",
                row -> row.getObject(1, UUID.class), space), directory.now());
    }

    private List<String> released() {
        return database.texts("SELECT pin FROM directory.pending_release");
    }
}
