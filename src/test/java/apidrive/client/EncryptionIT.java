package apidrive.client;

import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNetwork;
import apidrive.client.files.copy.Download;
import apidrive.common.wire.Digest;
import apidrive.common.wire.EncryptedForm;
import apidrive.directory.dumps.PlainDump;
import apidrive.testing.LogRecorder;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Encrypted spaces on the command line, in a network of two nodes. */
class EncryptionIT {
    private static final String PASSWORD = "what the server never sees";
    private static final String KEYS = "/api/drive/encryption";
    private static final String SHARED = "drive:@hidden/";  // starting a space is slow: it stretches the password
    private static final String FAKE_PUBLIC_KEY = base64("p".repeat(65));
    private static final int LARGE = (16 << 20) + 1;  // the smallest file that cp uploads resumably

    @TempDir
    private static Path homes;
    private static TestNetwork network;
    private static RecordingProxy proxy;
    private static TestClient administrator;
    private static TestClient adaOnTheWeb;
    private static Computer ada;
    private static String adasSetup;

    @TempDir
    private Path local;

    @BeforeAll
    static void start() throws IOException {
        network = TestNetwork.start(2, TestNetwork.closed(Files.writeString(homes.resolve("key"), "k".repeat(40))));
        proxy = new RecordingProxy(network.node(0));
        administrator = TestAccounts.administrator(network.node(0));
        adaOnTheWeb = invite(administrator, "ada");
        ada = Computer.login(homes, proxy.url(), "ada");
        adasSetup = ada.ok(ada.encryption(PASSWORD, "setup"));
        encryptedGroup("hidden");
    }

    @AfterAll
    static void stop() {
        proxy.close();
        network.close();
    }

    @AfterEach
    void resetProxy() {
        proxy.refused = _ -> false;
        proxy.lie = body -> body;
        proxy.traffic.clear();
    }

    @Test
    void no_database_log_dump_peer_or_request_has_a_plain_name_or_text() throws Exception {
        Logger logger = Logger.getLogger("apidrive");
        logger.setLevel(Level.ALL);
        try (LogRecorder log = new LogRecorder()) {
            use(SHARED, "secret");
            use("drive:/", "ordinary");
            use("drive:@public/", "published");
            String recoveryKey = find("RK-\\S+", adasSetup);
            await().until(() -> has(rows(network.node(1).database()), "published-text"));
            Map<String, String> places = Map.of("directory", rows(network.directory()),
                    "peer", rows(network.node(1).database()), "dump", PlainDump.of(network.directory()),
                    "log", String.join("\n", log.lines()), "traffic", String.join("\n", proxy.traffic),
                    "stored files", storedFiles("hidden") + storedFiles("ada"));

            places.forEach((place, text) -> assertThat(List.of("secret-folder", "secret-name", "secret-renamed",
                    "secret-text", Digest.of(text("secret").getBytes(UTF_8)).toString(), PASSWORD, recoveryKey))
                    .as(place).noneMatch(plain -> has(text, plain)));
            assertThat(List.of("directory", "dump", "traffic")).allMatch(place ->
                    has(places.get(place), "ordinary-renamed"));
            assertThat(List.of("stored files", "traffic")).allMatch(place -> has(places.get(place), "ordinary-text"));
            assertThat(has(places.get("dump"), Digest.of(text("ordinary").getBytes(UTF_8)).toString())).isTrue();
            assertThat(network.directory().texts("""
                    SELECT DISTINCT media_type || headers::text || metadata::text
                      FROM directory.version JOIN directory.space USING (space) WHERE name = 'hidden'"""))
                    .containsExactly("application/vnd.apidrive.encrypted{}{}");
        } finally {
            logger.setLevel(null);
        }
    }

