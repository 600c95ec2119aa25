package apidrive.api.accounts;

import static apidrive.api.accounts.GroupsTest.entries;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.api.sync.SyncApp;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.common.wire.EncryptedForm;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;

/** Tom leaves, and Ada stays. */
class DeparturesTest {
    private static final String KEYS = "/api/drive/encryption/";

    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;

    private final SyncApp tom = SyncApp.invite(admin, "tom");
    private final SyncApp ada = SyncApp.invite(admin, "ada");
    private final String files = FILES + tom.name() + "/";
    private final String team = "team-" + UUID.randomUUID();

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of());
        admin = administrator(node);
        stranger = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void the_successor_gets_files_versions_trash_log_and_links() {
        SyncApp colleague = SyncApp.invite(admin, "colleague");
        createGroup(admin, team, tom.name() + ":manager", ada.name() + ":editor");
        admin.ok("PUT", "/api/admin/spaces/" + ada.name(), "Quota", 1);
        List.of("first", "second").forEach(text -> tom.browser().write(files + "work/plan", text));
        tom.browser().write(files + "old", "deleted");
        tom.browser().ok("POST", files + "old?trash");
        tom.browser().write(FILES + team + "/logo", "logo");
        String own = createLink(tom.browser(), tom.name() + "/work/");
        String ofGroup = createLink(tom.browser(), team + "/logo");
        share(tom.browser(), tom.name() + "/work/", "With", colleague.name());
        assertThat(admin.read(departure(tom.name()))).contains("\"Shares\":2",
                "\"Credentials\":1", "\"LastManagerOf\":[\"" + team + "\"]");
        assertThat(tom.list("", "oc:id")).containsKey(team + "/");

        leave("Files", "hand-over", "Successor", ada.name(), "Links", linkIds()).is(200);

        TestClient heir = ada.browser();
        assertThat(ada.list("Files of " + tom.name() + "/", "oc:id")).containsOnlyKeys("work/");
        assertThat(List.of(heir.read(files + "work/plan?version=1"), stranger.read(own + "/plan"),
                stranger.read(ofGroup), colleague.client().read("/dav/" + tom.name() + "/work/plan")))
                .containsExactly("first", "second", "logo", "second");
        heir.ok("POST", files + "?restore="
                + entries(heir.ok("GET", files + "?trash")).get(0).get("Number", Object.class).orElseThrow());
        assertThat(heir.read(files + "old")).isEqualTo("deleted");
        assertThat(heir.read(files + "?activity")).contains("\"write\"");
        assertThat(heir.read("/api/drive/shares")).contains("\"Path\":\"work/\",\"Kind\":\"link\"");
        assertThat(ada.list("", "oc:permissions")).containsEntry("Files of " + tom.name() + "/", "RGDNVCK");
        assertThat(List.of(tom.browser(), tom.client())).allMatch(one -> one.get(files + "old").status() == 401);
        assertThat(listed(tom).get("IsGroup", Boolean.class)).contains(true);
    }

    @Test
    void locked_files_can_be_handed_over_but_not_deleted() {
        try (TestS3 s3 = TestS3.on(node, "archivist")) {
            s3.client().createBucket(create -> create.bucket("vault").objectLockEnabledForBucket(true));
            s3.client().putObject(put -> put.bucket("vault").key("a").objectLockLegalHoldStatus("ON"),
                    RequestBody.fromString("proof"));

            assertThat(admin.json("POST", departure("archivist"), "Files", "delete").problem())
                    .contains("object-locked");
            s3.client().listBuckets();  // the refusal has changed nothing
            admin.ok("POST", departure("archivist"), "Files", "hand-over", "Successor", ada.name());

            assertThat(ada.browser().read(FILES + "archivist/vault/a")).isEqualTo("proof");
            assertThat(ada.browser().delete(FILES + "archivist/vault/a").problem()).contains("object-locked");
            assertThatThrownBy(s3.client()::listBuckets).hasMessageContaining("403");
        }
    }

    @Test
    void a_failure_in_the_last_step_changes_nothing() {
        tom.browser().write(files + "plan", "text");
        node.database().execute("ALTER TABLE directory.audit ADD CONSTRAINT fails CHECK (subject <> '%s %s manager')"
                .formatted(tom.name(), ada.name()));

        admin.postJson(departure(tom.name()), "{\"Files\":\"hand-over\",\"Successor\":\"%s\"}".formatted(ada.name()))
                .is(500);

        assertThat(tom.client().read(files + "plan")).isEqualTo("text");
        ada.browser().get(files + "plan").is(404);
    }

    @Test
    void a_kept_account_has_no_credentials_and_can_be_handed_over_later() {
        tom.browser().write(files + "plan", "text");
        String link = createLink(tom.browser(), tom.name() + "/plan");

        leave("Files", "keep").is(200);

        stranger.get(link).is(404);
        admin.ok("PUT", "/api/admin/accounts/" + tom.name(), "IsDisabled", false);
        tom.client().get(files + "plan").is(401);
        leave("Files", "keep").is(200);
        leave("Files", "hand-over", "Successor", ada.name(), "Links", linkIds()).is(200);
        assertThat(stranger.read(link)).isEqualTo("text");
    }

    @Test
    void links_that_are_not_handed_over_stop_until_a_manager_takes_them() {
        createGroup(admin, team, tom.name() + ":editor", ada.name() + ":manager");
        List<String> links = Stream.of(tom.name(), team).map(space -> {
            tom.browser().write(FILES + space + "/plan", "text");
            return createLink(tom.browser(), space + "/plan");
        }).toList();
        List<String> ids = linkIds();

        leave("Files", "hand-over", "Successor", ada.name()).is(200);

        assertThat(links).allMatch(link -> stranger.get(link).status() == 404);
        ada.browser().ok("POST", "/api/drive/shares/hand-over", "Ids", ids);
        assertThat(links).allMatch(link -> stranger.get(link).status() == 200);
    }

    @Test
    void without_a_successor_the_chosen_links_pass_to_their_group() {
        createGroup(admin, team, tom.name() + ":editor", ada.name() + ":manager");
        String chosen = createLink(tom.browser(), team + "/");
        List<String> ids = linkIds();
        String other = createLink(tom.browser(), team + "/");

        leave("Files", "keep", "Links", ids).is(200);

        stranger.get(chosen).is(200);
        stranger.get(other).is(404);
    }

    @Test
    void an_administrator_whom_the_leaver_has_appointed_stays() {
        admin.ok("PUT", "/api/admin/accounts/" + tom.name(), "IsAdministrator", true);
        tom.browser().ok("PUT", "/api/admin/accounts/" + ada.name(), "IsAdministrator", true);

        leave("Files", "hand-over", "Successor", ada.name()).is(200);

        ada.browser().get("/api/admin/accounts").is(200);
    }

    @Test
    void deleting_the_files_frees_the_name_and_all_contents() {
        admin.ok("PUT", "/api/admin/spaces/" + tom.name(), "Quota", 1_000_000);
        ada.browser().write(FILES + ada.name() + "/notes", "kept");
        List<String> contents = node.database().texts("SELECT content FROM directory.content");
        List.of("a", "b/c", "old").forEach(path -> tom.browser().write(files + path, path));
        tom.browser().ok("POST", files + "old?trash");
        String link = createLink(tom.browser(), tom.name() + "/");

        assertThat(leave("Files", "delete").text()).contains("false");

        stranger.get(link + "/a").is(404);
        await().until(() -> leave("Files", "delete").is(200).text().contains("true"));
        assertThat(node.database().texts("SELECT content FROM directory.content")).isSubsetOf(contents);
        assertThat(ada.browser().read(FILES + ada.name() + "/notes")).isEqualTo("kept");
        admin.ok("POST", "/api/admin/accounts", "Name", tom.name());
    }

    @Test
    void encrypted_files_are_neither_handed_over_nor_left_without_a_key() {
        createGroup(admin, team, tom.name() + ":manager", ada.name() + ":editor");
        byte[] keyId = new byte[EncryptedForm.KEY_ID_BYTES];
        byte[] publicKey = new byte[EncryptedForm.PUBLIC_KEY_BYTES];
        Object[] envelope = {"KeyId", keyId, "PublicKey", publicKey, "Envelope", keyId};
        String folder = "/" + "A".repeat(59) + EncryptedForm.nameSuffix(keyId) + "/";
        tom.browser().ok("POST", KEYS + "key", "PublicKey", publicKey, "ByPassword", keyId, "ByRecoveryKey", keyId);
        ada.browser().json("PUT", KEYS + "spaces/" + team, envelope).is(403);
        for (String space : List.of(tom.name(), team)) {
            tom.browser().ok("PUT", KEYS + "spaces/" + space, envelope);
            tom.browser().ok("PUT", FILES + space + folder);
        }

        assertThat(leave("Files", "hand-over", "Successor", ada.name()).problem()).contains("space-encrypted");
        assertThat(leave("Files", "delete").problem()).contains("key-conflict");
        tom.browser().get(FILES + tom.name() + folder).is(200);
    }

    @Test
    void the_last_administrator_stays_and_the_successor_must_be_another_person() {
        node.database().execute("UPDATE directory.account SET is_administrator = false");  // those of other tests
        tom.browser().write(files + "plan", "text");
        createGroup(admin, team);
        assertThat(List.of(tom.name(), team)).allMatch(name ->
                leave("Files", "hand-over", "Successor", name).status() == 400);

        admin.ok("PUT", "/api/admin/accounts/" + tom.name(), "IsAdministrator", true);

        assertThat(leave("Files", "keep").problem()).contains("would-lock-out");
    }

    @Test
    void people_shows_usage_and_the_last_sign_in() {
        admin.ok("POST", "/api/admin/accounts", "Name", "invited");
        tom.browser().write(files + "plan", "12345");
        tom.browser().delete("/api/drive/session");

        await().until(() -> listed(tom).get("Used", Object.class).orElseThrow().toString().equals("5"));
        assertThat(listed(tom).text("SignedInAt")).isPresent();
        assertThat(listed("invited").text("SignedInAt")).isEmpty();
    }

    private static String departure(String name) {
        return "/api/admin/accounts/" + name + "/departure";
    }

    private Reply leave(Object... members) {
        return admin.json("POST", departure(tom.name()), members);
    }

    private List<String> linkIds() {
        return admin.json("GET", "/api/drive/shares/links?owner=" + tom.name()).is(200).all("Entries.Id");
    }

    private static Document listed(SyncApp person) {
        return listed(person.name());
    }

    private static Document listed(String name) {
        return admin.get("/api/admin/accounts").documents().stream()
                .filter(one -> one.text("Name").equals(Optional.of(name))).findFirst().orElseThrow();
    }
}
