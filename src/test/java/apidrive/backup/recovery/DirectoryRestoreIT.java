package apidrive.backup.recovery;

import static apidrive.backup.recovery.Machine.BYTES;
import static apidrive.backup.recovery.Machine.PUBLIC;
import static apidrive.backup.recovery.Machine.SECRET;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.DocumentedCommands;
import apidrive.app.TestNode;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code apidrive directory}, in drives whose directory is in the database of one machine. */
class DirectoryRestoreIT {
    private static final int CHUNKS = 5;  // four leaves and the root

    @TempDir
    private Path folder;
    private final Deque<Machine> machines = new ArrayDeque<>();

    @AfterEach
    void removeMachines() {
        Machine.removeAll(machines);
    }

    @Test
    void a_survivor_takes_over_everything_after_a_clean_stop() throws Exception {
        Machine old = new Machine(folder, machines).start();
        Machine survivor = old.joiner().start();
        TestClient ada = invite(administrator(old.node), "ada");
        assertThat(ada.put("/api/drive/files/ada/diary?ack=all", BYTES).status()).isEqualTo(201);
        old.put("last");
        old.stop();
        old.setDatabaseUp(false);

        assertThat(survivor.runWar(DocumentedCommands.blocks("operate/restore-directory.md").get(1) + " --yes"))
                .contains(old.url() + " does not answer", "Restored 2 files", "epoch 2");

        survivor.awaitFile("last");
        assertThat(survivor.database.texts("SELECT action FROM directory.audit")).contains("create-account");
        assertThat(survivor.database.number("SELECT count(*) FROM directory.session")).isZero();
        assertThat(survivor.web().put(PUBLIC + "later?ack=1", BYTES, SECRET).status()).isEqualTo(201);
        await().until(() -> survivor.database.number("SELECT max(epoch) FROM apidrive.directory_dump") == 2);
        old.setDatabaseUp(true);
        old.start().awaitFile("later");
    }

    @Test
    void servers_with_room_take_the_dumps_that_full_ones_refuse() {
        Machine old = new Machine(folder, machines).start();
        List<Machine> peers = List.of(old.joiner().start(), old.joiner().start(), old.joiner().start());
        String first = old.dump(0);
        Machine replica = await().until(() -> peers.stream().filter(peer -> peer.hasDump(first)).findAny(),
                Optional::isPresent).get();
        List<Machine> others = peers.stream().filter(peer -> peer != replica).toList();

        replica.refuseDumps();
        old.put("one");
        String second = old.dump(1);
        await().until(() -> others.stream().allMatch(peer -> peer.hasDump(second)));

        old.refuseDumps();
        old.put("two");
        String third = old.dump(2);
        await().until(() -> others.stream().allMatch(peer -> peer.hasDump(third))
                && old.database.number("SELECT copies FROM directory.dump_status") == 2);
        assertThat(old.hasDump(third)).isFalse();
    }

    @Test
    void the_dump_before_a_stop_passes_over_full_servers() {
        Machine old = new Machine(folder, machines).start();
        List<Machine> peers = Stream.generate(() -> old.joiner().start()).limit(4).toList();
        old.put("one");
        String first = old.dump(1);
        await().until(() -> old.database.number("SELECT copies FROM directory.dump_status") >= 3);
        Machine spare = peers.stream().min(Comparator.comparing(peer -> peer.hasDump(first))).orElseThrow();
        peers.stream().filter(peer -> peer != spare).forEach(Machine::refuseDumps);

        old.put("last");
        old.stop();

        assertThat(spare.hasDump(old.database.texts(
                "SELECT encode(sha256, 'hex') FROM apidrive.directory_dump ORDER BY dumped_at DESC").get(0))).isTrue();
    }

    @Test
    void a_replaced_directory_is_refused_until_it_is_adopted() throws Exception {
        Machine old = new Machine(folder, machines).start();
        Machine storage = old.joiner().withoutMasterKey().start();
        old.put("kept");
        old.stop();
        Machine successor = storage.joiner();
        successor.restore(null);
        successor.start().awaitFile("kept");
        successor.stop();

        old.startUnchecked();

        assertThat(old.web().get(PUBLIC + "kept").status()).isEqualTo(503);
        assertThat(old.database.texts("SELECT is_behind FROM directory.identity")).containsExactly("t");
        assertThat(old.runWar(DocumentedCommands.blocks("operate/restore-database.md").get(4))).contains("epoch 3");
        old.awaitFile("kept");
    }

