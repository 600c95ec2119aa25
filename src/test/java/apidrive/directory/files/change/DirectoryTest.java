package apidrive.directory.files.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.job.Background;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.directory.Directories;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.FolderWalk;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.trash.TrashCleanupJob;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes and reads of the directory, without a node. */
class DirectoryTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    private static final Caller CALLER = new Caller("test", "127.0.0.1/32", false, Optional.empty(),
            Optional.of(Subjects.secret("a secret")), List.of(Subjects.EVERYBODY));
    /** Four folders, whose path has 4,092 bytes. */
    private static final String LONG = ("€".repeat(340) + "ab/").repeat(4);
    private static final String FOLDER = "a folder";
    private static final String AFTER_SLASH = "0123456789";

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private final Directory directory =
            Directories.unlimited(runner, () -> SmallNetwork.SELF, () -> NOON, Duration.ZERO, () -> { });
    private final Listing listing = new Listing(runner);
    private final Trash trash = new Trash(directory, runner);
    private final TrashCleanupJob cleanup = new TrashCleanupJob(runner, Duration.ZERO);

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void a_reader_never_gets_what_was_written_after_it_lost_its_rights() throws Exception {
        put("a", "public");
        try (Connection writer = lockContents(); Statement statement = writer.createStatement()) {
            CompletableFuture<FileVersion> read =
                    Background.supply(() -> listing.open(file("a"), CALLER, Optional.empty()));
            awaitBlockedStatement();
            statement.execute("DELETE FROM directory.right");
            statement.execute("UPDATE directory.version SET metadata = '{\"content\": \"secret\"}'");
            writer.commit();

            assertThat(read.get().metadata()).containsEntry("content", "public");
        }
    }

    @Test
    void the_checks_before_an_upload_pass_while_the_file_is_deleted() throws Exception {
        put("a", "old");
        try (Connection writer = lockContents()) {
            CompletableFuture<Long> room =
                    Background.supply(() -> directory.requirePut(file("a"), CALLER, Precondition.NONE));
            awaitBlockedStatement();
            Change change = changeOn(writer);
            change.delete(change.lock(file("a")));
            writer.commit();

            assertThat(room.get()).isPositive();
        }
    }

    @Test
    void random_operations_have_the_same_result_as_in_a_map() {
        long seed = 20_261_223;
        Random random = new Random(seed);
        TreeMap<String, String> model = new TreeMap<>();
        Map<Long, TreeMap<String, String>> trashed = new TreeMap<>();
        for (int i = 0; i < 700; i++) {
            String from = path(random);
            String to = path(random);
            boolean force = random.nextBoolean();
            String content = "content " + i;
            String operation;
            String expected;
            String actual;
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> {
                    operation = "write " + from;
                    expected = outcome(() -> put(model, from, from.endsWith("/") ? FOLDER : content));
                    actual = outcome(() -> put(from, content));
                }
                case 3 -> {
                    operation = "move " + from + " to " + to;
                    expected = outcome(() -> move(model, from, to, force));
                    actual = outcome(() -> directory.move(file(from), file(to), CALLER, Precondition.NONE, force));
                }
                case 4 -> {
                    operation = "copy " + from + " to " + to;
                    expected = outcome(() -> copy(model, from, to, force));
                    actual = outcome(() -> directory.copy(file(from), Optional.empty(), file(to), CALLER,
                            Precondition.NONE, force));
                }
                case 5 -> {
                    operation = "delete " + from;
                    expected = outcome(() -> delete(model, from, force));
                    actual = outcome(() -> directory.delete(file(from), CALLER, Precondition.NONE, force));
                }
                case 6 -> {
                    operation = "trash " + from;
                    TreeMap<String, String> taken = below(model, from);
                    expected = outcome(() -> delete(model, from, true));
                    actual = outcome(() -> trash.add(file(from), CALLER, Precondition.NONE));
                    if (actual.equals("done")) {
                        List<Trash.Item> items = trash.items("public", CALLER, 0, PageLimit.STREAMED).items();
                        items.stream().filter(item -> !item.isMoved() && !trashed.containsKey(item.number()))
                                .forEach(item -> trashed.put(item.number(), taken));
                    }
                }
                default -> {
                    if (trashed.isEmpty()) {
                        continue;
                    }
                    long number = trashed.keySet().stream().skip(random.nextInt(trashed.size())).findFirst()
                            .orElseThrow();
                    operation = "restore " + trashed.get(number).firstKey();
                    expected = outcome(() -> restore(model, trashed.get(number)));
                    actual = outcome(() -> trash.restore("public", number, CALLER));
                    if (actual.equals("done")) {
                        trashed.remove(number);
                    }
                }
            }
            assertThat(actual).as("%d: %s, %b, seed %d", i, operation, force, seed).isEqualTo(expected);
            if (i % 10 == 0) {
                assertThat(files()).as("after %d: %s, seed %d", i, operation, seed).isEqualTo(model);
                clean();
            }
        }
        assertThat(files()).isEqualTo(model);
        clean();
        assertThat(database.number("""
                SELECT count(*) FROM directory.content
                FULL JOIN (SELECT DISTINCT space, content FROM directory.version) AS used
                       USING (space, content) WHERE root IS NULL""")).as("versions without content").isZero();
        assertThat(database.number(
                "SELECT count(*) FROM directory.pending_release JOIN directory.content ON content = "
                + "pin"))
                .as("released contents that are still there").isZero();
        assertThat(database.number("""
                SELECT (SELECT count(*) FROM directory.pending_release) + (SELECT count(*) FROM directory.content)
                     - (SELECT count(*) FROM directory.change WHERE action = 'write')"""))
                     .as("contents that were forgotten").isZero();
    }

    @Test
    void concurrent_folder_moves_and_deletes_lose_no_file() throws Exception {
        Map<String, Long> begun = new ConcurrentHashMap<>();
        ConcurrentLinkedQueue<Long> deleted = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<Void>> writers = new ArrayList<>();
        for (int writer = 0; writer < 4; writer++) {
            String name = "writer " + writer + " file ";
            writers.add(Background.run(() -> {
                for (int i = 0; i < 100; i++) {
                    long now = System.nanoTime();
                    put("busy/folder/" + name + i, "x");
                    begun.put(name + i, now);
                }
            }));
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(writers.toArray(CompletableFuture[]::new));
        for (int i = 0; !all.isDone(); i++) {
            int target = i;
            if (i % 2 == 0) {
                outcome(() -> directory.move(file("busy/"), file("moved" + target + "/"), CALLER, Precondition.NONE,
                        false));
            } else if (outcome(() -> directory.delete(file("busy/folder/"), CALLER, Precondition.NONE, true))
                    .equals("done")) {
                deleted.add(System.nanoTime());
            }
        }
        all.get();
        List<String> left = files().keySet().stream().map(path -> path.substring(path.lastIndexOf('/') + 1)).toList();
        begun.forEach((name, time) -> assertThat(left.contains(name) || deleted.stream().anyMatch(end -> end > time))
                .as("%s was written after the last deletion", name).isTrue());
    }

    @Test
    void refuses_moves_and_copies_beyond_the_maximum_depth() {
        String deep = "a/".repeat(98);
        put(deep + "file", "x");
        put("b/c/d", "x");
        put("e", "x");
        for (String to : List.of(deep + "b/", deep + "a/b/")) {
            assertThat(outcome(() -> directory.move(file("b/"), file(to), CALLER, Precondition.NONE, false)))
                    .isEqualTo("MALFORMED");
            assertThat(outcome(() -> directory.copy(file("b/"), Optional.empty(), file(to), CALLER, Precondition.NONE,
                    false))).isEqualTo("MALFORMED");
        }
        assertThat(outcome(() -> directory.move(file("e"), file(deep + "a/a/"), CALLER, Precondition.NONE, false)))
                .isEqualTo("MALFORMED");
        assertThat(outcome(() -> directory.move(file("b/c/"), file(deep + "c/"), CALLER, Precondition.NONE, false)))
                .isEqualTo("done");
        assertThat(files()).containsKeys(deep + "c/d", "e");
    }

    @Test
    void deletes_an_empty_folder_at_the_greatest_depth() {
        FilePath deepest = file("d/".repeat(FilePath.MAX_NAMES));
        directory.createFolder(deepest, CALLER);

        assertThat(outcome(() -> directory.delete(deepest, CALLER, Precondition.NONE, false))).isEqualTo("done");
    }

    @Test
    void a_path_has_at_most_4096_bytes_without_its_last_slash() {
        for (String name : List.of("1234", "1234/", "éé")) {
            assertThat(outcome(() -> put(LONG + name, "x"))).isEqualTo("done");
            assertThat(outcome(() -> put(LONG + "x" + name, "x"))).isEqualTo("MALFORMED");
        }
    }

    @Test
    void refuses_moves_and_copies_that_make_a_path_too_long() {
        put("a/" + LONG + "1", "x");
        put("b/" + LONG + "1/", "x");

        for (String from : List.of("a/", "b/")) {
            for (String to : List.of("abc/", "€/", "c/d/")) {
                assertThat(outcome(() -> move(from, to))).isEqualTo("MALFORMED");
                assertThat(outcome(() -> copy(from, to))).isEqualTo("MALFORMED");
            }
            copy(from, "c" + from);
            move(from, "m" + from);
        }

        assertThat(files().keySet()).filteredOn(path -> !path.contains("€"))
                .containsExactly("ca/", "cb/", "ma/", "mb/");
    }

    @Test
    void restores_to_the_old_path_after_the_folder_above_got_a_longer_name() {
        put("a/b/" + LONG.substring(1) + "123", "x");
        trash.add(file("a/b/"), CALLER, Precondition.NONE);
        move("a/", "longer/");

        trash.restore("public", trash.items("public", CALLER, 0, PageLimit.STREAMED).items().get(0).number(), CALLER);

        assertThat(files()).containsKey("a/b/" + LONG.substring(1) + "123").doesNotContainKey("longer/b/");
        assertThat(outcome(() -> move("a/b/", "longer/b/"))).isEqualTo("MALFORMED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore", "restoreTo", "delete"})
    void an_item_that_was_restored_and_deleted_again_while_a_request_waited_is_not_found(String request) {
        put("longer/file", "x");
        trash.add(file("longer/"), CALLER, Precondition.NONE);
        long number = trash.items("public", CALLER, 0, PageLimit.STREAMED).items().get(0).number();

        CompletableFuture<String> late = directory.change(Action.RESTORE, file("a/"), CALLER, change -> {
            Trash.restore(change, number, file("a/"));
            Trash.add(change, file("a/"), Precondition.NONE);
            return database.startWaiting(1, () -> outcome(() -> {
                switch (request) {
                    case "restore" -> trash.restore("public", number, CALLER);
                    case "restoreTo" -> trash.restoreTo(number, file("other/"), CALLER);
                    default -> trash.delete("public", number, CALLER);
                }
            }));
        });

        assertThat(late.join()).isEqualTo("FILE_NOT_FOUND");
    }

    @Test
    void a_restore_checks_all_paths_whatever_the_trash_says_of_the_old_one() {
        put("a/" + LONG + "1", "x");
        trash.add(file("a/"), CALLER, Precondition.NONE);
        database.execute("UPDATE directory.trash SET path = 'longer/'");
        long number = trash.items("public", CALLER, 0, PageLimit.STREAMED).items().get(0).number();

        assertThat(outcome(() -> trash.restore("public", number, CALLER))).isEqualTo("MALFORMED");
        put("longer/merged", "x");
        assertThat(outcome(() -> trash.restore("public", number, CALLER))).isEqualTo("MALFORMED");
        assertThat(outcome(() -> trash.restoreTo(number, file("other/"), CALLER))).isEqualTo("MALFORMED");
        assertThat(outcome(() -> trash.restoreTo(number, file("b/"), CALLER))).isEqualTo("done");
    }

    @Test
    void a_longer_name_for_a_folder_reads_none_of_its_files() {
        put("a/b/file", "x");
        database.execute("""
                INSERT INTO directory.entry (space, parent, key, version, stored_at)
                SELECT space, parent, generate_series(1, 5000), 1, now() FROM directory.entry WHERE key = 'file';
                ANALYZE directory.entry""");
        String fetched = "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_all_tables WHERE relname = 'entry'";

        long rows = directory.change(Action.MOVE, file("a/"), CALLER, change -> {
            ChangeTarget folder = change.target(file("a/"));
            long before = Sql.first(change.connection(), fetched, row -> row.getLong(1)).orElseThrow();
            FolderRows.requirePathsFit(change.connection(), folder.space(), folder.entry(), folder.path(),
                    file("longer/"));
            return Sql.first(change.connection(), fetched, row -> row.getLong(1)).orElseThrow() - before;
        });

        assertThat(rows).isLessThan(100);
    }

    @Test
    void a_page_that_ends_by_bytes_does_not_read_the_next_one() {
        put("a/file", "x");
        database.execute("""
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, parent, generate_series(1, 8000) || '/', now() FROM directory.entry WHERE key = 'file';
                ANALYZE directory.entry""");
        String fetched = "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_all_tables WHERE relname = 'entry'";

        runner.inSnapshot(connection -> {
            PathLookup.Found folder = PathLookup.require(connection, file("a/"), CALLER);
            FolderWalk walk = new FolderWalk(connection, "", PageLimit.ofAnswer(10_000), false, Optional.empty());
            long before = Sql.first(connection, fetched, row -> row.getLong(1)).orElseThrow();
            Page<Entry> page = walk.page(folder.space(), folder.last(), "");
            long rows = Sql.first(connection, fetched, row -> row.getLong(1)).orElseThrow() - before;

            assertThat(page.hasMore()).isTrue();
            return assertThat(rows).isLessThan(page.items().size() + 500L);
        });
    }

    @Test
    void a_copy_refuses_a_long_path_that_arrives_after_its_check() throws Exception {
        put("a/" + LONG, "x");
        try (Connection writer = database.owner().getConnection()) {
            writer.setAutoCommit(false);
            Directory.put(changeOn(writer),
                    file("a/" + LONG + "12"), Precondition.NONE, draft("x"));
            Sql.run(writer, "LOCK directory.version IN SHARE MODE");
            CompletableFuture<String> copy = Background.supply(() -> outcome(() -> copy("a/", "ab/")));
            awaitBlockedStatement();
            writer.commit();

            assertThat(copy.get()).isEqualTo("MALFORMED");
        }
    }

    @Test
    void the_cleanup_deletes_very_many_versions_in_several_steps() {
        put("a/file", "x");
        database.execute("""
                INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at)
                SELECT space, entry, generate_series(2, 10005), content, 'a/a', '{}', now() FROM directory.version;
                UPDATE directory.entry SET version = 10005 WHERE key = 'file'""");
        directory.delete(file("a/"), CALLER, Precondition.NONE, true);

        cleanup.step(NOON);
        assertThat(database.number("SELECT count(*) FROM directory.version")).isEqualTo(5);
        clean();
        assertThat(database.number("SELECT count(*) FROM directory.content")).isZero();
    }

    @Test
    void the_error_for_a_long_path_explains_encrypted_names() {
        String name = "a".repeat(59) + ".01234567.e1/";

        assertThatThrownBy(() -> file(name.repeat(57))).hasMessageContaining("after encryption");
    }

    @Test
    void deleting_all_copies_concurrently_deletes_their_content() throws Exception {
        put("one", "x");
        directory.copy(file("one"), Optional.empty(), file("two"), CALLER, Precondition.NONE, false);
        CompletableFuture<Void> other = directory.change(Action.WRITE, file("one"), CALLER, change -> {
            change.delete(change.lock(file("one")));
            CompletableFuture<Void> begun = Background.run(() ->
                    directory.delete(file("two"), CALLER, Precondition.NONE, false));
            begun.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();  // it waits for this transaction
            return begun;
        });
        other.get();
        assertThat(database.number("SELECT count(*) FROM directory.content")).isZero();
    }

    private Change changeOn(Connection writer) {
        return new Change(RowWriter.immediate(writer, ChangeTime.start(() -> NOON, Duration.ZERO)), false, CALLER,
                EncryptionRule.of(null), List.of());
    }

    /** Begins a transaction that stops others after they have found a path and checked their rights. */
    private Connection lockContents() throws SQLException {
        Connection connection = database.owner().getConnection();
        connection.setAutoCommit(false);
        Sql.run(connection, "LOCK directory.content");
        return connection;
    }

    private void awaitBlockedStatement() {
        Awaitility.await().until(() -> database.lockWaiters() > 0);
    }

    private static String path(Random random) {
        StringBuilder path = new StringBuilder();
        int depth = 1 + random.nextInt(3);
        for (int i = 0; i < depth; i++) {
            path.append("ab".charAt(random.nextInt(2))).append(i < depth - 1 || random.nextInt(3) == 0 ? "/" : "");
        }
        return path.toString();
    }

    private static FilePath file(String path) {
        return FilePath.parse("public", path);
    }

    private void put(String path, String content) {
        if (path.endsWith("/")) {
            directory.createFolder(file(path), CALLER);
        } else {
            directory.put(file(path), CALLER, Precondition.NONE, draft(content));
        }
    }

    private static VersionDraft draft(String content) {
        Digest digest = Digest.of(content.getBytes(UTF_8));
        StoredObject object = new StoredObject(digest, content.length(),
                new ObjectDigests("0".repeat(40), digest.toString(), "0".repeat(128)),
                new Label(content, Optional.empty()));
        return new VersionDraft(UUID.randomUUID(), object, Optional.empty(), Map.of("content", content));
    }

    private void move(String from, String to) {
        directory.move(file(from), file(to), CALLER, Precondition.NONE, false);
    }

    private void copy(String from, String to) {
        directory.copy(file(from), Optional.empty(), file(to), CALLER, Precondition.NONE, false);
    }

    /** All files, with their contents, and folders, read in small pages. */
    private TreeMap<String, String> files() {
        TreeMap<String, String> files = new TreeMap<>();
        String after = "";
        List<String> order = new ArrayList<>();
        while (after != null) {
            Page<Entry> page =
                    listing.page(file(""), CALLER, new Listing.Query("", after, PageLimit.ofAnswer(7), true));
            page.items().forEach(entry -> {
                String path = entry.name() + (entry.isFolder() ? "/" : "");
                order.add(path);
                files.put(path, entry.version().map(version -> version.object().label().mediaType()).orElse(FOLDER));
            });
            after = page.continuesAfter().map(Entry::path).orElse(null);
        }
        assertThat(order).isEqualTo(List.copyOf(files.keySet()));
        return files;
    }

    private void clean() {
        Duration wait = Duration.ZERO;
        while (wait.compareTo(Duration.ofSeconds(1)) < 0) {
            wait = cleanup.step(NOON);
        }
    }

    private static String outcome(Runnable operation) {
        try {
            operation.run();
            return "done";
        } catch (ProblemException e) {
            return e.problem().name();
        }
    }

    private static void put(TreeMap<String, String> model, String path, String content) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            model.putIfAbsent(path.substring(0, slash + 1), FOLDER);
        }
        if (!path.endsWith("/") && !path.isEmpty()) {
            model.put(path, content);
        }
    }

    private static TreeMap<String, String> below(TreeMap<String, String> model, String path) {
        return new TreeMap<>(path.endsWith("/")
                ? model.subMap(path, path.substring(0, path.length() - 1) + AFTER_SLASH)
                : model.subMap(path, true, path, true));
    }

    private static void delete(TreeMap<String, String> model, String path, boolean isRecursive) {
        TreeMap<String, String> below = below(model, path);
        require(!below.isEmpty(), Problem.FILE_NOT_FOUND);
        require(isRecursive || below.size() == 1, Problem.FOLDER_NOT_EMPTY);
        model.keySet().removeAll(below.keySet());
    }

    private static void move(TreeMap<String, String> model, String from, String given, boolean isOverwrite) {
        String to = destination(from, given);
        require(model.containsKey(from), Problem.FILE_NOT_FOUND);
        require(!from.endsWith("/") || !to.startsWith(from) || to.equals(from), Problem.MALFORMED);
        require(to.equals(from) || !model.containsKey(to) || isOverwrite && !to.endsWith("/"), Problem.FILE_EXISTS);
        TreeMap<String, String> moved = below(model, from);
        model.keySet().removeAll(moved.keySet());
        moved.forEach((path, content) -> put(model, to + path.substring(from.length()), content));
    }

    private static void copy(TreeMap<String, String> model, String from, String given, boolean isOverwrite) {
        String to = destination(from, given);
        TreeMap<String, String> whole = new TreeMap<>(model);
        String parent = to.substring(0, to.lastIndexOf('/', to.length() - 2) + 1);
        put(whole, parent, FOLDER);  // the folder above the copy exists before the copy is made
        require(whole.containsKey(from), Problem.FILE_NOT_FOUND);
        require(!whole.containsKey(to) || isOverwrite && !to.endsWith("/"), Problem.FILE_EXISTS);
        below(whole, from).forEach((path, content) -> put(whole, to + path.substring(from.length()), content));
        model.putAll(whole);
    }

    private static void restore(TreeMap<String, String> model, TreeMap<String, String> item) {
        require(item.keySet().stream().allMatch(path -> path.endsWith("/") || !model.containsKey(path)),
                Problem.FILE_EXISTS);
        item.forEach((path, content) -> put(model, path, content));
    }

    private static String destination(String from, String to) {
        if (from.endsWith("/")) {
            return to.endsWith("/") ? to : to + "/";
        }
        return to.endsWith("/") ? to + from.substring(from.lastIndexOf('/') + 1) : to;
    }

    private static void require(boolean isMet, Problem problem) {
        if (!isMet) {
            throw problem.because("the model refuses it");
        }
    }
}
