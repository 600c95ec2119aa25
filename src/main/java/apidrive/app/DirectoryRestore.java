package apidrive.app;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.config.NodeConfig;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Schema;
import apidrive.directory.dump.Adoption;
import apidrive.directory.dump.Dump;
import apidrive.directory.dump.DumpList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the newest dump of the directory into the database of a new node, which replaces the node that was lost.
 */
public final class DirectoryRestore {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryRestore.class);
    private static final String IS_NEW = "SELECT key IS NULL FROM apidrive.node";
    private static final String FILES = "SELECT count(*) FROM directory.entry WHERE version IS NOT NULL";
    private static final Comparator<DumpList.Stored> NEWEST_FIRST =
            Comparator.comparingLong(DumpList.Stored::epoch).thenComparing(DumpList.Stored::at).reversed();

    private DirectoryRestore() {
    }

    /**
     * Restores the dump into the database of {@code config}, which no node may have used yet. Returns a message for
     * the operator. Throws {@link IllegalStateException} with such a message.
     */
    public static String run(NodeConfig config) {
        byte[] key = NodeKeys.read(config).network().orElseThrow(() -> new IllegalStateException(
                "Only a closed network has dumps of its directory.")).current();
        if (config.network().join().isEmpty()) {
            throw new IllegalStateException("Give the URL of a server of the network with --join.");
        }
        try (NodeDatabase database = NodeDatabase.open(config, config.postgres().startTimeout());
                PeerClient peers = CommandPeers.client(config)) {
            database.migrate(Schema.NODE);
            database.migrate(Schema.DIRECTORY);
            Database runner = new Database(database.runner());
            if (!runner.first(IS_NEW, row -> row.getBoolean(1)).orElseThrow()) {
                throw new IllegalStateException("A node uses this database already. Restore into a new one, for "
                        + "example with --data FOLDER.");
            }
            for (AvailableDump dump : dumps(peers, config)) {
                Path file = Files.createTempFile("apidrive-directory-", ".dump");
                try {
                    download(dump, file);
                    restore(database, file, config);
                    long files = runner.first(FILES, row -> row.getLong(1)).orElseThrow();
                    return "Restored " + files + " files as they were at " + dump.stored().at() + ".";
                } catch (IOException e) {
                    LOG.warn("dump of the directory not usable at={} cause={}", dump.stored().at(), e.getMessage());
                } finally {
                    Files.delete(file);
                }
            }
            throw new IllegalStateException("The servers that were asked have no usable dump of the directory.");
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /** A dump, and a node that can read it. */
    private record AvailableDump(URI node, DumpList.Stored stored) {
    }

    /** Returns the dumps of the server being replaced, newest first. */
    private static List<AvailableDump> dumps(PeerClient peers, NodeConfig config) {
        List<AvailableDump> all = config.network().join().stream().flatMap(url -> dumps(peers, url))
                .sorted(Comparator.comparing(AvailableDump::stored, NEWEST_FIRST)).toList();
        if (all.stream().map(dump -> dump.stored().node()).distinct().count() <= 1) {
            return all;
        }
        List<String> urls = all.stream().map(dump -> dump.stored().url()).distinct().toList();
        UUID replaced = all.stream().map(AvailableDump::stored)
                .filter(dump -> dump.url().equals(config.url().toString()))
                .max(Comparator.comparing(DumpList.Stored::at)).orElseThrow(() -> new IllegalStateException(
                        "Several servers had files: " + String.join(", ", urls)
                        + ". Name the one to replace with --url.")).node();
        return all.stream().filter(dump -> dump.stored().node().equals(replaced)).toList();
    }

    private static Stream<AvailableDump> dumps(PeerClient peers, URI node) {
        try {
            return DumpList.fetch(peers, node).stream().map(dump -> new AvailableDump(node, dump));
        } catch (ProblemException | PeerFailure e) {
            LOG.warn("{} does not answer: {}", node, e.getMessage());
            return Stream.empty();
        }
    }

    private static void download(AvailableDump dump, Path file) throws IOException {
        String path = "/api/drive/object/" + dump.stored().root();
        URLConnection connection = URI.create(dump.node() + path).toURL().openConnection();
        try (InputStream in = connection.getInputStream()) {
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static void restore(NodeDatabase database, Path file, NodeConfig config) {
        database.asOwner(owner -> new Database(owner).inTransaction(connection -> {
            new Dump(file, NodeKeys.read(config).master().orElseThrow()).load(connection);
            return Adoption.adopt(connection, 0, config.directory().restoreWindow(), "the newest dump");
        }));
    }
}
