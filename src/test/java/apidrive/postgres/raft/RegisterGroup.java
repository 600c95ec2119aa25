package apidrive.postgres.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.directory.base.secret.Seal;

/** Several {@link RegisterNode}s of one group. */
final class RegisterGroup implements AutoCloseable {
    static final Seal KEY = RegisterNode.seal(1);

    final UUID id = UUID.randomUUID();
    private final Path folder;
    private final List<RegisterNode> nodes = new CopyOnWriteArrayList<>();

    RegisterGroup(Path folder) {
        this.folder = folder;
    }

    static void until(Callable<Boolean> condition) {
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10)).until(condition);
    }

    /** Tries until the write succeeds: on a busy machine an attempt may time out. */
    static void write(RegisterNode node, String text) {
        until(() -> node.text().equals(text) || node.register.current()
                .filter(value -> node.register.compareAndSet(value.version(), text.getBytes(UTF_8))).isPresent());
    }

    static void awaitText(String text, RegisterNode... readers) {
        until(() -> Stream.of(readers).allMatch(node -> node.text().equals(text)));
    }

    /** A node whose register is not open yet. */
    RegisterNode create() throws IOException, NoSuchAlgorithmException {
        RegisterNode node = new RegisterNode(folder.resolve("node" + nodes.size()),
                () -> nodes.stream().collect(Collectors.toMap(RegisterNode::id, RegisterNode::url)));
        nodes.add(node);
        return node;
    }

    /** The first voter, which is also the first leader; the value is "first". */
    RegisterNode found() throws IOException, NoSuchAlgorithmException {
        RegisterNode node = create();
        RaftRegister.found(node.folder, id, new Voter(UUID.randomUUID(), node.id(), node.url()),
                "first".getBytes(UTF_8));
        start(node);
        return node;
    }

    RegisterNode join() throws IOException, NoSuchAlgorithmException {
        RegisterNode node = create();
        start(node);
        return node;
    }

    void start(RegisterNode... started) {
        Stream.of(started).forEach(node -> node.open(id, KEY));
    }

    /** Returns when exactly these nodes vote, and all of them know it. */
    void setVoters(RegisterNode... wanted) {
        Stream.of(wanted).forEach(node -> node.register.prepareToVote());
        List<Voter> voters = Stream.of(wanted).map(RegisterNode::voter).toList();
        until(() -> {
            proposeVoters(voters);
            return Stream.of(wanted).allMatch(node -> node.register.current()
                    .filter(value -> Set.copyOf(value.voters()).equals(Set.copyOf(voters))).isPresent());
        });
    }

    void proposeVoters(List<Voter> voters) {
        Set<UUID> keep = voters.stream().map(Voter::id).collect(Collectors.toSet());
        nodes.stream().map(node -> node.register).filter(Objects::nonNull).forEach(register ->
                register.current().ifPresent(value -> register.changeVoters(value.version(), keep, voters)));
    }

    void isolate(RegisterNode node) {
        nodes.forEach(other -> {
            other.ignored.add(node.id());
            node.ignored.add(other.id());
        });
    }

    void heal() {
        nodes.forEach(node -> node.ignored.clear());
    }

    @Override
    public void close() {
        nodes.forEach(RegisterNode::close);
    }
}
