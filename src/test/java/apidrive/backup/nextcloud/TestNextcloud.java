package apidrive.backup.nextcloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.app.launch.Program;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Target;
import apidrive.client.Cli;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Digest;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestDatabase;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * The settings, database and data folder of a Nextcloud 32, made by hand. Paths are those below the data folder, such
 * as {@code ada/files/plan.txt} or {@code __groupfolders/1/files/prices.txt}.
 */
public final class TestNextcloud implements AutoCloseable {
    public static final String SECRET = "the secret of this server";
    /** The date of files, in seconds since 1970, unless a test gives another. */
    public static final long DATE = 1_700_000_000;
    private static final long FOLDER_TYPE = 2;
    private static final long FILE_TYPE = 5;

    private final Path folder;
    private final Server server;
    private final Map<String, String> config = new LinkedHashMap<>();
    /** The numbers of the storages, by their folders; "" is the data folder itself. */
    private final Map<String, Long> storages = new HashMap<>();
    private long lastId = 100;

    /**
     * An empty database.
     *
     * @param settings  the lines of {@code config.php} that name it
     * @param arguments what the command needs to read it
     */
    public record Server(Connection connection, Map<String, String> settings, List<String> arguments, Runnable drop) {
    }

    /** Creates a Nextcloud on PostgreSQL, without people. */
    public TestNextcloud(Path folder) {
        this(folder, postgres());
    }

