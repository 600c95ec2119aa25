package apidrive.client;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.client.cli.Table;
import apidrive.client.cli.UserFolders;
import apidrive.client.files.FileMetadata;
import apidrive.client.files.SecretFile;
import apidrive.client.files.copy.Download;
import apidrive.client.files.copy.LocalMetadata;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cp}, {@code ls}, {@code mv}, {@code rm}, {@code mkdir} and {@code cat} against a real node. */
class FileCommandsTest {
    private static final String MONDAY = "2001-01-01T12:00:00.123456789Z";
    private static TestNode node;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        node = TestNode.start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void a_folder_comes_back_as_it_was_and_is_copied_only_once() throws Exception {
        Path photos = folder.resolve("photos");
        for (String name : List.of("empty", "größe ☺.txt", "100% a+b;c#d?e&f", "2026/cafe\u0301", "2026/01/café",
                " blank ", "~", "'\"$x")) {
            write(photos.resolve(name), name.equals("empty") ? "" : name);
        }
        Files.createDirectories(photos.resolve("none/here"));
        touch(Files.write(photos.resolve("film"), Cli.bytes(20 << 20, 1)), MONDAY, "rwxr-xr-x");

        Cli.Run up = run("cp", "-r", photos, "drive:/round/");
        assertThat(up.code()).as(up.err()).isZero();
        assertThat(up.err()).contains("drive:/ is the public space");
        assertThat(run("ls", "drive:/round/photos/film").out()).contains(" 21 MB  ",
                Table.time(Instant.parse(MONDAY)));
        assertThat(run("ls", "--bytes", "drive:/round/photos/film").out()).contains(" 20971520  ");
        assertThat(run("cp", "-r", photos, "drive:@public/round/").err()).startsWith("0 copied, 0 B in");
        Files.writeString(Files.createDirectories(folder.resolve("back/photos")).resolve("~"), "changed");
        Cli.Run down = run("cp", "-r", "drive:/round/photos", folder.resolve("back"));

        assertThat(down.err()).startsWith("9 copied, 21 MB");
        assertThat(tree(folder.resolve("back/photos"))).isEqualTo(tree(photos));
        assertThat(run("cp", "-r", "drive:/round/photos", folder.resolve("back")).err()).endsWith("9 already there\n");
    }

    @Test
    void the_target_determines_the_name_as_with_cp() throws Exception {
        Path file = write(folder.resolve("a.txt"), "a");
        Path photos = write(folder.resolve("photos/cat"), "cat").getParent();
        run("cp", file, "drive:/as/new");
        run("cp", file, "drive:/as/folder/");
        run("cp", file, "drive:/as");
        run("cp", file, write(folder.resolve("b.txt"), "b"), "drive:/as/both/");
        run("cp", "-r", photos, "drive:/as/named");
        run("cp", "-r", photos, "drive:/as/named");
        run("cp", "-r", photos + "/.", "drive:/as/contents/");
        assertThat(listed("drive:/as")).containsExactly("a.txt", "both/", "both/a.txt", "both/b.txt", "contents/",
                "contents/cat", "folder/", "folder/a.txt", "named/", "named/cat", "named/photos/", "named/photos/cat",
                "new");

        assertThat(run("cp", "drive:/as/new", folder).code()).isZero();
        assertThat(folder.resolve("new")).hasContent("a");
        assertThat(run("cp", "drive:/as/new", "drive:/as/both/b.txt", folder.resolve("into") + "/").code()).isZero();
        assertThat(folder.resolve("into").toFile().list()).containsExactlyInAnyOrder("new", "b.txt");
    }

    @Test
    void an_interrupted_copy_of_a_renamed_folder_resumes() throws Exception {
        Path photos = write(folder.resolve("photos/1"), "one").getParent();
        run("cp", "-r", photos, "drive:/interrupted");
        write(photos.resolve("2"), "two");
        Path unfinished = UserFolders.resumeFile("cp", node.uri("").toString(),
                Path.of("").toAbsolutePath().toString(), photos + "\ndrive:/interrupted");
        Files.writeString(unfinished, "");

        assertThat(run("cp", "-r", photos, "drive:/interrupted").err()).contains("1 copied", "1 already there");
        assertThat(listed("drive:/interrupted")).containsExactly("1", "2");
        assertThat(unfinished).doesNotExist();
    }