    @Test
    void sync_copies_only_what_differs_and_keeps_both_sides_of_a_conflict() throws IOException {
        String space = newFolder("synced");
        Path one = Files.createDirectories(local.resolve("one/empty")).getParent();
        Path other = local.resolve("other");
        for (String name : List.of("b", "a", "gone")) {
            Files.writeString(one.resolve(name), name);
        }
        Files.write(one.resolve("nothing"), new byte[0]);
        ada.ok("sync", one, space);
        ada.ok("sync", space, other);
        assertThat(ada.ok("sync", "--dry-run", one, space) + ada.ok("sync", "--dry-run", space, other)).isEmpty();

        Files.writeString(one.resolve("a"), "from one");
        Files.delete(one.resolve("gone"));
        assertThat(one.resolve("b").toFile().setExecutable(true)).isTrue();
        ada.ok("sync", "--delete", one, space);
        ada.ok("cp", space + "b", local);
        assertThat(local.resolve("b")).isExecutable();
        Files.writeString(other.resolve("a"), "from other");

        assertThat(ada.fails("sync", other, space)).contains("changed on both sides");
        List<String> names = ada.ok("ls", space).lines().map(line -> line.substring(38)).toList();
        assertThat(names).hasSize(6).containsSubsequence("a", "b", "empty/", "nothing");
        assertThat(cat(space + "a", space + names.get(1))).isEqualTo("from otherfrom one");
        assertThat(other.resolve("nothing")).isEmptyFile();
    }

    @Test
    void a_rewind_prints_plain_names_and_brings_a_file_back() {
        String folder = newFolder("rewound");
        ada.ok("cp", ada.file("text"), folder + "name");
        Instant before = network.node(0).now();
        ada.ok("mv", folder + "name", folder + "locked");

        administrator.ok("PUT", "/api/admin/accounts/ada", "IsAdministrator", true);  // a member cannot rewind
        Cli.Run dry = ada.run("rewind", folder, "--to", before, "--dry-run");
        Cli.Run real = ada.run("rewind", folder, "--to", before);
        administrator.ok("PUT", "/api/admin/accounts/ada", "IsAdministrator", false);

        assertThat(dry.out()).as(dry.err()).contains(folder + "locked -> " + folder + "name");
        assertThat(real.out()).as(real.err()).contains("apidrive rewind " + folder + " --to ");
        assertThat(ada.ok("ls", folder)).contains("name").doesNotContain("locked");
    }

    @Test
    void resumes_a_large_upload_unless_the_file_has_changed() throws IOException {
        String space = newFolder("large");
        byte[] bytes = Cli.bytes(LARGE, 1);
        Path file = Files.write(local.resolve("film"), bytes);
        FileTime time = Files.getLastModifiedTime(file);
        proxy.refused = line -> line.startsWith("PATCH");
        ada.fails("cp", file, space);
        ada.fails("cp", file, space);
        assertThat(startedUploads()).isEqualTo(1);

        bytes[0]++;
        Files.setLastModifiedTime(Files.write(file, bytes), time);
        proxy.refused = _ -> false;
        ada.ok("cp", file, space);
        assertThat(startedUploads()).isEqualTo(2);
        assertThat(String.join("", proxy.traffic).contains("filename " + base64("film"))).isFalse();

        Path part = Download.partialFile(local.resolve("back"), Digest.of(bytes).toString());
        Files.write(part, Arrays.copyOf(bytes, LARGE - 100_000));
        proxy.traffic.clear();
        ada.ok("cp", space + "film", local.resolve("back"));
        assertThat(Files.mismatch(file, local.resolve("back"))).isEqualTo(-1);
        assertThat(Files.getLastModifiedTime(local.resolve("back"))).isEqualTo(time);
        assertThat(proxy.traffic.stream().mapToInt(String::length).sum()).isLessThan(200_000);
    }