    @Test
    void restores_a_chosen_dump_over_the_present_directory_and_back() {
        Machine lone = new Machine(folder, machines).start();
        TestClient ada = invite(administrator(lone.node), "ada");
        lone.put("early");
        String early = lone.dump(1);
        lone.put("late");
        lone.database.execute("INSERT INTO directory.audit (actor, action, subject, outcome) "
                + "VALUES ('ada', 'revoke-token', 'phone', 'done')");

        assertThatThrownBy(() -> lone.command(tool -> new DirectoryRestore(tool).run(Optional.of(early), () -> false)))
                .hasMessageContaining("Nothing was restored");
        assertThat(lone.web().get(PUBLIC + "late").status()).isEqualTo(200);
        String said = lone.restore(early);

        assertThat(said).contains("has 1 later changes of files", "revoke-token phone",
                "older than the restore window");
        lone.awaitFile("early");
        assertThat(lone.web().get(PUBLIC + "late").status()).isEqualTo(404);
        assertThat(ada.get("/api/drive/files/ada/").status()).isEqualTo(401);
        lone.restore(said.replaceAll("(?s).*is in the dump (\\w+).*", "$1"));
        lone.awaitFile("late");
    }

    @Test
    void moves_the_directory_into_the_embedded_server_with_its_last_change() {
        Machine lone = new Machine(folder, machines).start();
        lone.put("moved");
        lone.stop();
        lone.database.execute("INSERT INTO directory.audit (actor, action, subject, outcome) "
                + "VALUES ('ada', 'revoke-token', 'after the last dump', 'done')");

        lone.withEmbeddedDirectory().startUnchecked();
        assertThat(lone.web().get(PUBLIC).status()).isEqualTo(503);
        lone.restore(null);

        lone.awaitFile("moved");
        lone.command(tool -> assertThat(tool.location().database().rows("SELECT subject FROM directory.audit",
                row -> row.getString(1))).contains("after the last dump"));
        assertThat(lone.database.texts("SELECT is_behind FROM directory.identity")).containsExactly("t");
    }

    @Test
    void the_files_of_a_dump_are_still_in_the_object_store_and_later_ones_stay_there() {
        try (TestNode host = TestNode.start(); TestBucket bucket = new TestBucket(host)) {
            Machine lone = new Machine(folder, machines).withRestoreWindow("P2D").start();
            bucket.useAsObjectStore(lone.node);
            TestClient ada = invite(administrator(lone.node), "ada");
            String password = appPassword(ada);
            byte[] large = random(2 << 20);
            ada.put("/api/drive/files/ada/deleted", large).is(201);
            String dump = lone.dump(1);
            administrator(lone.node).delete("/api/admin/files/ada?path=deleted").is(204);
            ada.put("/api/drive/files/ada/later", large).is(201);
            lone.runTwice("piece-deletion");
            lone.stop();
            lone.database.execute("DROP SCHEMA directory CASCADE");

            assertThat(lone.restore(dump)).doesNotContain("Warning");

            TestClient restored = lone.start().web().basic(password);
            assertThat(restored.get("/api/drive/files/ada/deleted").bytes()).isEqualTo(large);
            restored.get("/api/drive/files/ada/later").is(404);
            lone.runTwice("object-store-scrub");
            lone.runTwice("piece-deletion");
            await().until(() -> lone.database.number("SELECT count(*) FROM directory.revived_pin") == 0);
            assertThat(lone.database.number("""
                    SELECT count(*) FROM directory.piece_deletion
                     WHERE due_at > now() + interval '29 days'""")).isOne();
            assertThat(bucket.objects()).as("a later dump needs the second one").hasSize(2);
        }
    }

    @Test
    void a_revived_file_gets_its_copies_and_a_lost_one_is_reported() {
        Machine full = new Machine(folder, machines).start();
        Machine storage = full.joiner().withoutMasterKey().start();
        full.put("revived");
        TestClient admin = administrator(full.node);
        TestClient ada = invite(admin, "ada");
        assertThat(ada.put("/api/drive/files/ada/lost?ack=all", random(10_000)).status()).isEqualTo(201);
        String authorization = "Bearer " + appPassword(ada);
        String dump = full.dump(2);
        assertThat(admin.delete("/api/admin/files/ada?path=lost").status()).isEqualTo(204);
        await().until(() -> storage.chunks() == CHUNKS);
        storage.stop();  // it misses the release, like a backup
        full.web().delete(PUBLIC + "revived", SECRET);
        await().until(() -> full.chunks() == 0);
        full.stop();

        full.restore(dump);
        storage.start();
        full.start();

        await().until(() -> full.database.texts("SELECT is_lost FROM directory.revived_pin").equals(List.of("t")));
        String pin = full.database.texts("SELECT content FROM directory.content WHERE size > 10000").get(0);
        for (Machine machine : List.of(full, storage)) {
            await().until(() ->
                    machine.database.number("SELECT count(*) FROM apidrive.pin WHERE pin = '" + pin + "'") == CHUNKS);
        }
        assertThat(full.web().get("/api/drive/storage/spaces/ada", "Authorization", authorization).text())
                .contains("their bytes are gone");
        storage.stop();
        full.awaitFile("revived");
    }
}
