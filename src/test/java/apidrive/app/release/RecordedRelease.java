package apidrive.app.release;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.sql.Schema;
import apidrive.common.wire.Digest;

/**
 * One drive as a release has stored it, unpacked into a folder: its backup, all rows of its database, and its keys.
 *
 * @param facts the ids, secrets and hashes that the checks need
 */
record RecordedRelease(Path folder, Properties facts) {
    static final Path ARCHIVES = Path.of("src/test/resources/releases");
    static final String SHARD_KEY = "key-of-the-shard";
    private static final String FACTS = "facts.properties";
    private static final String FILE = "file.";

    static Stream<Path> archives() throws IOException {
        return Files.list(ARCHIVES).sorted();
    }

    static RecordedRelease unpack(Path archive, Path folder) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            copyFiles(zip.getPath("/"), folder);
        }
        Properties facts = new Properties();
        try (Reader in = Files.newBufferedReader(folder.resolve(FACTS))) {
            facts.load(in);
        }
        return new RecordedRelease(folder, facts);
    }

    void pack(Path archive) throws IOException {
        try (Writer out = Files.newBufferedWriter(folder.resolve(FACTS))) {
            facts.store(out, null);
        }
        Files.deleteIfExists(archive);
        try (FileSystem zip = FileSystems.newFileSystem(archive, Map.of("create", true))) {
            copyFiles(folder, zip.getPath("/"));
        }
    }

    Path backup() {
        return folder.resolve("backup");
    }

    Path masterKey() {
        return folder.resolve("master.key");
    }

    Path networkKey() {
        return folder.resolve("network.key");
    }

    /** The {@link RowScript} of a schema. */
    Path rows(Schema schema) {
        return folder.resolve(schema.name().toLowerCase(Locale.ROOT) + ".sql");
    }

    /** The settings of a node of this drive. */
    Map<String, String> settings() {
        return Map.of("master-key-file", masterKey().toString(), "network-key-file", networkKey().toString(),
                "allow-private-peers", "true", "allow-private-clouds", "true", "public-access", "write",
                "INSTANCE_NAME", "Kalahari", "SHARD_KEY", SHARD_KEY);
    }

    void addFile(String path, byte[] bytes) {
        facts.setProperty(FILE + path, Digest.of(bytes).toString());
    }

    /** Returns the SHA-256 of current files, by their space and path. The account {@code ada} can read them. */
    Map<String, String> files() {
        return facts.stringPropertyNames().stream().filter(name -> name.startsWith(FILE))
                .collect(Collectors.toMap(name -> name.substring(FILE.length()), facts::getProperty));
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.write(copy, Files.readAllBytes(file));
            }
        }
    }
}