    @Test
    void a_member_gets_the_key_only_if_both_fingerprints_are_right() throws IOException {
        String space = encryptedGroup("team");
        ada.ok("cp", ada.file("the plan"), space + "plan");
        invite(administrator, "bob");
        administrator.status("PUT", "/api/admin/accounts/team/members/bob");
        Computer bob = Computer.login(homes, network.node(1).uri(""), "bob");
        String setup = bob.ok(bob.encryption("bob's first password", "setup"));
        assertThat(setup).contains("lost forever");
        assertThat(bob.fails("ls", space)).contains("encrypted and locked");
        assertThat(ada.ok("encryption", "status")).contains("bob needs the key");

        assertThat(ada.fails(ada.encryption(PASSWORD, "give", space, "bob", fingerprint(adasSetup))))
                .contains("another fingerprint");
        ada.ok(ada.encryption(PASSWORD, "give", space, "bob", fingerprint(setup)));
        bob.ok("encryption", "recover", "--recovery-key-file", bob.file(find("RK-\\S+", setup)),
                "--new-password-file", bob.file(PASSWORD), "--login-password-file", bob.file(TestAccounts.PASSWORD));
        assertThat(bob.fails(bob.encryption("bob's first password", "unlock"))).contains("not your encryption");
        assertThat(bob.fails(bob.encryption(PASSWORD, "unlock"))).contains("ask ada for their fingerprint");
        assertThat(bob.fails(bob.encryption(PASSWORD, "accept", space, fingerprint(setup))))
                .contains("another fingerprint");
        bob.ok(bob.encryption(PASSWORD, "accept", space, fingerprint(adasSetup)));

        bob.ok("cp", space + "plan", local);
        assertThat(local.resolve("plan")).hasContent("the plan");
        try (Stream<Path> keys = Files.list(bob.home().resolve("apidrive/encryption"))) {
            assertThat(Files.getPosixFilePermissions(keys.findFirst().orElseThrow()))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
        bob.ok("encryption", "lock");
        assertThat(bob.fails("ls", space)).contains("encrypted and locked");
        assertThat(ada.fails(reset(ada))).contains("only you have the key").doesNotContain("team");
        bob.ok(reset(bob));
        assertThat(ada.fails(reset(ada))).contains("only you have the key", "team");
    }

    @Test
    void the_last_key_stays_until_a_current_member_has_accepted_it() {
        group("pair");
        TestClient kim = memberWithFakeKey("pair", "kim");
        TestClient lou = memberWithFakeKey("pair", "lou");
        String members = KEYS + "/spaces/pair/members";
        kim.ok("PUT", KEYS + "/spaces/pair", fakeEnvelope("k"));
        kim.ok("PUT", FILES + "pair/" + fakeName("pair") + "/");
        Runnable assertKimsKeyStays = () -> assertThat(List.of(kim.json("DELETE", KEYS + "/key"),
                administrator.json("DELETE", "/api/admin/accounts/kim")))
                .allMatch(answer -> answer.status() == 409 && answer.text().contains("pair"));

        kim.ok("PUT", members + "/lou", fakeEnvelope("k"));
        assertThat(kim.ok("GET", members).documents("Entries"))
                .extracting(member -> member.get("HasKey", Boolean.class).orElseThrow())
                .containsExactly(false, true, false);
        assertThat(lou.json("PUT", members + "/ada", fakeEnvelope("k")).text()).contains("you have not accepted");
        assertKimsKeyStays.run();

        lou.ok("PUT", members + "/lou", fakeEnvelope("k"));
        administrator.ok("DELETE", "/api/admin/accounts/pair/members/lou");
        assertKimsKeyStays.run();

        administrator.ok("PUT", "/api/admin/accounts/pair/members/lou");
        administrator.ok("DELETE", "/api/admin/accounts/kim");
        lou.ok("DELETE", FILES + "pair/" + fakeName("pair") + "/");
        administrator.ok("DELETE", "/api/admin/accounts/lou");
    }

    @Test
    void refuses_files_under_a_key_that_the_space_no_longer_has() {
        TestClient writer = adaOnTheWeb.with("Content-Type", EncryptedForm.MEDIA_TYPE);
        group("anew");
        TestClient mara = memberWithFakeKey("anew", "mara");
        mara.ok("PUT", KEYS + "/spaces/anew", fakeEnvelope("1"));
        String underFirstKey = FILES + "anew/" + fakeName("anew");

        mara.ok("DELETE", KEYS + "/spaces/anew");
        assertThat(writer.write(underFirstKey, "late")).isEqualTo(409);
        mara.ok("PUT", KEYS + "/spaces/anew", fakeEnvelope("2"));
        assertThat(writer.write(underFirstKey, "late")).isEqualTo(409);
        assertThat(adaOnTheWeb.status("PUT", underFirstKey + "/")).isEqualTo(409);
        assertThat(writer.write(FILES + "anew/" + fakeName("anew"), "in time")).isEqualTo(201);
    }

    @Test
    void the_server_cannot_choose_the_own_space_by_naming_another_account() {
        Path token = ada.file(adaOnTheWeb.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "a")
                .text("Secret").orElseThrow());
        Path password = ada.file(TestAccounts.PASSWORD);
        ada.ok("ls", "--token-file", token);
        proxy.lie = body -> body.replace("\"ada\"", "\"public\"");

        assertThat(ada.fails("mkdir", "drive:/diverted", "--token-file", token)).contains("name the space");
        ada.ok("ls", "drive:@ada/", "--token-file", token);
        assertThat(ada.fails("login", proxy.url(), "--user", "Ada", "--password-file", password))
                .contains("another account than ada");
        assertThat(ada.fails("login", proxy.url(), "--user", "ada@example.org", "--password-file", password))
                .contains("log in with the name");
    }