    public TestNextcloud(Path folder, Server server) {
        this.folder = folder;
        this.server = server;
        try (InputStream tables = TestNextcloud.class.getResourceAsStream("tables.sql")) {
            Files.createDirectories(folder.resolve("config"));
            Files.createDirectories(data(""));
            Stream.of(new String(tables.readAllBytes(), UTF_8).strip().split(";")).forEach(this::sql);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        sql("INSERT INTO oc_mimetypes VALUES (?, 'httpd/unix-directory'), (?, 'text/plain')", FOLDER_TYPE, FILE_TYPE);
        sql("INSERT INTO oc_appconfig VALUES ('groupfolders', 'enabled', 'yes')");
        storage("", "local::" + data("") + "/");
        server.settings().forEach((key, value) -> config.put(key, "'" + value + "'"));
        config.putAll(Map.of("version", "'32.0.1.2'", "secret", "'" + SECRET + "'", "maintenance", "true",
                "instanceid", "'oc" + UUID.randomUUID().toString().substring(0, 8) + "'"));
        set("datadirectory", "'" + data("") + "'");
    }

    /** Changes a value of {@code config.php} to a PHP expression. */
    public void set(String key, String expression) {
        config.put(key, expression);
        StringBuilder php = new StringBuilder("<?php\n$CONFIG = array (\n");
        config.forEach((name, value) -> php.append("  '").append(name).append("' => ").append(value).append(",\n"));
        onDisk(() -> Files.writeString(folder.resolve("config/config.php"), php + ");\n"));
    }

    /** Adds a person with an empty home. {@code hash} is as in Nextcloud's table, and may be null. */
    public void user(String uid, String hash) {
        sql("INSERT INTO oc_users VALUES (?, NULL, ?, ?)", uid, hash, LowerCase.of(uid));
        home(uid);
    }

    /** Returns the hash of a password as Nextcloud stores it, but with low costs. */
    public static String hash(String password) {
        Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id).withMemoryAsKB(64).withIterations(4)
                .withSalt("somesalt".getBytes(UTF_8)).build());
        byte[] hash = new byte[32];
        generator.generateBytes(password.getBytes(UTF_8), hash);
        return "3|$argon2id$v=19$m=64,t=4,p=1$c29tZXNhbHQ$"
                + Base64.getEncoder().withoutPadding().encodeToString(hash);
    }

    /** Adds the permanent app password of a device. */
    public void appPassword(String uid, String device, String password) {
        byte[] token = Digest.begin("SHA-512").digest((password + SECRET).getBytes(UTF_8));
        sql("INSERT INTO oc_authtoken (id, uid, login_name, name, token, type) VALUES (?, ?, ?, ?, ?, 1)", ++lastId,
                uid, uid, device, HexFormat.of().formatHex(token));
    }

    public void home(String uid) {
        storage(uid, "home::" + uid);
        folder(uid + "/files");
    }

    public void group(String gid, String... members) {
        sql("INSERT INTO oc_groups VALUES (?, ?)", gid, gid);
        Stream.of(members).forEach(uid -> sql("INSERT INTO oc_group_user VALUES (?, ?)", gid, uid));
    }

    /**
     * Adds a team folder without groups, and returns the path of its top. It has a storage of its own if
     * {@code isSeparate}, as new ones have since version 32.
     */
    public String teamFolder(long number, String name, boolean isSeparate) {
        String base = "__groupfolders/" + number;
        if (isSeparate) {
            storage(base, "local::" + data(base) + "/");
        }
        String top = isSeparate ? base + "/files" : base;
        sql("INSERT INTO oc_group_folders VALUES (?, ?, -3, ?, ?, ?, 1)", number, name, folder(top),
                storages.get(storageOf(top)), isSeparate ? "{\"separate-storage\":true}" : null);
        return top;
    }

    /** Creates a folder, with the missing ones above it, and returns its file id. */
    public long folder(String path) {
        onDisk(() -> Files.createDirectories(data(path)));
        return find(path).orElseGet(() -> insert(path, FOLDER_TYPE));
    }

    /** Creates or replaces a file, and returns its file id. */
    public long file(String path, String text) {
        return file(path, text.getBytes(UTF_8), DATE);
    }

    public long file(String path, byte[] bytes, long date) {
        long id = find(path).orElseGet(() -> insert(path, FILE_TYPE));
        onDisk(() -> Files.write(data(path), bytes));
        sql("UPDATE oc_filecache SET size = ?, mtime = ?, etag = ? WHERE fileid = ?", bytes.length, date,
                Long.toHexString(++lastId), id);
        return id;
    }

    /** Moves a file or folder, also to another storage. All keep their ids. */
    public void move(String from, String to) {
        long parent = folder(parentOf(to));
        sql("UPDATE oc_filecache SET parent = ?, name = ? WHERE fileid = ?", parent, nameOf(to), id(from));
        sql("UPDATE oc_filecache SET storage = ?, path = concat(?, substring(path, ?)) "
                + "WHERE storage = ? AND left(concat(path, '/'), ?) = ?", storages.get(storageOf(to)), inStorage(to),
                inStorage(from).length() + 1, storages.get(storageOf(from)), inStorage(from).length() + 1,
                inStorage(from) + "/");
        onDisk(() -> Files.move(data(from), data(to)));
    }

    /** Deletes a file or folder for good. */
    public void delete(String path) {
        sql("DELETE FROM oc_filecache WHERE storage = ? AND left(concat(path, '/'), ?) = ?",
                storages.get(storageOf(path)), inStorage(path).length() + 1, inStorage(path) + "/");
        onDisk(() -> {
            try (Stream<Path> all = Files.walk(data(path))) {
                all.sorted(Comparator.reverseOrder()).forEach(one -> onDisk(() -> Files.delete(one)));
            }
        });
    }

    public long id(String path) {
        return find(path).orElseThrow();
    }

    /** Returns where a path is on the disk. */
    public Path data(String path) {
        return folder.resolve("data").resolve(path);
    }

    /** Runs a statement, in which reserved words have double quotes. */
    public void sql(String statement, Object... values) {
        try {
            Sql.run(server.connection(), statement, values);
        } catch (SQLException e) {
            throw new IllegalStateException(statement, e);
        }
    }

    /** Returns the command line of an import into this node. */
    public List<String> command(TestNode node, String... options) {
        Path token = folder.resolve("token");
        if (!Files.exists(token)) {
            onDisk(() -> Files.writeString(token, token(node)));
        }
        List<String> command = new ArrayList<>(List.of("import", "nextcloud", folder.toString(), "--server",
                node.uri("").toString(), "--token-file", token.toString()));
        command.addAll(server.arguments());
        command.addAll(List.of(options));
        return command;
    }

    /** Opens this Nextcloud as the command does. */
    public Nextcloud open() throws IOException {
        return new Nextcloud(folder, Optional.empty(), Map.of());
    }

    public Target target(TestNode node) {
        return new Target(new NodeQuery(ServerUrl.parse(node.uri("").toString()), token(node)));
    }

    /** Runs the import in this JVM. */
    public Cli.Run run(TestNode node, String... options) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Program.commandLine(folder, folder).setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true)).execute(command(node, options).toArray(String[]::new));
        return new Cli.Run(code, out.toString(), err.toString());
    }

    /** Runs the import, asserts that it is complete, and returns its report. */
    public String importInto(TestNode node, String... options) {
        Cli.Run run = run(node, options);
        assertThat(run.code()).as(run.out() + run.err()).isZero();
        return run.out();
    }

    @Override
    public void close() throws SQLException {
        server.connection().close();
        server.drop().run();
    }

    private static String token(TestNode node) {
        return TestAdmin.createToken(TestAdmin.adminSession(node), "token");
    }

    private static Server postgres() {
        TestDatabase database = TestDatabase.empty();
        URI url = URI.create(database.jdbcUrl().substring("jdbc:".length()));
        try {
            return new Server(database.owner().getConnection(), Map.of("dbtype", "pgsql", "dbname", database.name(),
                    "dbhost", url.getAuthority(), "dbuser", TestDatabase.OWNER, "dbpassword", TestDatabase.OWNER),
                    List.of(), database::close);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void storage(String path, String name) {
        storages.put(path, ++lastId);
        sql("INSERT INTO oc_storages VALUES (?, ?)", lastId, name);
    }

    private long insert(String path, long type) {
        long parent = inStorage(path).isEmpty() ? -1 : folder(parentOf(path));
        sql("INSERT INTO oc_filecache VALUES (?, ?, ?, ?, ?, ?, 0, ?, 0, '')", ++lastId, storages.get(storageOf(path)),
                inStorage(path), parent, nameOf(inStorage(path)), type, DATE);
        return lastId;
    }

    private Optional<Long> find(String path) {
        try {
            return Sql.first(server.connection(), "SELECT fileid FROM oc_filecache WHERE storage = ? AND path = ?",
                    row -> row.getLong(1), storages.get(storageOf(path)), inStorage(path));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private String storageOf(String path) {
        return storages.containsKey(path) ? path : storageOf(parentOf(path));
    }

    private String inStorage(String path) {
        return path.substring(storageOf(path).length()).replaceFirst("^/", "");
    }

    private static String parentOf(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private interface DiskWork {
        void run() throws IOException;
    }

    private static void onDisk(DiskWork work) {
        try {
            work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
