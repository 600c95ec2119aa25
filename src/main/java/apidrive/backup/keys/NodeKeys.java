package apidrive.backup.keys;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import apidrive.common.config.KeyFile;
import apidrive.common.config.KeyRing;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.SecretFile;
import apidrive.common.config.Setting;
import apidrive.common.sql.Database;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.Secret;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys of a node, which follow changes of their files. All methods throw {@link IllegalStateException} with a
 * message for the operator if a file that the node needs cannot be read or saved.
 *
 * @param network authenticates the nodes of a closed network; empty in an open network
 * @param master  encrypts the directory's secrets; empty on a storage node
 */
public record NodeKeys(Optional<KeyRing> network, Optional<MasterKey> master) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeKeys.class);
    private static final String FULL = "full";
    private static final String STORAGE = "storage";
    private static final String STATE = """
            SELECT role, role IS NULL AND NOT EXISTS (SELECT FROM apidrive.known_directory) FROM apidrive.node""";
    private static final String SET_ROLE = "UPDATE apidrive.node SET role = ?";
    private static final String LOST = "Copy the file from another server of the drive, or from where you saved it. "
            + "Several WARs on one database need the same key files.";

    /** What the node's database remembers: whether the node had the master key, and whether it has never started. */
    private record State(boolean wasFull, boolean isNew) {
    }

    /** Reads the keys for a command. Creates none. */
    public static NodeKeys read(NodeConfig config) {
        Path master = config.access().masterKeyFile();
        return new NodeKeys(config.network().keyFile().map(file -> open(file, Setting.NETWORK_KEY_FILE)),
                Files.notExists(master) ? Optional.empty()
                        : Optional.of(new MasterKey(open(master, Setting.MASTER_KEY_FILE))));
    }

    /** Whether a node with these settings starts a new drive if it knows none, instead of joining one. */
    public static boolean startsDrive(NodeConfig config) {
        List<URI> join = config.network().join();
        return config.network().isOpen() || join.isEmpty() || join.get(0).equals(config.url());
    }

    /** Reads the keys of a node that starts on its own {@code database}. Only a new drive creates missing keys. */
    public static NodeKeys start(NodeConfig config, Database database) {
        State state = database.first(STATE, row -> new State(FULL.equals(row.getString(1)), row.getBoolean(2)))
                .orElseThrow();
        Path master = config.access().masterKeyFile();
        if (state.isNew() && startsDrive(config)) {
            config.network().keyFile().ifPresent(file -> create(file, Setting.NETWORK_KEY_FILE));
            create(master, Setting.MASTER_KEY_FILE);
        }
        config.network().keyFile().filter(Files::notExists).ifPresent(file -> {
            throw missing(file, Setting.NETWORK_KEY_FILE, state.isNew()
                    ? "To join a drive, give this server a join token, or copy the drive's key files. To join an open "
                            + "network, set APIDRIVE_OPEN_NETWORK=true."
                    : "This server belongs to a drive, so it creates no new key. " + LOST + " If no copy is left, "
                            + "give all servers the same new file: openssl rand -hex 32 > network.key");
        });
        if (Files.notExists(master) && (state.wasFull() || config.network().isOpen())) {
            throw missing(master, Setting.MASTER_KEY_FILE,
                    "This server has used a master key before, so it creates no new one. " + LOST);
        }
        NodeKeys keys = read(config);
        database.update(SET_ROLE, keys.master().isPresent() ? FULL : STORAGE);
        return keys;
    }

    private static void create(Path file, Setting setting) {
        if (Files.exists(file)) {
            return;
        }
        try {
            SecretFile.create(file, List.of(Secret.random()));
            LOG.info("key created file={}", file);
        } catch (IOException e) {
            throw new IllegalStateException("The key " + file + " cannot be saved (" + e + "). Set APIDRIVE_DATA to a "
                    + "lasting folder that this server may write to, or " + setting.environmentKey()
                    + " to an existing key file.");
        }
    }

    private static KeyRing open(Path file, Setting setting) {
        try {
            return new KeyFile(file);
        } catch (IOException e) {
            throw new IllegalStateException("The key file " + file + " cannot be read (" + e + "). Check "
                    + setting.environmentKey() + ", APIDRIVE_DATA and the rights of the file.");
        }
    }

    private static IllegalStateException missing(Path file, Setting setting, String advice) {
        return new IllegalStateException(
                "The key file " + file + " (" + setting.environmentKey() + ") is missing. " + advice);
    }
}