    @Test
    void counts_the_names_in_the_trash_that_cannot_be_decrypted() {
        String folder = FILES + "hidden/" + fakeName("hidden") + "/";
        adaOnTheWeb.ok("PUT", folder);
        adaOnTheWeb.ok("POST", folder + "?trash");

        assertThat(ada.warnings("restore", SHARED)).contains("1 of the names in its trash cannot be decrypted");
    }

    @Test
    void sends_nothing_if_the_server_calls_an_encrypted_space_ordinary() {
        String space = encryptedGroup("lied");
        network.directory().execute("UPDATE directory.space SET key_id = NULL WHERE name = 'lied'");
        proxy.traffic.clear();

        assertThat(ada.fails("cp", ada.file("text"), space + "name")).contains("was encrypted");

        assertThat(proxy.traffic).allMatch(request -> request.startsWith("GET " + KEYS + "\n")
                || request.startsWith("GET /api/drive/servers?limit=10000&confirmed=true\n"));
        ada.ok("encryption", "forget", space);
        ada.ok("cp", ada.file("text"), space + "name");
    }

    @Test
    void the_server_refuses_plain_text_from_webdav_and_the_native_api() {
        encryptedGroup("strict");
        ada.ok("cp", ada.file("text"), "drive:@strict/file");
        adaOnTheWeb.write(FILES + "ada/plain", "plain");
        String stored = "strict/" + storedNames("strict").get(0);
        TestClient dav = adaOnTheWeb.signedOut().basic(adaOnTheWeb.ok("POST", "/api/drive/account/credentials",
                "Kind", "app-password", "Name", "dav").text("Secret").orElseThrow());
        byte[] plain = "plain".getBytes(UTF_8);

        assertThat(List.of(adaOnTheWeb.put(FILES + "strict/plain", plain),
                adaOnTheWeb.call("PUT", FILES + "strict/plain/", null), adaOnTheWeb.put(FILES + stored, plain),
                adaOnTheWeb.post(FILES + stored + "?move=plain"), adaOnTheWeb.post(FILES + stored + "?copy=plain"),
                adaOnTheWeb.post(FILES + "ada/plain?move=plain&space=strict"),
                adaOnTheWeb.json("POST", "/api/drive/shares", "Space", "strict", "Path", "", "Kind", "link"),
                dav.put("/dav/strict/plain", plain), dav.put("/dav/" + stored, plain),
                dav.call("MKCOL", "/dav/strict/plain", null),
                dav.call("PROPPATCH", "/dav/" + stored, """
                        <propertyupdate xmlns="DAV:"><set><prop><a xmlns="x">plain</a></prop></set></propertyupdate>"""
                        .getBytes(UTF_8))))
                .allSatisfy(answer -> {
                    assertThat(answer.status()).as("%s", answer).isEqualTo(403);
                    assertThat(answer.text()).contains("encrypted");
                });
        assertThat(ada.fails("share", "drive:@strict/file")).contains("cannot be shared");
        assertThat(ada.fails("mv", "drive:@strict/file", "drive:/")).contains("copy them to this computer first");
        assertThat(storedNames("strict")).hasSize(1);
        assertThat(cat("drive:@strict/file")).isEqualTo("text");
    }

