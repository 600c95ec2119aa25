package apidrive.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.client.cli.Report;
import apidrive.client.cli.UserFolders;
import apidrive.client.files.SecretFile;
import apidrive.client.files.copy.Download;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.testing.OddNames;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import com.sun.net.httpserver.HttpExchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code sync} against a real node, through a proxy that lets a test act between two requests. */
class SyncCommandIT {
    private static final Pattern NOT_FORWARDED =
            Pattern.compile("(?i)host|connection|content-length|transfer-encoding|expect|upgrade|http2-settings");
    private static final String ANY_NUMBER = "--allow-mass-delete";
    private static final FileTime MONDAY = FileTime.from(Instant.parse("2001-01-01T12:00:00.123456789Z"));
    @Shared
    private static TestNode node;

    private final String name = UUID.randomUUID().toString();
    private final String drive = "drive:@public/" + name;
    private final FakeServer proxy = FakeServer.start().with((route, exchange) -> forward(exchange));

    @TempDir
    private Path local;

    @TempDir
    private Path outside;

    @AfterEach
    void stopProxy() {
        proxy.close();
    }

    @Test
    void deletes_on_the_drive_only_on_request_and_into_the_trash() throws Exception {
        write("a", "a");
        putSynced("old/deep/b", "b");

        sync(0, local, drive);
        assertThat(onDrive()).containsExactly("a", "old/", "old/deep/", "old/deep/b");
        assertThat(sync(0, local, drive, "--delete").out()).contains("deleted " + drive + "/old/deep/b\n");
        assertThat(onDrive()).containsExactly("a");

        assertThat(Cli.run("restore", drive + "/old/deep/b", "--server", node.uri("")).code()).isZero();
        assertThat(read("old/deep/b")).isEqualTo("b");
    }

    @Test
    void deletes_local_files_only_on_request_and_follows_no_link() throws Exception {
        put("a", "a");
        writeSynced("old/b", "b");
        Path precious = Files.writeString(outside.resolve("precious"), "p");
        Files.createSymbolicLink(local.resolve("link"), outside);

        sync(0, drive, local);
        assertThat(inLocal()).containsExactly("a", "link", "old");
        sync(0, drive, Files.createSymbolicLink(outside.resolve("target"), local), "--delete");
        assertThat(inLocal()).containsExactly("a", "link");

        put("link/precious", "other");
        sync(3, drive, local);
        assertThat(precious).hasContent("p");
    }

    @Test
    void deletes_nothing_through_a_link_that_appears_meanwhile() throws Exception {
        put("a", "a");
        Path old = writeSynced("old/b", "b").getParent();
        before("GET", "a", () -> Files.createSymbolicLink(old, Files.move(old, outside.resolve("moved"))));

        sync(3, drive, local, "--delete", ANY_NUMBER);

        assertThat(outside.resolve("moved/b")).hasContent("b");
    }

    @Test
    void refuses_a_missing_empty_or_ambiguous_source() throws Exception {
        writeSynced("mine", "m");
        put("theirs", "t");
        markSynced(outside, "theirs", "t");

        sync(1, local.resolve("none"), drive, "--delete");
        sync(1, drive + "/none", local, "--delete");
        assertThat(sync(1, outside, drive, "--delete").err()).contains("the source is empty");
        sync(1, outside, drive, "--delete", ANY_NUMBER);
        assertThat(sync(2, "drive:/" + name, local, "--delete").err()).contains("log in");
        sync(2, drive, "", "--dry-run");
        sync(2, outside, local, "--delete");

        assertThat(inLocal()).containsExactly("mine");
        assertThat(onDrive()).containsExactly("theirs");
    }

