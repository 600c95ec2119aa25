package apidrive.postgres.raft;

import static apidrive.postgres.raft.RegisterGroup.awaitText;
import static apidrive.postgres.raft.RegisterGroup.until;
import static apidrive.postgres.raft.RegisterGroup.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.job.Threads;
import apidrive.common.wire.Document;
import apidrive.testing.LogRecorder;
import org.junit.jupiter.api.Test;

/** Reads and writes through failures. */
class RaftRegisterIT extends ThreeRegisters {
    @Test
    void a_node_that_does_not_vote_reads_and_writes() throws IOException {
        String largest = "x".repeat(Revision.MAX_BYTES);
        write(b, largest);

        assertThat(c.register.compareAndSet(1, "late".getBytes(UTF_8))).isFalse();
        awaitText(largest, a, c);
        until(() -> c.changes.get() == 2);
        until(() -> RaftRegister.lastSaved(a.folder).orElseThrow().version() == 2);
        assertThat(RaftRegister.groupIn(a.folder)).contains(group.id);
        assertThat(RaftRegister.groupIn(b.folder)).isEmpty();
        assertThat(Files.getPosixFilePermissions(a.folder.resolve("state")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThatThrownBy(() -> b.register.compareAndSet(2, new byte[Revision.MAX_BYTES + 1]))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void concurrent_writers_never_win_the_same_version() {
        group.setVoters(a, b);
        List<Long> won = new CopyOnWriteArrayList<>();

        Stream.of(a, a, b, b, c, c).map(node -> CompletableFuture.runAsync(() -> {
            while (won.size() < 20) {
                long version = node.register.current().orElseThrow().version();
                if (node.register.compareAndSet(version, new byte[1])) {
                    won.add(version);
                    assertThat(node.register.current().orElseThrow().version()).isGreaterThan(version);
                }
            }
        }, task -> Threads.start("writer", task))).toList().forEach(CompletableFuture::join);

        assertThat(won).doesNotHaveDuplicates();
    }

    @Test
    void an_isolated_leader_writes_nothing_and_is_replaced() {
        group.setVoters(a, b, c);
        group.isolate(a);

        assertThat(a.register.compareAndSet(1, "lost".getBytes(UTF_8))).isFalse();
        until(() -> a.register.sinceMajority().compareTo(Duration.ofSeconds(2)) > 0);
        write(b, "second");
        group.heal();

        awaitText("second", a, c);
        assertThat(a.register.current().orElseThrow().version()).isEqualTo(2);
    }

    @Test
    void a_restarted_voter_shows_nothing_until_a_majority_is_back() {
        group.setVoters(a, b, c);
        c.kill();
        write(a, "second");
        a.kill();
        b.kill();

        group.start(c);
        assertThat(c.register.compareAndSet(1, "stale".getBytes(UTF_8))).isFalse();
        assertThat(c.register.current()).isEmpty();
        group.start(b);

        awaitText("second", b, c);
    }

    @Test
    void voters_elect_although_the_shorter_log_has_the_higher_term() throws IOException {
        group.setVoters(a, b, c);
        c.kill();
        write(a, "second");
        a.kill();
        b.kill();
        SavedState old = SavedState.read(c.folder).orElseThrow();
        new SavedState(old.group(), old.id(), 50, Optional.empty(), old.snapshot(), old.entries()).write(c.folder);

        group.start(b, c);

        awaitText("second", b, c);
    }

    @Test
    void a_leader_with_a_closed_port_hands_over_and_writes() {
        group.setVoters(a, b, c);
        a.isPortClosed = true;

        a.register.stopVoting();

        write(a, "second");
        write(b, "third");
        awaitText("third", a, c);
    }

    @Test
    void a_voter_that_cannot_write_confirms_nothing_and_recovers() throws IOException {
        group.setVoters(a, b);
        until(() -> RaftRegister.lastSaved(b.folder).orElseThrow().voters().size() == 2);
        UUID id = b.register.id();
        Path moved = Files.move(b.folder, b.folder.resolveSibling("moved"));
        Files.createFile(b.folder);

        try (LogRecorder log = new LogRecorder()) {
            assertThat(a.register.compareAndSet(1, "second".getBytes(UTF_8))).isFalse();
            until(() -> log.lines().stream().anyMatch(line -> line.contains(b.folder.toString())));
        }
        Path link = Files.createSymbolicLink(b.folder.resolveSibling("link"), moved);
        Files.move(link, b.folder, StandardCopyOption.ATOMIC_MOVE);

        write(b, "third");
        assertThat(b.register.id()).isEqualTo(id);
    }

    @Test
    void calls_need_the_key_the_group_and_their_true_sender() {
        Document write = LogCodec.write(new Revision(2, "forged".getBytes(UTF_8)));

        for (SealedCalls calls : List.of(new SealedCalls(group.id, b.id(), b.client, RegisterNode.seal(2)),
                new SealedCalls(UUID.randomUUID(), b.id(), b.client, RegisterGroup.KEY),
                new SealedCalls(group.id, c.id(), b.client, RegisterGroup.KEY))) {
            assertThatThrownBy(() -> calls.send(a.id(), a.url(), SealedCalls.REQUEST, write).join())
                    .isInstanceOf(CompletionException.class);
        }

        write(b, "second");
        assertThat(b.register.current().orElseThrow().version()).isEqualTo(2);
    }

    @Test
    void an_answer_to_another_request_is_refused() {
        SealedCalls calls = new SealedCalls(group.id, b.id(), b.client, RegisterGroup.KEY);
        Supplier<Fields> read = () ->
                calls.send(a.id(), a.url(), SealedCalls.REQUEST, LogCodec.write(Revision.NONE)).join();
        b.kill();
        await().ignoreExceptions().until(() -> read.get() != null);

        a.repeatsAnswer = true;

        assertThatThrownBy(read::get).isInstanceOf(CompletionException.class);
    }

    @Test
    void closing_leaves_no_threads() {
        group.setVoters(a, b);
        List<Thread> before = raftThreads();
        group.close();

        assertThat(before.size() - raftThreads().size()).isEqualTo(5);  // three pollers and two voters
    }

    private static List<Thread> raftThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("apidrive-raft")).toList();
    }
}