    @Test
    void the_server_refuses_s3_and_never_replaces_the_last_key() {
        try (TestS3 s3 = TestS3.on(network.node(0), "sam")) {
            TestClient sam = s3.person();
            Object[] pair = fakeKeyPair();
            Object[] envelope = fakeEnvelope("k");
            assertThat(List.of(sam.json("POST", KEYS + "/key", pair), sam.json("PUT", KEYS + "/spaces/sam", envelope)))
                    .allMatch(answer -> answer.status() == 204);

            assertThatThrownBy(s3::newBucket).hasMessageContaining("this space is encrypted");
            assertThat(List.of(sam.json("POST", KEYS + "/key", pair), sam.json("PUT", KEYS + "/spaces/sam", envelope),
                    sam.json("PUT", KEYS + "/spaces/sam/members/sam", envelope),
                    sam.delete(KEYS + "/key"))).allMatch(answer -> answer.status() == 409);
        }
    }

    @Test
    void a_limited_login_uses_the_keys_on_its_computer_but_gets_none() throws IOException {
        Computer backup = Computer.login(homes, proxy.url(), "ada");
        backup.run(backup.encryption(PASSWORD, "unlock"));  // may fail for the spaces of other tests
        backup.ok("login", proxy.url(), "--user", "ada", "--password-file", backup.file(TestAccounts.PASSWORD),
                "--folder", SHARED, "--access", "add");

        backup.ok("cp", backup.file("saved"), SHARED + "limited.txt");

        assertThat(ada.ok("ls", SHARED)).contains("limited.txt");
        assertThat(backup.fails(backup.encryption(PASSWORD, "unlock"))).contains("a limited login gets no keys");
    }

    @Test
    void only_members_start_and_stop_encryption_and_only_in_an_empty_space() {
        String space = group("used");
        TestClient stranger = invite(administrator, "eve");
        ada.ok("mkdir", space + "folder");
        assertThat(ada.fails(ada.encryption(PASSWORD, "start", space))).contains("only in an empty space");

        String empty = encryptedGroup("empty");
        assertThat(List.of(stranger.status("DELETE", KEYS + "/spaces/empty"),
                stranger.status("GET", KEYS + "/spaces/empty/members"))).containsOnly(404);
        assertThat(stranger.read(KEYS)).doesNotContain("empty");
        ada.ok(ada.encryption(PASSWORD, "stop", empty));
        ada.ok("mkdir", empty + "folder");
        assertThat(adaOnTheWeb.read(FILES + "empty/")).contains("\"Name\":\"folder\"");
    }

    /** Runs each command for files, with names and a text that begin with the word. */
    private void use(String space, String word) throws IOException {
        Path folder = Files.createDirectories(local.resolve(word + "-folder"));
        Files.writeString(folder.resolve(word + "-name.txt"), text(word));
        String inside = space + word + "-folder/";
        String renamed = inside + "sub/" + word + "-renamed.txt";
        ada.ok("cp", "-r", folder, space);
        ada.ok("mkdir", inside + "sub");
        ada.ok("cp", inside + word + "-name.txt", inside + "copy");
        ada.ok("mv", inside + word + "-name.txt", renamed);
        ada.ok("rm", renamed);
        assertThat(ada.ok("restore", space)).contains(word + "-renamed.txt");
        ada.ok("restore", renamed);
        assertThat(ada.ok("ls", "-r", "--bytes", inside)).contains(text(word).length() + "  ", "sub/" + word);
        assertThat(cat(renamed)).isEqualTo(text(word));
    }