    @Test
    void deletes_nothing_after_an_incomplete_local_listing() throws Exception {
        write("a", "a");
        putSynced("b", "b");
        shell("touch \"$(printf 'not UTF-8 \\377')\"");

        sync(3, local, drive, "--delete", ANY_NUMBER);

        assertThat(onDrive()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 404, 500})
    void deletes_nothing_if_a_page_of_the_listing_is_missing(int status) throws Exception {
        writeSynced("b", "b");
        proxy.with((route, exchange) -> {
            if (exchange.getRequestURI().getQuery().contains("after=a")) {
                FakeServer.refuse(exchange, status, "no listing");
            } else {
                FakeServer.answer(exchange, new Document().with("Next", "a/")
                        .with("Entries", List.of(new Document().with("Name", "a").with("Kind", "folder"))));
            }
            return true;
        });

        sync(1, drive, local, "--delete");

        assertThat(inLocal()).containsExactly("b");
    }

    @Test
    void deletes_nothing_after_a_failed_copy() throws Exception {
        putSynced("a", "a");
        writeSynced("refused", "by the web server");
        proxy.with((route, exchange) -> {
            if (!route.endsWith("/refused")) {
                return forward(exchange);
            }
            exchange.sendResponseHeaders(400, -1);
            exchange.close();
            return true;
        });

        sync(1, local, drive, "--delete", ANY_NUMBER);
        before("GET", "a", () -> put("a", "changed"));
        sync(3, drive, local, "--delete", ANY_NUMBER);

        assertThat(onDrive()).containsExactly("a");
        assertThat(inLocal()).contains("refused");
    }

    @Test
    void keeps_files_on_the_drive_that_change_or_appear_meanwhile() throws Exception {
        write("a", "a");
        putSynced("changed", "1");
        putSynced("old/b", "b");
        putSynced("returned", "r");
        before("PUT", "a", () -> {
            put("changed", "2");
            put("old/new", "n");
            write("returned", "r");
        });

        assertThat(sync(3, local, drive, "--delete", ANY_NUMBER).err()).contains("changed was changed meanwhile");

        assertThat(onDrive()).containsExactly("a", "changed", "old/", "old/new", "returned");
    }

    @Test
    void keeps_local_files_that_change_or_appear_meanwhile() throws Exception {
        put("a", "a");
        Files.setLastModifiedTime(writeSynced("changed", "1"), FileTime.fromMillis(0));
        Files.setLastModifiedTime(writeSynced("touched", "t"), FileTime.fromMillis(0));
        writeSynced("old/b", "b");
        before("GET", "a", () -> {
            write("changed", "2");
            write("touched", "t");
            write("old/new", "n");
        });

        assertThat(sync(3, drive, local, "--delete", ANY_NUMBER).err())
                .contains("changed: it is new or changed in the target", "touched was changed meanwhile");

        assertThat(local.resolve("changed")).hasContent("2");
        assertThat(local.resolve("old").toFile().list()).containsExactly("new");
    }

