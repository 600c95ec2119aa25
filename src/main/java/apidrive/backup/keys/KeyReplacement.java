package apidrive.backup.keys;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.config.NodeConfig;
import apidrive.common.problem.ProblemException;
import apidrive.directory.dumps.key.KeyStatus;

/**
 * Replaces the network key and the master key of a running drive, in three steps. Each step edits the files of one
 * full node, and is refused until all nodes have the files of the step before. The operator copies the files: an
 * expelled node has the old keys, so it could read or forge whatever the nodes send with them. Methods return a
 * message for the operator, or throw {@link IllegalStateException} with one.
 */
public final class KeyReplacement {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_ANSWER_BYTES = 16 << 20;

    private interface Edit {
        void apply(Path file) throws IOException;
    }

    private final NodeConfig config;
    private final Path networkFile;
    private final Path masterFile;
    private final Set<String> skipped;

    /** {@code skipped} has the URLs of nodes that get no new keys. */
    public KeyReplacement(NodeConfig config, List<String> skipped) {
        this.config = config;
        this.networkFile = config.network().keyFile().orElseThrow(() -> new IllegalStateException(
                "This network is open, so each server has only a master key. Edit its file by hand."));
        this.masterFile = config.access().masterKeyFile();
        this.skipped = skipped.stream().map(url -> url.replaceFirst("/$", "")).collect(Collectors.toSet());
        if (NodeKeys.read(config).master().isEmpty()) {
            throw new IllegalStateException("There is no master key in " + masterFile
                    + ". Run this command on a full node, with its settings.");
        }
    }

    /** Lists the keys of all nodes, and names the next step. */
    public String status() {
        Map<String, Optional<KeyStatus>> servers = askAll();
        String table = servers.entrySet().stream().map(server -> server.getKey() + "  " + server.getValue()
                .map(keys -> "network key " + keys.networkKeys() + "  master key " + keys.masterKeys())
                .orElse("does not answer") + "\n").collect(Collectors.joining());
        return table + nextStep(servers);
    }

    /** Adds a new key to both files. Nodes accept it, but still use the old one. */
    public String add() {
        edit(KeyFiles::add);
        return "Added new keys. " + copyAdvice() + " Then run 'apidrive keys use'.";
    }

    /** Makes nodes use the new keys. They still accept the old ones. */
    public String use() {
        requireNone(lacking(askAll(), List::contains));
        edit(KeyFiles::useNewest);
        return "This server uses the new keys. " + copyAdvice() + " Then run 'apidrive keys retire'.";
    }

    /** Removes the old keys. */
    public String retire() {
        Map<String, Optional<KeyStatus>> servers = askAll();
        requireNone(lacking(servers, KeyReplacement::isFirst));
        requireNone(reencrypting(servers));
        edit(KeyFiles::retireOlder);
        return "This server refuses the old keys; they are in files that end in .old. Older dumps and backups need "
                + "the old master key. " + copyAdvice() + " 'apidrive keys status' says when all have them.";
    }

    /** Replaces the network key at once. Every other node is locked out until it gets the file. */
    public void replaceNetworkKey() {
        try {
            KeyFiles.replace(networkFile);
        } catch (IOException e) {
            throw new IllegalStateException("A key file cannot be changed: " + e + ". Run the command again.", e);
        }
    }

    private String nextStep(Map<String, Optional<KeyStatus>> servers) {
        Optional<String> unknown = lacking(servers, List::contains);
        if (unknown.isPresent()) {
            return unknown.get();
        }
        if (lacking(servers, KeyReplacement::isFirst).isPresent()) {
            return "Every server has the new keys. Run 'apidrive keys use', and copy the files again.";
        }
        if (lacking(servers, (keys, newest) -> keys.equals(List.of(newest))).isEmpty()) {
            return "Every server has the newest keys, and accepts no others.";
        }
        return reencrypting(servers).orElse(
                "Every server uses the new keys. Run 'apidrive keys retire', and copy the files again.");
    }

    /** Names the nodes whose keys fail a test against the newest key here; empty if all pass. */
    private Optional<String> lacking(Map<String, Optional<KeyStatus>> servers,
            BiPredicate<List<String>, String> test) {
        try {
            String network = KeyFiles.newestFingerprint(networkFile);
            String master = KeyFiles.newestFingerprint(masterFile);
            List<String> urls = servers.keySet().stream().filter(url -> servers.get(url)
                    .filter(keys -> test.test(keys.networkKeys(), network))
                    .filter(keys -> keys.masterKeys().isEmpty() || test.test(keys.masterKeys(), master)).isEmpty())
                    .toList();
            return urls.isEmpty() ? Optional.empty()
                    : Optional.of("These servers do not answer, or are a step behind: "
                    + String.join(", ", urls) + ". " + copyAdvice() + " To leave a server out, add --without URL.");
        } catch (IOException e) {
            throw new IllegalStateException("A key file cannot be read: " + e, e);
        }
    }

    private static Optional<String> reencrypting(Map<String, Optional<KeyStatus>> servers) {
        return servers.values().stream().flatMap(Optional::stream).filter(KeyStatus::needsOtherKey).findAny()
                .map(_ -> "Some stored secrets still need the old master key. Try again in a minute.");
    }

    private static boolean isFirst(List<String> keys, String key) {
        return keys.indexOf(key) == 0;
    }

    private static void requireNone(Optional<String> obstacle) {
        if (obstacle.isPresent()) {
            throw new IllegalStateException(obstacle.get());
        }
    }

    private String copyAdvice() {
        return "Copy " + networkFile + " to every other server, and " + masterFile + " to every other full node.";
    }

    private void edit(Edit edit) {
        try {
            edit.apply(masterFile);
            edit.apply(networkFile);
        } catch (IOException e) {
            throw new IllegalStateException("A key file cannot be changed: " + e + ". Run the command again.", e);
        }
    }

    private Map<String, Optional<KeyStatus>> askAll() {
        try (PeerClient client = CommandPeers.client(config)) {
            KeyStatus own = ask(client, config.url().toString()).orElseThrow(() -> new IllegalStateException(
                    "No server with these keys and a working directory answers at " + config.url()
                            + ". Give this command the settings of a running node, such as --url and --data."));
            Map<String, Optional<KeyStatus>> servers = new TreeMap<>();
            own.servers().stream().filter(url -> !skipped.contains(url))
                    .forEach(url -> servers.put(url, ask(client, url)));
            servers.putIfAbsent(config.url().toString(), Optional.of(own));
            return servers;
        }
    }

    private static Optional<KeyStatus> ask(PeerClient client, String url) {
        try {
            return Optional.of(KeyStatus.of(
                    client.call(URI.create(url), KeyStatus.PATH, new byte[0], TIMEOUT, MAX_ANSWER_BYTES)));
        } catch (PeerFailure | ProblemException _) {
            return Optional.empty();
        }
    }
}