    @Test
    void a_copy_within_the_drive_merges_folders_and_skips_equal_files() throws Exception {
        write(folder.resolve("x/1"), "one");
        write(folder.resolve("x/deep/2"), "two");
        run("cp", "-r", folder.resolve("x"), "drive:/within/");
        assertThat(run("cp", "-r", "drive:/within/x", "drive:/within/y").code()).isZero();
        run("cp", write(folder.resolve("2"), "changed"), "drive:/within/x/deep/2");
        assertThat(run("cp", "drive:/within/x/1", "drive:/within/x/3").code()).isZero();

        Cli.Run merged = run("cp", "-r", "drive:/within/x", "drive:/within/z/");
        assertThat(merged.code()).as(merged.err()).isZero();
        run("cp", write(folder.resolve("4"), "only there"), "drive:/within/z/x/deep/4");
        assertThat(run("cp", "-r", "drive:/within/x", "drive:/within/z/").code()).isZero();
        assertThat(listed("drive:/within/z/x")).containsExactly("1", "3", "deep/", "deep/2", "deep/4");
        assertThat(cat("drive:/within/z/x/deep/2", "drive:/within/y/deep/2")).isEqualTo("changedtwo");
        assertThat(run("cp", "-r", "drive:/within/x", "drive:/within/x/deep").code()).isNotZero();
        assertThat(listed("drive:/within/x")).containsExactly("1", "3", "deep/", "deep/2");
    }

    @Test
    void an_upload_continues_where_an_earlier_run_ended() throws Exception {
        byte[] data = Cli.bytes(20_000_000, 5);
        Path film = Files.write(folder.resolve("film.bin"), data);
        String upload = TestClient.of(node).post("/api/drive/upload", Arrays.copyOf(data, 5_000_000),
                "Tus-Resumable", "1.0.0", "Upload-Length", "20000000", "Content-Type",
                "application/offset+octet-stream").header("Location");
        Path journal = UserFolders.resumeFile("upload", node.uri("").toString(), film.toRealPath().toString(),
                "drive:/films/film.bin");
        Files.createDirectories(journal.getParent());
        long changed = Files.getLastModifiedTime(film).toMillis();
        Files.writeString(journal, node.uri(upload) + "\n20000000 " + changed + "\n");

        assertThat(run("cp", film, "drive:/films/").code()).isZero();
        assertThat(node.database().number("SELECT count(*) FROM directory.upload WHERE length = 20000000"))
                .as("the same upload").isOne();
        assertThat(run("ls", "--json", "drive:/films/film.bin").out()).contains(Digest.of(data).toString());
        assertThat(journal).doesNotExist();
    }

    @Test
    void a_download_resumes_from_the_partial_file_and_after_disconnects() throws Exception {
        byte[] data = Cli.bytes(300_000, 6);
        String sha256 = Digest.of(data).toString();
        Files.write(Download.partialFile(folder.resolve("film"), sha256), Arrays.copyOf(data, 100_000));
        try (FakeServer server = FakeServer.start().with((route, exchange) -> {
            exchange.getResponseHeaders().set("ETag", '"' + sha256 + '"');
            if (route.startsWith("HEAD")) {
                exchange.getResponseHeaders().set("Content-Length", Integer.toString(data.length));
                exchange.sendResponseHeaders(200, -1);
                return true;
            }
            String range = exchange.getRequestHeaders().getFirst("Range");
            int from = Integer.parseInt(range.replaceAll("bytes=(\\d+)-299999", "$1"));
            assertThat(exchange.getRequestHeaders().getFirst("If-Range")).isEqualTo('"' + sha256 + '"');
            assertThat(from).isGreaterThanOrEqualTo(100_000);
            exchange.sendResponseHeaders(206, data.length - from);
            exchange.getResponseBody().write(data, from, from == 100_000 ? 50_000 : data.length - from);
            exchange.close();
            return true;
        })) {
            Cli.Run run = Cli.run("cp", "drive:/film", folder, "--server", server.url());
            assertThat(run.code()).as(run.err()).isZero();
            assertThat(server.requests).containsExactly("HEAD files/public/film", "GET files/public/film",
                    "GET files/public/film");
        }
        assertThat(folder.toFile().list()).containsExactly("film");
        assertThat(folder.resolve("film")).binaryContent().isEqualTo(data);
    }

