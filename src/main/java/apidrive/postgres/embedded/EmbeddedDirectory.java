package apidrive.postgres.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.config.NodeConfig;
import apidrive.common.config.SecretFile;
import apidrive.common.os.DiskFiles;
import apidrive.common.os.Fsync;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The embedded PostgreSQL of the directory, in {@code DATA/directory}. It is a server of its own, so that a standby
 * carries no chunks. It is for a node that is alone, and only this machine can connect. Once a group of
 * nodes shares the folder's data, a {@link ReplicatedServer} runs it instead. Methods throw
 * {@link IllegalStateException} with a message for the operator. For one thread at a time.
 */
public final class EmbeddedDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedDirectory.class);
    static final int CONNECTIONS = 300;  // for about 25 full nodes with the default pool
    private static final String HAS_ROLE = "SELECT FROM pg_roles WHERE rolname = ?";
    /** Without {@code pg_read_server_files}, these functions reach only the server's data folder. */
    private static final String GRANT_CLONING = """
            GRANT EXECUTE ON FUNCTION pg_backup_start(text, boolean), pg_backup_stop(boolean),
                  pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean),
                  pg_read_binary_file(text, bigint, bigint, boolean) TO apidrive_replication;
            GRANT pg_read_all_stats TO apidrive_replication, apidrive""";
    private static final String GROUP_FILE = "group";

    private final Path home;
    private final Path folder;
    private Optional<EmbeddedDatabase> server = Optional.empty();  // empty unless this process has started it
    private int port;

    /** {@code home} is the node's folder. */
    public EmbeddedDirectory(Path home) {
        this.home = home;
        this.folder = folder(home);
    }

    /** Returns the folder of the directory below that of its node. */
    public static Path folder(Path home) {
        return home.resolve(ServerPlan.DIRECTORY);
    }

    /** Returns the group whose data is in the folder; empty if there is none, or it is that of a lone node. */
    public Optional<UUID> group() {
        try {
            return Optional.of(UUID.fromString(Files.readString(folder.resolve(GROUP_FILE)).strip()));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the server, and gives the folder to a group. */
    public void assignTo(UUID group) {
        close();
        try {
            SecretFile.replace(folder.resolve(GROUP_FILE), List.of(group.toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a port on which other nodes could reach the server; throws if there is none. */
    public int freePort(ServerPlan.Exposure exposure) throws IOException {
        return new ServerSetup(new ServerPlan(home, folder, CONNECTIONS, Optional.of(exposure))).choosePort();
    }

    /** Makes the folder that of a lone node again. Its server must have been promoted, and be stopped. */
    public void leaveGroup() throws IOException {
        Files.delete(folder.resolve(GROUP_FILE));
        Fsync.folder(folder);
    }

    /** Creates the role of the standbys, and returns the passwords of all roles. Can be repeated. */
    public Map<String, String> allowStandbys() {
        Passwords passwords = Passwords.load(folder);
        passwords.generate(List.of(Passwords.REPLICATION));
        superuser(passwords).run(connection -> {
            if (!Sql.exists(connection, HAS_ROLE, Passwords.REPLICATION)) {
                Sql.run(connection, "CREATE ROLE " + Passwords.REPLICATION + " LOGIN REPLICATION");
            }
            Passwords.apply(connection, List.of(Passwords.REPLICATION), passwords.all());
            Sql.run(connection, GRANT_CLONING);
        });
        passwords.save();
        return passwords.all();
    }

    /** Creates the {@link ReaderRole}. Can be repeated. */
    public void createReader() {
        Passwords passwords = Passwords.load(folder);
        superuser(passwords).run(connection -> ReaderRole.create(connection, passwords.of(Passwords.RUNNER)));
    }

    /** Whether this machine has such a server, running or not. */
    public boolean exists() {
        return EmbeddedDatabase.exists(folder);
    }

    /** Starts the server unless this process has done so, and creates it if it does not exist. */
    public NodeConfig.Jdbc start() {
        if (server.isEmpty()) {
            launch();
        }
        return localAddress();
    }

    /** Uses the server of the running node, or else starts it like {@link #start}. */
    public NodeConfig.Jdbc attach() {
        if (server.isEmpty()) {
            EmbeddedDatabase.ofRunningNode(folder).ifPresentOrElse(running -> port = running.port(), this::launch);
        }
        return localAddress();
    }

    /** Stops the server, also one that a killed node has left, and renames its folder; returns the new path. */
    public Path setAside() {
        close();
        Path aside = home.resolve("directory-replaced-" + System.currentTimeMillis());
        try (FolderLock lock = FolderLock.acquire(folder)) {
            new ServerProcess(new ServerPlan(home, folder, CONNECTIONS, Optional.empty())).stop();
            return lock.moveFolder(aside);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the server, and deletes it with all its data. */
    public void delete() {
        try {
            DiskFiles.deleteTree(setAside());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the server if this process has started it. */
    @Override
    public void close() {
        server.ifPresent(EmbeddedDatabase::close);
        server = Optional.empty();
    }

    private void launch() {
        if (group().isPresent()) {
            throw new IllegalStateException(folder + " has one of several copies of the directory, which must not "
                    + "run by itself. Start the other servers, or run 'apidrive directory take-over'.");
        }
        server = Optional.of(EmbeddedDatabase.start(new ServerPlan(home, folder, CONNECTIONS, Optional.empty())));
        port = server.get().port();
        LOG.info("directory embedded in {}", folder);
    }

    private Database superuser(Passwords passwords) {
        attach();
        return new Database(ServerSetup.superuser(port, "postgres", passwords.of(Passwords.SUPERUSER)));
    }

    private NodeConfig.Jdbc localAddress() {
        Passwords passwords = Passwords.load(folder);
        return new NodeConfig.Jdbc("jdbc:postgresql://" + ServerSetup.LOCAL_HOST + ":" + port + "/"
                + EmbeddedDatabase.NAME + "?sslmode=disable",
                new NodeConfig.Role(Passwords.RUNNER, passwords.of(Passwords.RUNNER)),
                new NodeConfig.Role(Passwords.OWNER, passwords.of(Passwords.OWNER)));
    }
}