    @Test
    void keeps_a_file_that_the_file_system_spells_differently() throws Exception {
        put("Plan", "p");
        Path plan = writeSynced("plan", "p");
        if (Files.notExists(local.resolve("Plan"))) {
            Files.createLink(local.resolve("Plan"), plan);  // one file with both names, as if case were ignored
        }

        sync(0, drive, local, "--delete", ANY_NUMBER);

        assertThat(plan).hasContent("p");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_conflict_on_the_drive_keeps_both_versions(boolean isListed) throws Exception {
        write("a.txt", "mine");
        putSynced(isListed ? "a.txt" : "other", "old");
        before("PUT", "a.txt", () -> put("a.txt", "theirs"));

        assertThat(sync(3, local, drive).err()).contains("is kept as " + drive + "/a (conflict ");
        sync(0, local, drive, "--delete");

        assertThat(onDrive()).allMatch(file -> file.endsWith(".txt")).map(this::read)
                .containsExactly("theirs", "mine");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_local_conflict_keeps_both_versions(boolean isListed) throws Exception {
        put("a.txt", "theirs");
        writeSynced(isListed ? "a.txt" : "other", "old");
        before("GET", "a.txt", () -> write("a.txt", "mine"));

        assertThat(sync(3, drive, local).err()).contains("is kept as " + local + "/a (conflict ");
        sync(0, drive, local, "--delete");

        assertThat(inLocal()).map(file -> Files.readString(local.resolve(file))).containsExactly("mine", "theirs");
    }

    @Test
    void the_second_of_two_writers_is_told_and_keeps_both_versions() throws Exception {
        write("a.txt", "old");
        sync(0, local, drive);
        put("a.txt", "theirs");
        write("a.txt", "mine");

        assertThat(sync(0, local, drive, "-n").out()).startsWith("would conflict");
        sync(3, local, drive);

        assertThat(onDrive()).map(this::read).containsExactly("theirs", "mine");
    }

    @Test
    void a_first_sync_overwrites_and_deletes_nothing() throws Exception {
        put("a.txt", "theirs");
        write("a.txt", "mine");
        write("b", "b");

        sync(3, drive, local, "--delete");
        sync(3, drive, local, "--delete");

        assertThat(inLocal()).map(file -> Files.readString(local.resolve(file)))
                .containsExactly("mine", "theirs", "b");
    }

    @Test
    void a_change_only_in_the_target_stays_and_syncs_back() throws Exception {
        put("a", "old");
        sync(0, drive, local);
        write("a", "new");

        sync(3, drive, local);
        sync(0, local, drive);

        assertThat(onDrive()).map(this::read).containsExactly("new");
    }

    @Test
    void deletes_only_what_is_unchanged_since_the_last_sync() throws Exception {
        write("a", "a");
        List<Path> deleted = List.of(write("edited", "1"), write("old/b", "b"), local.resolve("old"));
        sync(0, local, drive);
        for (Path path : deleted) {
            Files.delete(path);
        }
        put("edited", "2");
        put("empty/", "");
        put("new", "n");

        sync(3, local, drive, "--delete", ANY_NUMBER);

        assertThat(onDrive()).containsExactly("a", "edited", "empty/", "new");
    }

    @Test
    void a_hostile_listing_writes_nothing_outside_the_target() {
        proxy.with((route, exchange) -> {
            FakeServer.answer(exchange, new Document().with("Entries", Stream.of("../out", outside + "/out")
                    .map(path -> new Document().with("Name", path).with("Kind", "folder")).toList()));
            return true;
        });

        sync(3, drive, local.resolve("target"));

        assertThat(inLocal()).containsExactly("target");
        assertThat(outside).isEmptyDirectory();
    }

    @Test
    void a_resumable_upload_notices_a_conflict_at_its_end() throws Exception {
        write("a.txt", "mine");
        AtomicBoolean isFirst = new AtomicBoolean(true);
        proxy.with((route, exchange) -> {
            String query = exchange.getRequestURI().getQuery();
            if (route.startsWith("PUT") && query == null) {
                FakeServer.refuse(exchange, 503, "busy");
                return true;
            }
            if (route.startsWith("PUT") && query.startsWith("root=") && isFirst.getAndSet(false)) {
                put("a.txt", "theirs");
            }
            return forward(exchange);
        });

        sync(3, local, drive);

        assertThat(onDrive()).map(this::read).containsExactly("theirs", "mine");
        assertThat(proxy.requests).containsOnlyOnce("POST upload");
    }

    @Test
    void equal_bytes_that_arrive_meanwhile_are_no_conflict() throws Exception {
        write("a", "same");
        before("PUT", "a", () -> put("a", "same"));

        sync(0, local, drive);

        assertThat(onDrive()).containsExactly("a");
    }

    @Test
    void copies_by_digest_in_both_directions() throws Exception {
        Path changed = write("deep/größe ☺", "one");
        Path touched = write("deep/touched", "");
        Files.createDirectories(local.resolve("empty/folder"));
        Path back = outside.resolve("back");
        sync(0, local, drive);
        sync(0, drive, back);
        FileTime time = Files.getLastModifiedTime(changed);
        Files.setLastModifiedTime(Files.writeString(changed, "two"), time);
        Files.setLastModifiedTime(touched, FileTime.fromMillis(0));

        assertThat(sync(0, local + "/", drive + "/").err()).startsWith("1 copied").endsWith("1 already there\n");
        assertThat(sync(0, drive, back).err()).startsWith("1 copied").endsWith("1 already there\n");

        assertThat(back.resolve("deep/größe ☺")).hasContent("two");
        assertThat(back.resolve("empty/folder")).isEmptyDirectory();
    }

    @Test
    void a_download_resumes_from_its_partial_file() throws Exception {
        put("a", "12345");
        Files.writeString(Download.partialFile(local.resolve("a"), Digest.ofText("12345").toString()), "123");
        List<String> ranges = new CopyOnWriteArrayList<>();
        proxy.with((route, exchange) -> {
            Optional.ofNullable(exchange.getRequestHeaders().getFirst("Range")).ifPresent(ranges::add);
            return forward(exchange);
        });

        assertThat(sync(0, drive, local, "--delete", "--json").file().get("Copied")).contains(true);

        assertThat(ranges).containsExactly("bytes=3-4");
        assertThat(inLocal()).containsExactly("a");
    }

    @Test
    void a_dry_run_prints_the_changes_and_makes_none() throws Exception {
        write("differs", "1");
        write("here", "h");
        Files.setLastModifiedTime(write("same", "s"), MONDAY);
        put("differs", "2");
        put("same", "s");
        putSynced("there/t", "t");
        markSynced(local, "differs", "2");

        assertThat(sync(0, local, drive, "--delete", "--dry-run").out().replace(drive + "/", "").lines())
                .containsExactly("would replace differs", "would add here", "would touch same",
                        "would delete there/t", "would delete there/");
        markSynced(local, "differs", "1");
        markSynced(local, "here", "h");
        assertThat(sync(0, drive, local, "--delete", "-n", "--json").file().text("Planned")).contains("replace");
        sync(0, drive, local.resolve("new"), "-n");

        assertThat(proxy.requests).allMatch(route -> route.startsWith("GET"));
        assertThat(inLocal()).containsExactly("differs", "here", "same");
        assertThat(local.resolve("differs")).hasContent("1");
    }

    @Test
    void odd_names_go_up_and_come_down_and_are_printed_escaped() throws Exception {
        for (String odd : OddNames.ALL) {
            Files.setLastModifiedTime(write(odd + "/" + odd, odd), MONDAY);
        }
        Files.write(local.resolve("large\r\\"), new byte[9 << 20]);  // a resumable upload

        String printed = sync(0, local, drive).err() + sync(0, drive, outside, "--dry-run").out()
                + sync(0, drive, outside, "--json").out() + onDrive();

        assertThat(printed).contains("two\\nlines").doesNotContainPattern("[\\p{Cc}&&[^\\n]]");
        assertThat(outside.toFile().list()).containsExactlyInAnyOrder(local.toFile().list());
        for (String odd : OddNames.ALL) {
            assertThat(Files.readString(outside.resolve(odd + "/" + odd))).isEqualTo(odd);
            assertThat(Files.getLastModifiedTime(outside.resolve(odd + "/" + odd))).isEqualTo(MONDAY);
        }
    }

    @Test
    void a_file_and_a_folder_of_one_name_both_come_down() throws Exception {
        putSynced("a", "file");
        write("a", "file");
        put("a/b", "in the folder");
        put("a (2)", "taken");
        put("c", "once a folder");
        writeSynced("c/old", "old");

        sync(0, drive, local, "--delete", ANY_NUMBER);
        sync(0, drive, local, "--delete", ANY_NUMBER);

        assertThat(local.resolve("a/b")).hasContent("in the folder");
        assertThat(local.resolve("a (3)")).hasContent("file");
        assertThat(local.resolve("c")).hasContent("once a folder");
        assertThat(inLocal()).filteredOn(file -> !file.contains("conflict"))
                .containsExactly("a", "a (2)", "a (3)", "c");
    }

    @Test
    void copies_names_that_windows_cannot_store_with_a_warning() throws Exception {
        for (String file : List.of("a:b/fine", "aux.txt", "auxiliary", "dot.", "Twin", "twin")) {
            write(file, "");
        }

        assertThat(sync(0, local, drive).err().lines().filter(line -> line.startsWith("warning")))
                .map(line -> line.replace("warning: Windows cannot store ", ""))
                .containsExactly("a:b/: the name contains :", "aux.txt: the name is reserved for a device",
                        "dot.: the name ends in a dot or a space", "twin: it counts as the same name as Twin");
        assertThat(onDrive()).hasSize(7);
    }

    @Test
    void copies_names_outside_ascii_without_a_locale() throws Exception {
        write("Ada's $Verträge/café", "c");

        assertThat(startWithoutLocale(local.resolve("Ada's $Verträge"), drive + "/größe").waitFor()).isZero();

        assertThat(onDrive()).containsExactly("größe/", "größe/café");
    }

    @Test
    void skips_links_and_pipes_and_keeps_their_earlier_copies() throws Exception {
        write("a", "a");
        putSynced("a", "a");
        putSynced("gone", "g");
        putSynced("disk/b", "b");
        shell("ln -s unmounted disk && ln -s a link && ln -s . loop && mkdir run && mkfifo run/pipe");

        Cli.Run run = sync(0, Files.createSymbolicLink(outside.resolve("top"), local), drive, "--delete");

        assertThat(run.err().lines().filter(line -> line.startsWith("skipped"))).hasSize(4);
        assertThat(onDrive()).containsExactly("a", "disk/", "disk/b", "run/");
    }

    @Test
    void neither_copies_nor_deletes_excluded_paths() throws Exception {
        write(".apidriveignore", "\uFEFFcache/\r\n# [comment\n\n/build\nd/**/*.pdf\n");
        for (String file : List.of("build/a", "cache", "d/a.pdf", "d/a.tmp", "d/build", "d/cache/a")) {
            writeSynced(file, "");
        }
        putSynced("old.tmp", "o");

        sync(2, local, drive, "--exclude", "[");
        sync(2, local, drive, "--exclude", "!a");
        sync(0, local, drive, "--delete", "--exclude", "*.tmp");
        sync(0, drive, local, "--delete", "--exclude", "*.tmp");

        assertThat(onDrive()).containsExactly(".apidriveignore", "cache", "d/", "d/build", "old.tmp");
        assertThat(inLocal()).containsExactly(".apidriveignore", "build", "cache", "d");
        sync(0, local, drive, "--delete");
        assertThat(onDrive()).contains("d/a.tmp").doesNotContain("old.tmp");
    }

    @Test
    void a_leftover_partial_file_is_not_uploaded_but_deleted() throws Exception {
        put("a", "first");
        before("GET", "a", () -> put("a", "second"));
        sync(3, drive, local);
        write("mine.part-20300131", "m");

        sync(0, local, drive);
        assertThat(onDrive()).containsExactly("a", "mine.part-20300131");
        sync(0, drive, local, "--delete", "--dry-run");
        assertThat(inLocal()).hasSize(2);
        sync(0, drive, local, "--delete");

        assertThat(inLocal()).containsExactly("a", "mine.part-20300131");
    }

    @Test
    void the_wrong_disk_changes_nothing_on_the_drive_unless_allowed() throws Exception {
        putSynced("photo", "p");
        write("stray", "s");

        sync(1, local, drive, "--delete");
        sync(1, local, drive, "--delete");
        assertThat(sync(1, local, drive, "--delete", "-n").out()).contains("would delete");
        assertThat(onDrive()).containsExactly("photo");

        sync(0, local, drive, "--delete", ANY_NUMBER);
        assertThat(onDrive()).containsExactly("stray");
    }

    @Test
    void deletes_half_of_the_local_files_but_not_more() throws Exception {
        for (String file : List.of("a", "b", "c", "d")) {
            writeSynced(file, "");
        }
        put("a", "");
        sync(1, drive, local, "--delete");
        assertThat(inLocal()).hasSize(4);

        put("b", "");
        sync(0, drive, local, "--delete");
        assertThat(inLocal()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_stopped_or_killed_sync_leaves_no_false_conflicts(boolean isKilled) throws Exception {
        for (String file : List.of("a", "b", "unanswered")) {
            write(file, "monday");
        }
        CountDownLatch stored = new CountDownLatch(1);
        proxy.with((route, exchange) -> {
            if (!route.endsWith("/unanswered") || stored.getCount() == 0) {
                return forward(exchange);
            }
            put("unanswered", "monday");
            stored.countDown();
            new CountDownLatch(1).await();  // until the proxy closes
            return true;
        });
        Process first = startWithoutLocale(local, drive);
        first.onExit().thenRun(stored::countDown);
        try {
            stored.await();
            assertThat(sync(3, drive, local).err()).contains("still running");
            first.children().filter(_ -> isKilled).forEach(ProcessHandle::destroyForcibly);
        } finally {
            first.destroy();
            first.waitFor();
        }
        write("a", "tuesday");
        write("unanswered", "tuesday");
        Files.delete(local.resolve("b"));

        sync(0, local, drive, "--delete");

        assertThat(onDrive()).map(this::read).containsExactly("tuesday", "tuesday");
    }

    @Test
    void the_state_survives_a_line_that_a_crash_has_cut() throws Exception {
        putSynced("a", "old");
        write("a", "new");
        Files.writeString(stateFile(local), "a=12", StandardOpenOption.APPEND);

        sync(0, local, drive);

        assertThat(onDrive()).map(this::read).containsExactly("new");
    }

    @Test
    void dates_and_bits_travel_with_the_bytes_and_without_them() throws Exception {
        Path file = Files.setLastModifiedTime(write("a", "a"), MONDAY);
        Path copy = outside.resolve("a");
        shell("chmod +x a");
        sync(0, local, drive);
        sync(0, drive, outside);
        assertThat(Files.getLastModifiedTime(copy)).isEqualTo(MONDAY);
        assertThat(copy).isExecutable();

        shell("chmod -x a && touch a");
        proxy.requests.clear();
        sync(0, drive, local);  // must not undo the changes in its target
        sync(0, local, drive);
        sync(0, drive, outside);
        sync(0, outside, drive);

        assertThat(Files.getLastModifiedTime(copy)).isEqualTo(Files.getLastModifiedTime(file)).isNotEqualTo(MONDAY);
        assertThat(Files.isExecutable(copy)).isFalse();
        assertThat(proxy.requests).filteredOn(route -> route.endsWith("/a"))
                .containsExactly("POST files/public/" + name + "/a");
    }

    @Test
    void a_source_that_never_had_the_bit_does_not_clear_it() throws Exception {
        put("a", "a");
        write("a", "a");
        shell("chmod +x a");

        sync(0, drive, local);
        put("a", "new");
        sync(0, drive, local);
        sync(0, local, drive);
        sync(0, drive, outside);

        assertThat(outside.resolve("a")).hasContent("new").isExecutable();
    }

    @Test
    void a_date_that_the_file_system_cannot_store_never_travels_back() throws Exception {
        TestClient.of(node).put(publicFile("a"), new byte[1], "Apidrive-Modified-At", "0001-01-01T00:00:00Z");

        sync(0, drive, local);

        assertThat(sync(0, drive, local, "-n").out() + sync(0, local, drive, "-n").out()).isEmpty();
    }

    private Cli.Run sync(int expectedCode, Object... arguments) {
        Cli.Run run = Cli.run(Stream.concat(Stream.of("sync", "--server", proxy.url()), Stream.of(arguments))
                .toArray());
        assertThat(run.code()).as(run.err()).isEqualTo(expectedCode);
        return run;
    }

    private Process startWithoutLocale(Path source, String target) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1", "-jar", System.getProperty("apidrive-test.war"), "sync", "--connections=1",
                "--server", proxy.url(), source.toString(), target);
        builder.environment().keySet().removeIf(variable -> !variable.startsWith("XDG_"));
        return builder.redirectErrorStream(true).redirectOutput(outside.resolve("log").toFile()).start();
    }

    /** Runs a step before the first such request reaches the node. */
    private void before(String method, String path, Report.Step step) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        proxy.with((route, exchange) -> {
            if (route.equals(method + " files/public/" + name + "/" + path) && isFirst.getAndSet(false)) {
                step.run();
            }
            return forward(exchange);
        });
    }

    private boolean forward(HttpExchange exchange) throws IOException, InterruptedException {
        List<String> headers = new ArrayList<>();
        exchange.getRequestHeaders().forEach((header, values) -> {
            if (!NOT_FORWARDED.matcher(header).matches()) {
                headers.addAll(List.of(header, values.get(0)));
            }
        });
        Reply answer = TestClient.of(node).call(exchange.getRequestMethod(), exchange.getRequestURI().toString(),
                exchange.getRequestBody().readAllBytes(), headers.toArray(String[]::new));
        answer.headers().map().forEach((header, values) -> exchange.getResponseHeaders()
                .set(header, values.get(0).replace(node.uri("").toString(), proxy.url())));
        exchange.getResponseHeaders().remove("Transfer-Encoding");
        exchange.sendResponseHeaders(answer.status(), answer.bytes().length == 0 ? -1 : answer.bytes().length);
        if (answer.bytes().length > 0) {
            exchange.getResponseBody().write(answer.bytes());
        }
        exchange.close();
        return true;
    }

    /** Creates a file on the drive that counts as synced earlier. */
    private void putSynced(String path, String text) throws IOException, InterruptedException {
        put(path, text);
        markSynced(local, path, text);
    }

    /** Creates a local file that counts as synced earlier. */
    private Path writeSynced(String path, String text) throws IOException {
        markSynced(local, path, text);
        return write(path, text);
    }

    /** Adds a file and its parents to the state that a sync of this folder reads. */
    private void markSynced(Path folder, String path, String text) throws IOException {
        Properties state = new Properties();
        state.setProperty(path, Digest.of(text.getBytes(UTF_8)).toString());
        for (Path parent = Path.of(path).getParent(); parent != null; parent = parent.getParent()) {
            state.setProperty(parent + "/", "folder");
        }
        Path file = stateFile(folder);
        Files.createDirectories(file.getParent());
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            state.store(out, null);
        }
    }

    private Path stateFile(Path folder) throws IOException {
        return UserFolders.syncFile(folder.toRealPath().toString(), proxy.url(), "public", name + "/");
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(local.resolve(path).getParent());
        return Files.writeString(local.resolve(path), text);
    }

    private void shell(String command) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", command).directory(local.toFile()).start().waitFor()).isZero();
    }

    private void put(String path, String text) {
        TestClient owner = TestClient.of(node).with("Apidrive-Secret", SecretFile.ofUser().readOrCreate());
        assertThat(owner.write(publicFile(path), text)).isIn(200, 201);
    }

    private String read(String path) {
        return TestClient.of(node).read(publicFile(path));
    }

    private String publicFile(String path) {
        return "/api/drive/files/public/" + name + "/" + path.replace(" ", "%20");
    }

    /** The last column of {@code ls -r}. */
    private List<String> onDrive() {
        return Cli.run("ls", "-r", drive, "--server", node.uri("")).out().lines().map(line -> line.substring(38))
                .toList();
    }

    private List<String> inLocal() {
        return Stream.of(local.toFile().list()).sorted().toList();
    }
}