    @Test
    void damaged_bytes_never_replace_a_local_file() throws Exception {
        Path local = write(folder.resolve("a"), "mine");
        try (FakeServer server = FakeServer.start().with((route, exchange) -> {
            exchange.getResponseHeaders().set("ETag", '"' + Digest.of(new byte[] {1}).toString() + '"');
            exchange.getResponseHeaders().set("Content-Length", "1");
            exchange.sendResponseHeaders(route.startsWith("HEAD") ? 200 : 206, route.startsWith("HEAD") ? -1 : 1);
            if (!route.startsWith("HEAD")) {
                exchange.getResponseBody().write(2);
            }
            exchange.close();
            return true;
        })) {
            Cli.Run run = Cli.run("cp", "drive:/a", local, "--server", server.url());
            assertThat(run.code()).isEqualTo(3);
            assertThat(run.err()).contains("damaged");
        }
        assertThat(local).hasContent("mine");
        assertThat(folder.toFile().list()).containsExactly("a");
    }

    @Test
    void listed_names_cannot_escape_the_target_folder() throws Exception {
        List<String> evil = List.of("../out", "..", "/etc/out", "a/../../out", "a//b", "nul\0\n\u001b",
                "x".repeat(256), "link/out");
        Path target = Files.createDirectories(folder.resolve("target/evil"));
        Files.createSymbolicLink(target.resolve("link"), folder);
        String tag = '"' + Digest.of(new byte[0]).toString() + '"';
        try (FakeServer server = FakeServer.start().with((route, exchange) -> {
            if (route.startsWith("HEAD")) {
                exchange.sendResponseHeaders(404, -1);
                return true;
            }
            boolean isFirst = exchange.getRequestURI().getQuery().contains("after=&");
            FakeServer.answer(exchange, new Document().with("Entries", (isFirst ? evil : List.of("good/file")).stream()
                    .map(name -> new Document().with("Name", name).with("Kind", "file").with("ETag", tag)).toList())
                    .with("Next", isFirst ? "page 2" : null));
            return true;
        })) {
            Cli.Run run = Cli.run("cp", "-r", "drive:/evil/", target.getParent(), "--server", server.url());
            assertThat(run.code()).as(run.err()).isEqualTo(3);
            assertThat(run.err().lines().filter(line -> line.startsWith("apidrive: "))).hasSize(evil.size());
            assertThat(run.err()).contains("rename it on the drive").doesNotContain("\u001b");
        }
        assertThat(tree(folder).keySet()).containsExactlyInAnyOrder("target", "target/evil", "target/evil/a",
                "target/evil/good", "target/evil/good/file", "target/evil/link");
    }

    @Test
    void rm_uses_the_trash_unless_forever_is_set() throws Exception {
        run("cp", write(folder.resolve("a"), "a"), write(folder.resolve("b"), "b"), "drive:/removed/");
        assertThat(run("rm", "drive:/removed/a").code()).isZero();
        assertThat(run("rm", "--forever", "drive:/removed/b").code()).isZero();
        String trashed = "SELECT count(*) FROM directory.trash WHERE path LIKE 'removed/%'";
        assertThat(node.database().number(trashed)).isOne();

        assertThat(run("rm", "drive:/removed/b").code()).isOne();
        assertThat(run("rm", "drive:/removed").code()).as("a folder needs -r").isOne();
        assertThat(run("rm", "-r", "drive:/removed").code()).isZero();
        assertThat(run("ls", "drive:/removed").code()).isOne();

        assertThat(run("restore").out()).contains("drive:/removed/a", "drive:/removed/\n");
        assertThat(run("restore", "drive:/removed", "drive:/removed/a").code()).isZero();
        assertThat(run("ls", "drive:/removed").out()).contains("  a\n");
        assertThat(run("restore", "drive:/removed/a").code()).as("no longer in the trash").isOne();
    }

    @Test
    void restores_a_folder_that_was_removed_file_by_file() throws Exception {
        Path file = write(folder.resolve("file"), "old");
        for (String name : List.of("tax/a", "tax/sub/b", "other")) {
            run("cp", file, "drive:/piecemeal/" + name);
        }
        run("rm", "drive:/piecemeal/tax/a", "drive:/piecemeal/tax/sub/b", "drive:/piecemeal/other");
        run("cp", write(folder.resolve("file"), "new"), "drive:/piecemeal/tax/a");

        assertThat(run("restore", "drive:/piecemeal/tax").err()).contains("--keep-both", "tax/a (2)");
        assertThat(cat("drive:/piecemeal/tax/sub/b")).isEqualTo("old");
        assertThat(run("restore", "--keep-both", "drive:/piecemeal/tax").code()).isZero();
        assertThat(cat("drive:/piecemeal/tax/a") + cat("drive:/piecemeal/tax/a (2)")).isEqualTo("newold");
        assertThat(run("restore").out()).contains("drive:/piecemeal/other");
    }

