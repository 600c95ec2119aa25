package apidrive.backup;

import static apidrive.backup.TestBackups.SILENT;
import static apidrive.backup.TestBackups.target;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.DocumentedCommands;
import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.backup.storage.BackupLocation;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.Cli;
import apidrive.common.wire.Document;
import apidrive.common.wire.EncryptedForm;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** Brings files back from restore points that the command has made. Each test has its own person. */
class BringBackTest {
    @TempDir
    private static Path folder;
    private static TestNode node;
    private static TestClient admin;
    private static TestClient root;
    private static int point;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("backup-folders", folder.toString()));
        admin = adminSession(node);
        root = administrator(node);
        admin.ok("PUT", "backup-plan", "Maker", "command", "Target", TestBackups.folder(folder));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void a_deleted_folder_comes_back_with_files_of_every_form_and_their_dates() throws Exception {
        try (TestS3 ada = TestS3.on(node, "ada")) {
            Map<String, byte[]> files = new HashMap<>(Map.of("none", new byte[0], "inline", random(4_096),
                    "sub/segments", random(4_300_000), "%F0%9F%98%80", random(1), "%EF%BC%A1%0A", random(2)));
            files.forEach((name, bytes) -> ada.person().put(FILES + "ada/work/old/" + name, bytes).ok());
            ada.client().putObject(put -> put.bucket("work").key("old/dated").contentType("text/x-plan")
                    .metadata(Map.of("mtime", "1000000000.5", "colour", "red")), RequestBody.fromString("dated"));
            ada.client().putObject(put -> put.bucket("work").key("old/marker/"), RequestBody.empty());
            ada.person().put("/dav/ada/work/old/born", "x", "X-OC-CTime", "1500000000").is(201);
            ada.person().call("MKCOL", "/dav/ada/work/old/empty", null).is(201);
            files.put("parts", putInParts(ada));
            node.directory().execute("UPDATE directory.space SET compresses = true WHERE name = 'ada'");
            files.put("compressed", new byte[200_000]);
            ada.person().put(FILES + "ada/work/old/compressed", files.get("compressed")).ok();
            makePoint();
            admin.delete("files/ada?path=work/").is(204);

            assertThat(bringBack("ada/work/old/", null).members()).containsEntry("Destination", "ada/work/old/")
                    .containsEntry("Failure", null);

            files.forEach((name, bytes) ->
                    assertThat(ada.person().get(FILES + "ada/work/old/" + name).bytes()).as(name).isEqualTo(bytes));
            ada.person().get(FILES + "ada/work/old/empty/").is(200);
            assertThat(ada.person().call("PROPFIND", "/dav/ada/work/old/born", null).text()).contains(">2017-07-14T");
            assertThat(ada.person().read(FILES + "ada/work/old/dated?info"))
                    .contains("2001-09-09T01:46:40.5", "text/x-plan", "red");
            assertThat(admin.read("audit")).contains("bring-back");
        }
    }

    @Test
    void the_documented_commands_put_a_file_beside_the_present_one(@TempDir Path home) throws Exception {
        root.put(FILES + "public/a+b/plan.txt", "old").ok();
        makePoint();
        root.put(FILES + "public/a+b/plan.txt", "new").ok();
        Path token = Files.writeString(home.resolve("token"), TestAccounts.administratorToken(node));
        String commands = DocumentedCommands.blocks("administer/bring-back.md").get(0).replace("apidrive ", "")
                .replace("1 jonas/plans", point + " public/a+b").replace("budget.ods", "plan.txt");

        List<Cli.Run> runs = commands.lines()
                .map(line -> line + " --server " + node.uri("") + " --token-file " + token)
                .map(line -> Cli.run((Object[]) line.split(" "))).toList();

        assertThat(runs).allMatch(run -> run.code() == 0);
        assertThat(runs.get(1).out()).contains("public/a+b/plan.txt");
        String second = bringBack("public/a+b/plan.txt", null).text("Destination").orElseThrow();

        assertThat(second).matches("public/a\\+b/plan \\(from [0-9-]+, 2\\).txt");
        assertThat(root.read(FILES + second.replace(" ", "%20"))).isEqualTo("old");
        assertThat(root.read(FILES + "public/a+b/plan.txt")).isEqualTo("new");
    }

    @Test
    void a_folder_that_spans_blocks_of_the_index_is_listed_in_pages_and_comes_back_whole() throws Exception {
        TestClient bob = TestAccounts.invite(root, "bob");
        List<String> names = IntStream.range(100, 310).mapToObj(Integer::toString).toList();
        names.forEach(name -> bob.put(FILES + "bob/" + name, random(3_000)).ok());
        makePoint();

        List<String> listed = new ArrayList<>();
        for (Optional<String> from = Optional.of(""); from.isPresent();) {
            Document page = admin.ok("GET", "restore-points/" + point + "/files?path=bob/&from=" + from.get());
            page.documents("Entries").forEach(entry -> listed.add(entry.text("Name").orElseThrow()));
            from = page.text("Next");
        }

        assertThat(listed).isEqualTo(names);
        assertThat(bringBack("bob/", null).number("Files")).hasValue(names.size());
    }

    @Test
    void the_files_of_a_deleted_person_need_another_folder_and_must_fit_its_quota() throws Exception {
        TestAccounts.invite(root, "cy").put(FILES + "cy/diary", random(5_000)).ok();
        makePoint();
        admin.delete("files/cy?path=diary").is(204);
        admin.delete("accounts/cy").is(204);
        TestAccounts.invite(root, "cy");

        request("cy/diary", null).is(404);
        assertThat(bringBack("cy/diary", "cy/inherited").text("Destination")).hasValue("cy/inherited/diary");
        admin.ok("PUT", "spaces/cy", "Quota", 6_000);
        request("cy/diary", "cy").is(507);
        assertThat(bringBack("cy/", "cy").text("Failure").orElseThrow()).contains("quota");
    }

    @Test
    void an_encrypted_space_gets_its_missing_files_back_in_place() throws Exception {
        TestClient dee = TestAccounts.invite(root, "dee");
        node.directory().update("UPDATE directory.space SET key_id = ? WHERE name = 'dee'", new byte[16]);
        String end = "x".repeat(59) + EncryptedForm.nameSuffix(new byte[16]);
        Stream.of("dee/a", "dee/b")
                .forEach(name -> dee.put(FILES + name + end, name, "Content-Type", EncryptedForm.MEDIA_TYPE).ok());
        makePoint();
        admin.delete("files/dee?path=a" + end).is(204);

        request("dee/b" + end, null).is(409);
        assertThat(bringBack("dee/", null).number("Files")).hasValue(1);
        assertThat(dee.read(FILES + "dee/a" + end)).isEqualTo("dee/a");
    }

    @Test
    void a_file_that_does_not_match_its_hash_is_named_and_the_others_come_back() throws Exception {
        TestClient eve = TestAccounts.invite(root, "eve");
        IntStream.of(77, 77_777, 9).forEach(size -> eve.put(FILES + "eve/" + size, random(size)).ok());
        node.directory().execute("UPDATE directory.content SET sha256 = sha256('') WHERE size IN (77, 77777)");
        makePoint();

        Document restore = bringBack("eve/", null);

        assertThat(restore.number("Files")).hasValue(1);
        assertThat(restore.text("Failure").orElseThrow()).contains("77777");
        eve.get(FILES + "eve/eve/77777").is(404);
    }

    @Test
    void a_point_without_a_list_of_files_refers_to_export() throws Exception {
        makePoint();
        Files.delete(folder.resolve("points/" + point + "/files.zip"));

        assertThat(request("public/", null).is(422).text()).contains("export");
    }

    private static void makePoint() throws Exception {
        try (BackupTarget target = BackupLocation.of(folder).open()) {
            assertThat(new Backups(target, SILENT).add(TestBackups.server(node), false)).isTrue();
            point++;
        }
    }

    private static Reply request(String path, String into) {
        return admin.json("POST", "restore-points/" + point + "/restores", "Path", path, "Into", into);
    }

    private static Document bringBack(String path, String into) {
        Optional<String> id = request(path, into).ok().text("Id");
        return await().until(() -> admin.ok("GET", "restore-points/restores").documents("Restores").stream()
                .filter(restore -> restore.text("Id").equals(id)).findAny().orElseThrow(),
                restore -> !restore.get("IsRunning", Boolean.class).orElseThrow());
    }

    private static byte[] putInParts(TestS3 s3) {
        byte[] bytes = random((5 << 20) + 10);
        String id = s3.client().createMultipartUpload(start -> start.bucket("work").key("old/parts")).uploadId();
        List<CompletedPart> parts = Stream.of(1, 2).map(number -> CompletedPart.builder().partNumber(number).eTag(
                s3.client().uploadPart(part -> part.bucket("work").key("old/parts").uploadId(id).partNumber(number),
                        RequestBody.fromBytes(number == 1 ? Arrays.copyOf(bytes, 5 << 20)
                                : Arrays.copyOfRange(bytes, 5 << 20, bytes.length))).eTag()).build()).toList();
        s3.client().completeMultipartUpload(end -> end.bucket("work").key("old/parts").uploadId(id)
                .multipartUpload(upload -> upload.parts(parts)));
        return bytes;
    }
}
