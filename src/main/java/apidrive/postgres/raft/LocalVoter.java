package apidrive.postgres.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's part in Raft: its voter id, its state file, and a Raft node while that file exists. Thread-safe. */
final class LocalVoter {
    private static final Logger LOG = LoggerFactory.getLogger(LocalVoter.class);
    private static final long RESTART_MILLIS = 1_000;
    private static final long WARNING_MILLIS = 600_000;

    private final Path folder;
    private final UUID group;
    private final Function<SavedState, RunningNode> starter;
    private volatile UUID id = UUID.randomUUID();
    private volatile RunningNode node;
    private volatile boolean isStopped;
    private long nextRestart;
    private long nextWarning;

    /** Starts a Raft node if the folder has an intact state of this group. */
    LocalVoter(Path folder, UUID group, Function<SavedState, RunningNode> starter) {
        this.folder = folder;
        this.group = group;
        this.starter = starter;
        start(read());
    }

    UUID id() {
        return id;
    }

    Optional<RunningNode> node() {
        return Optional.ofNullable(node);
    }

    boolean isStopped() {
        return isStopped;
    }

    /** When heartbeats last showed a majority, by {@link Uptime}; 0 if this node is not a working voter. */
    long majorityTime() {
        return node().map(RunningNode::majorityTime).orElse(0L);
    }

    synchronized void prepare() {
        if (node != null || isStopped) {
            return;
        }
        SavedState empty = SavedState.empty(group, id);
        try {
            empty.write(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the Raft state in " + folder, e);
        }
        node = starter.apply(empty);
    }

    synchronized void retire() {
        if (isStopped) {
            return;
        }
        node().ifPresent(RunningNode::close);
        try {
            SavedState.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete the Raft state in " + folder, e);
        }
        forget();
    }

    /** Replaces a node that MicroRaft has terminated, as it does after a failed write. Tries once a second. */
    synchronized void restartIfTerminated() {
        if (node == null || !node.isTerminated() || Uptime.millis() < nextRestart) {
            return;
        }
        nextRestart = Uptime.millis() + RESTART_MILLIS;
        warn(node.writeFailure().map(IOException::toString).orElse("a failure in MicroRaft"));
        try {
            node.close();
            Optional<SavedState> saved = read();
            if (saved.isPresent()) {
                saved.get().write(folder);  // first, so that no node starts while the disk still fails
            }
            start(saved);
        } catch (IOException | RuntimeException e) {
            warn(e.toString());
        }
    }

    /** Stops for good, and keeps the state. */
    synchronized void stop(Consumer<RunningNode> closer) {
        Optional<RunningNode> running = node();
        isStopped = true;
        node = null;
        running.ifPresent(closer);
    }

    private Optional<SavedState> read() {
        return SavedState.read(folder).filter(state -> state.group().equals(group));
    }

    private void start(Optional<SavedState> saved) {
        if (saved.isEmpty()) {
            if (SavedState.exists(folder)) {
                LOG.warn("The Raft state in {} is damaged or belongs to another group. This node votes again when "
                        + "the other full nodes have added it; they need a majority for that.", folder);
            }
            forget();
            return;
        }
        try {
            SavedState.deleteDrafts(folder);
        } catch (IOException e) {
            warn(e.toString());
        }
        id = saved.get().id();
        node = starter.apply(saved.get());
    }

    /** A voter without its state must never answer under its old id: it could vote twice in one term. */
    private void forget() {
        node = null;
        id = UUID.randomUUID();
    }

    private void warn(String reason) {
        if (Uptime.millis() >= nextWarning) {
            nextWarning = Uptime.millis() + WARNING_MILLIS;
            LOG.warn("This node cannot vote, and tries again every second: {}. Check that {} is writable and that its "
                    + "disk has room.", reason, folder);
        }
    }
}