    @Test
    void only_the_uploader_and_an_administrator_remove_a_file() throws Exception {
        TestClient.of(node).put("/api/drive/files/public/theirs", new byte[] {1});
        assertThat(run("rm", "drive:/theirs").code()).isOne();
        assertThat(cat("drive:/theirs")).isEqualTo("\1");
        assertThat(run("cp", write(folder.resolve("theirs"), "mine"), "drive:/").code()).isOne();
        Path token = Files.writeString(folder.resolve("token"), createToken(adminSession(node), "token"));
        assertThat(run("rm", "drive:/theirs", "--token-file", token).code()).isZero();
    }

    @Test
    void a_file_with_the_name_of_a_folder_gets_a_number() throws Exception {
        String name = "x".repeat(255);
        run("cp", write(folder.resolve("a"), "inside"), "drive:/twins/" + name + "/");
        run("cp", write(folder.resolve(name), "beside"), "drive:/twins/");

        assertThat(run("cp", "-r", "drive:/twins", folder.resolve("back")).code()).isZero();
        assertThat(folder.resolve("back/" + name + "/a")).hasContent("inside");
        assertThat(folder.resolve("back/" + "x".repeat(251) + " (2)")).hasContent("beside");
    }

    @Test
    void files_and_folders_are_renamed_and_moved() throws Exception {
        run("cp", write(folder.resolve("a"), "a"), write(folder.resolve("b"), "b"), "drive:/moved/");
        assertThat(run("mv", "drive:/moved/a", "drive:/moved/c").code()).isZero();
        assertThat(run("mkdir", "drive:/moved/new/folder", "drive:/moved/new/folder").code()).isZero();
        assertThat(run("mv", "drive:/moved/b", "drive:/moved/c", "drive:/moved/new").code()).isZero();
        assertThat(run("mv", "drive:/moved/new", "drive:/moved/old").code()).isZero();
        assertThat(listed("drive:/moved")).containsExactly("old/", "old/b", "old/c", "old/folder/");
        assertThat(run("mv", "drive:/moved/missing", "drive:/x").code()).isOne();
    }

