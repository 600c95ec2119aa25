package apidrive.backup.recovery;

import static apidrive.backup.recovery.Machine.BYTES;
import static apidrive.backup.recovery.Machine.PUBLIC;
import static apidrive.backup.recovery.Machine.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import apidrive.DocumentedCommands;
import apidrive.common.job.Background;
import apidrive.directory.base.connection.DataFingerprint;
import apidrive.postgres.failover.SavedGroup;
import apidrive.postgres.failover.rules.Roster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code apidrive directory}, in drives whose full nodes replicate an embedded directory. */
class TakeOverIT {
    @TempDir
    private Path folder;
    private final Deque<Machine> machines = new ArrayDeque<>();

    @AfterEach
    void removeMachines() {
        Machine.removeAll(machines);
    }

    @Test
    void a_running_standby_takes_over_when_two_of_three_are_lost() throws Exception {
        Machine primary = new Machine(folder, machines).withEmbeddedDirectory().start();
        String fingerprint = dataFingerprint(primary);
        Machine survivor = primary.joiner().start();
        Machine third = primary.joiner().start();
        awaitStandbys(survivor, 2);
        replacePasswordsUnderLoad(survivor);
        primary.put("kept");
        assertThat(dataFingerprint(survivor)).as("after the promotion that begins a group").isEqualTo(fingerprint);
        assertThatThrownBy(() -> takeOver(survivor, true)).hasMessageContainingAll(primary.url(), third.url());
        third.stop();
        primary.stop();
        await().until(() -> survivor.web().get("/health/ready").status() == 503);

        assertThatThrownBy(() -> takeOver(survivor, false)).hasMessageContaining("Nothing was changed");
        assertThat(survivor.runWar(DocumentedCommands.blocks("operate/restore-directory.md").get(0) + " --yes"))
                .contains("epoch 2");

        survivor.awaitFile("kept");
        assertThat(dataFingerprint(survivor)).isNotEqualTo(fingerprint);
        await().until(() -> survivor.web().put(PUBLIC + "later", BYTES, SECRET).status() / 100 == 2);
        primary.startUnchecked();
        assertThat(primary.web().get(PUBLIC + "kept").status()).isEqualTo(503);
        assertThat(survivor.web().delete(PUBLIC + "kept", SECRET).status()).isEqualTo(204);
    }

    @Test
    void a_stopped_standby_takes_over_from_old_data_and_a_restore_leaves_the_next_group() throws Exception {
        Machine lost = new Machine(folder, machines).withEmbeddedDirectory().start();
        Machine survivor = lost.joiner().start();
        awaitStandbys(survivor, 1);
        lost.put("kept");
        lost.stop();
        survivor.stop();
        Path copy = survivor.data.resolve("directory/pgdata-18");
        Files.move(copy, copy.resolveSibling("pgdata-18.old"));  // as after a crash at the end of a clone

        assertThat(takeOver(survivor, true)).contains("before its last clone", "epoch 2");

        survivor.start().awaitFile("kept");
        Machine next = survivor.joiner().start();
        awaitStandbys(next, 1);
        next.dump(1);
        next.stop();
        assertThat(survivor.restore(null)).contains("take-over", "epoch 3");
        survivor.awaitFile("kept");
        next.start().awaitFile("kept");
        try (Stream<Path> files = Files.list(next.data)) {
            assertThat(files).anyMatch(file -> file.getFileName().toString().startsWith("directory-replaced-"));
        }
    }

    private static String dataFingerprint(Machine machine) {
        return machine.command(tool -> tool.out().print(new DataFingerprint(tool.location().database()).current()));
    }

    private static void replacePasswordsUnderLoad(Machine machine) throws IOException {
        Properties old = new Properties();
        try (Reader reader = Files.newBufferedReader(machine.data.resolve("directory.address"))) {
            old.load(reader);
        }
        CompletableFuture<String> command =
                Background.supply(() -> machine.command(tool -> new NewPasswords(tool).run()));
        await().until(() -> {
            machine.web().put(PUBLIC + "load", new byte[0], SECRET).is(201);
            machine.web().delete(PUBLIC + "load", SECRET).is(204);
            return command.isDone();
        });
        command.join();
        for (String role : List.of("user", "owner")) {
            assertThatThrownBy(() -> DriverManager.getConnection(old.getProperty("url"), old.getProperty(role),
                    old.getProperty(role + "-password"))).hasMessageContaining("password");
        }
    }

    private static String takeOver(Machine machine, boolean isConfirmed) {
        return machine.command(tool -> new TakeOver(tool).run(() -> isConfirmed));
    }

    private static void awaitStandbys(Machine voter, int count) {
        await().until(() -> new SavedGroup(voter.data).roster().map(Roster::successors).orElse(List.of())
                .size() == count);
    }
}