    private static String text(String word) {
        return (word + "-text ").repeat(6_000);
    }

    private static String group(String name) {
        administrator.json("POST", "/api/admin/accounts", "Name", name, "IsGroup", true);
        administrator.status("PUT", "/api/admin/accounts/" + name + "/members/ada?role=manager");
        return "drive:@" + name + "/";
    }

    private static String encryptedGroup(String name) {
        ada.ok(ada.encryption(PASSWORD, "start", group(name)));
        return "drive:@" + name + "/";
    }

    private static String newFolder(String name) {
        ada.ok("mkdir", SHARED + name);
        return SHARED + name + "/";
    }

    private static Object[] reset(Computer computer) {
        return new Object[] {"encryption", "reset", "--login-password-file", computer.file(TestAccounts.PASSWORD)};
    }

    /** The server cannot tell fake keys from real ones, and they need no password. */
    private static TestClient memberWithFakeKey(String group, String name) {
        TestClient person = invite(administrator, name);
        administrator.ok("PUT", "/api/admin/accounts/" + group + "/members/" + name + "?role=manager");
        person.ok("POST", KEYS + "/key", fakeKeyPair());
        return person;
    }

    private static Object[] fakeKeyPair() {
        return new Object[] {"PublicKey", FAKE_PUBLIC_KEY, "ByPassword", base64("one"),
            "ByRecoveryKey", base64("two")};
    }

    private static Object[] fakeEnvelope(String letter) {
        return new Object[] {"KeyId", base64(letter.repeat(16)), "PublicKey", FAKE_PUBLIC_KEY,
            "Envelope", base64("e")};
    }

    /** A name that the server accepts in the space, but that no key decrypts. */
    private static String fakeName(String space) {
        return "A".repeat(59) + EncryptedForm.nameSuffix(HexFormat.of().parseHex(network.directory()
                .texts("SELECT encode(key_id, 'hex') FROM directory.space WHERE name = '" + space + "'").get(0)));
    }

    private static String cat(String... paths) {
        PrintStream original = System.out;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out));
        try {
            ada.ok(Stream.concat(Stream.of("cat"), Stream.of(paths)).toArray());
        } finally {
            System.setOut(original);
        }
        return out.toString(UTF_8);
    }

    /** Returns all rows as text, except the full chunks of large files, which are slow to read. */
    private static String rows(TestDatabase database) {
        return database.texts("SELECT schemaname || '.' || tablename FROM pg_tables "
                + "WHERE schemaname IN ('apidrive', 'directory')").stream()
                .flatMap(table -> database.texts("""
                        SELECT whole::text FROM ONLY %s AS whole %s"""
                        .formatted(table, table.startsWith("chunk_data") ? "WHERE length(data) < 65536" : ""))
                        .stream())
                .collect(Collectors.joining("\n"));
    }

    /** What the server returns for all files of a space, after it has removed its own encryption. */
    private static String storedFiles(String space) {
        return storedNames(space).stream().map(name -> adaOnTheWeb.get(FILES + space + "/" + name))
                .map(Reply::text).collect(Collectors.joining());
    }

    private static List<String> storedNames(String space) {
        return adaOnTheWeb.ok("GET", FILES + space + "/?recursive").documents("Entries")
                .stream().filter(entry -> entry.number("Size").isPresent())
                .map(entry -> entry.text("Name").orElseThrow()).toList();
    }

    private static boolean has(String text, String plain) {
        return text.contains(plain) || text.contains(HexFormat.of().formatHex(plain.getBytes(UTF_8)));
    }

    private static long startedUploads() {
        return proxy.traffic.stream().filter(request -> request.startsWith("POST /api/drive/upload")).count();
    }

    private static String fingerprint(String output) {
        return find("(\\p{XDigit}{4} ){9}\\p{XDigit}{4}", output);
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