    @Test
    void the_secret_is_private_and_never_printed() throws Exception {
        SecretFile secret = new SecretFile(folder.resolve("new/secret"));
        assertThat(secret.read()).isEmpty();
        assertThat(secret.readOrCreate()).matches("[\\w-]{43}").isEqualTo(secret.readOrCreate());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret.path()))).isEqualTo("rw-------");

        Cli.Run run = run("cp", write(folder.resolve("a"), "a"), "drive:/secret/", "--json");
        assertThat(run.out() + run.err()).doesNotContain(SecretFile.ofUser().read().orElseThrow());
    }

    @Test
    void wrong_paths_are_explained() throws Exception {
        Path file = write(folder.resolve("a"), "a");
        assertThat(run("cp", file, folder.resolve("b"))).satisfies(run -> {
            assertThat(run.code()).isEqualTo(2);
            assertThat(run.err()).contains("write drive:/PATH");
        });
        assertThat(run("cp", folder, "drive:/x").err()).contains("-r copies it with everything in it");
        assertThat(run("cp", folder.resolve("none"), file, "drive:/partly/")).satisfies(run -> {
            assertThat(run.code()).isOne();
            assertThat(run.err()).contains("there is no file");
        });
        assertThat(cat("drive:/partly/a")).as("the others are copied").isEqualTo("a");
        assertThat(run("cp", "drive:/partly/a", folder.resolve("none/a")).err()).contains("there is no folder");
        assertThat(run("ls", "/photos").err()).contains("begins with drive:/");
        assertThat(run("ls", "drive:/../x").code()).isEqualTo(2);
        assertThat(run("cat", "drive:/partly").err()).contains("is a folder");
        assertThat(run("ls", "drive:@nowhere").err()).contains("drive:@nowhere/", "apidrive login");
        assertThat(run("ls", "drive:@../x").code()).isEqualTo(2);
        assertThat(Cli.run("ls", "--server", "http://127.0.0.1:1")).satisfies(run -> {
            assertThat(run.code()).isOne();
            assertThat(run.err()).contains("connection refused");
        });
    }

    @Test
    void an_upload_follows_links_and_skips_what_is_no_file() throws Exception {
        Files.createSymbolicLink(folder.resolve("link"), write(folder.resolve("a"), "a"));
        Files.createSymbolicLink(folder.resolve("broken"), Path.of("none"));
        Files.createSymbolicLink(folder.resolve("device"), Path.of("/dev/null"));
        Files.createSymbolicLink(folder.resolve("loop"), folder);
        write(Download.partialFile(folder.resolve("b"), Digest.ofText("whole").toString()), "wh");

        assertThat(run("cp", "-r", folder, "drive:/skipping").code()).isZero();

        assertThat(listed("drive:/skipping")).containsExactly("a", "link");
    }

    @Test
    void a_new_date_and_bit_reach_copies_with_equal_bytes() throws Exception {
        Path file = write(folder.resolve("a"), "a");
        Path back = touch(write(folder.resolve("back"), "a"), MONDAY, "rw-r-----");
        run("cp", file, "drive:/dated/a");
        run("cp", "drive:/dated/a", "drive:/dated/b");
        touch(file, "1960-01-01T00:00:00Z", "rwx------");

        assertThat(List.of(run("cp", file, "drive:/dated/a"), run("cp", "drive:/dated/a", "drive:/dated/b"),
                run("cp", "drive:/dated/b", back))).allMatch(run -> run.err().contains("0 copied"));

        assertThat(describe(back)).isEqualTo(describe(file));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(back))).isEqualTo("rwxr-x---");
    }

    @Test
    void a_copy_and_its_link_keep_the_date_and_bit() throws Exception {
        Path file = touch(write(folder.resolve("a"), "a"), MONDAY, "rwx------");
        run("cp", file, "drive:/linked/a");
        run("cp", "drive:/linked/a", "drive:/linked/b");

        Cli.run("get", node.uri("/api/drive/files/public/linked/b"), "--out", folder);

        assertThat(describe(folder.resolve("b"))).isEqualTo(describe(file));
    }

    @Test
    void a_rounded_time_does_not_replace_the_exact_one() throws Exception {
        Path file = write(folder.resolve("a"), "a");
        for (String time : List.of(MONDAY, "2001-01-01T12:00:00.1234567Z", "2001-01-01T12:00:00Z")) {
            run("cp", touch(file, time, "rw-------"), "drive:/rounded");
            assertThat(run("ls", "--json", "drive:/rounded").out()).contains(MONDAY);
        }
    }

    @Test
    void a_file_system_like_fat_changes_neither_date_nor_bit() throws Exception {
        FileMetadata exact = LocalMetadata.read(touch(write(folder.resolve("a"), "a"), MONDAY, "rwx------"));
        try (FileSystem withoutPermissions = FileSystems.newFileSystem(folder.resolve("a.zip"),
                Map.of("create", "true"))) {
            Path copy = Files.createFile(withoutPermissions.getPath("a"));
            Files.setLastModifiedTime(copy, FileTime.from(Instant.parse("2001-01-01T12:00:02Z")));

            assertThat(LocalMetadata.read(copy).changesFor(exact)).isEqualTo(FileMetadata.NONE);
        }
    }

    @Test
    void equal_bytes_need_no_right_to_change_the_date() throws Exception {
        TestClient.of(node).put("/api/drive/files/public/foreign", new byte[] {'a'});

        Cli.Run run = run("cp", touch(write(folder.resolve("a"), "a"), MONDAY, "rw-------"), "drive:/foreign");

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.err()).contains("keeps its date");
    }

    private static Cli.Run run(Object... arguments) {
        return Cli.run(Stream.concat(Arrays.stream(arguments), Stream.of("--server", node.uri(""))).toArray());
    }

    /** The last column of {@code ls -r}. */
    private static List<String> listed(String path) {
        return run("ls", "-r", path).out().lines().map(line -> line.substring(38)).toList();
    }

    /** What {@code cat} writes to standard output. */
    private static String cat(Object... paths) {
        PrintStream standardOutput = System.out;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        System.setOut(new PrintStream(bytes));
        try {
            assertThat(run(Stream.concat(Stream.of("cat"), Arrays.stream(paths)).toArray()).code()).isZero();
        } finally {
            System.setOut(standardOutput);
        }
        return bytes.toString(UTF_8);
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** The paths below a folder, with the digests, dates and executable bits of the files. */
    private static Map<String, String> tree(Path root) throws IOException {
        Map<String, String> tree = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.filter(path -> !path.equals(root)).toList()) {
                tree.put(root.relativize(path).toString(), Files.isRegularFile(path) ? describe(path) : "");
            }
        }
        return tree;
    }

    private static String describe(Path file) throws IOException {
        return Digest.ofFile(file) + " " + Files.getLastModifiedTime(file) + " " + Files.isExecutable(file);
    }

    private static Path touch(Path file, String time, String permissions) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Instant.parse(time)));
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }
}
