package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.TokenText;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Mia manages a group, in which Ada and Bob are editors. Ada's laptop has overwritten one file there. */
class UndoRoutesTest {
    private static final String ACTORS = "/api/drive/actors";

    private static TestNode node;
    private static TestClient admin;

    private final String suffix = UUID.randomUUID().toString().substring(0, 8);
    private final String group = "team" + suffix;
    private final String team = FILES + group + "/";
    private final TestClient mia = invite(admin, "mia" + suffix).documented();
    private final TestClient ada = invite(admin, "ada" + suffix).documented();
    private final TestClient bob = invite(admin, "bob" + suffix).documented();
    private final String password = appPassword(ada);
    private final String laptop = TokenText.parse(password).orElseThrow().id().toString();
    private Instant moment;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = administrator(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void infect() {
        createGroup(admin, group, "mia" + suffix + ":manager", "ada" + suffix, "bob" + suffix);
        bob.put(team + "plan", "good").is(201);
        moment = node.now();
        TestClient.of(node).basic(password).put(team + "plan", "encrypted").is(200);
    }

    @Test
    void undoing_a_device_keeps_what_the_same_person_did_elsewhere() {
        ada.put(team + "photo", "from the phone").is(201);

        Reply status = undo(ada, laptop);

        assertThat(status.one("By")).isEqualTo(laptop);
        assertThat(ada.read(team + "plan")).isEqualTo("good");
        assertThat(ada.read(team + "photo")).isEqualTo("from the phone");
    }

    @Test
    void the_owner_a_manager_and_an_administrator_may_undo_a_device() {
        Stream.of(ada, mia, admin).forEach(client -> {
            assertThat(client.get(url(laptop)).one("Counts.revert")).isEqualTo("1");
            assertThat(client.get(ACTORS + "/" + laptop).all("Spaces.Space")).containsExactly(group);
            assertThat(client.get(ACTORS).all("Actors.Id")).contains(laptop);
        });
    }

    @Test
    void colleagues_viewers_and_limited_credentials_may_not() {
        TestClient limited = ada.signedOut().basic(credential(ada, "app-password", "Space", group));
        bob.get(ACTORS + "/" + laptop).is(404);
        assertThat(bob.get(ACTORS).all("Actors.Id")).doesNotContain(laptop);
        assertThat(bob.get(ACTORS + "/ada" + suffix).all("Spaces")).isEmpty();
        admin.ok("PUT", "/api/admin/accounts/" + group + "/members/ada" + suffix + "?role=viewer");

        Stream.of(bob, ada, limited, invite(admin, "eve" + suffix)).forEach(client -> {
            client.get(url(laptop)).is(403);
            client.post(url(laptop)).is(403);
        });
        assertThat(ada.get(ACTORS + "/" + laptop).all("Spaces")).isEmpty();
        assertThat(bob.read(team + "plan")).isEqualTo("encrypted");
    }

    @Test
    void a_disconnected_device_can_still_be_undone() {
        ada.ok("DELETE", "/api/drive/account/credentials/" + laptop);

        Reply actor = ada.get(ACTORS + "/" + laptop);
        undo(ada, laptop);

        assertThat(actor.one("Kind")).isEqualTo("ended");
        assertThat(actor.one("Bars.Changed")).isEqualTo("1");
        assertThat(ada.read(team + "plan")).isEqualTo("good");
    }

    @Test
    void the_maker_of_a_link_undoes_what_came_through_it() {
        ada.put(team + "inbox/wanted", "wanted").is(201);
        Document link = share(ada, group + "/inbox/", "Rights", List.of("add"));
        String id = link.text("Id").orElseThrow();
        TestClient.of(node).put(URI.create(link.text("Url").orElseThrow()).getPath() + "/spam", "spam").is(201);

        assertThat(ada.get(ACTORS).all("Actors.Id")).contains(id);
        assertThat(ada.get(ACTORS + "/" + id).one("Name")).isEqualTo("inbox/");
        undo(ada, id);

        assertThat(ada.get(team + "inbox/").all("Entries.Name")).containsExactly("wanted");
    }

    @Test
    void the_choice_takes_back_a_colleagues_version() {
        bob.put(team + "plan", "based on the encrypted one").is(200);
        Reply preview = mia.get(url(laptop));

        undo(mia, laptop + "&also=" + preview.one("Entries.Id"));

        assertThat(preview.one("Entries.Effect")).isEqualTo("kept");
        assertThat(bob.read(team + "plan")).isEqualTo("good");
    }

    @Test
    void undoing_a_device_includes_the_rewinds_that_it_started() {
        String own = FILES + "ada" + suffix + "/";
        ada.put(own + "work", "of today").is(201);
        Instant before = node.now();
        TestClient.of(node).basic(password).post(own + "?rewind=" + moment).ok();
        await().until(() -> ada.get(own + "work").status() == 404);

        assertThat(ada.get(ACTORS + "/" + laptop).all("Spaces.Space")).contains("ada" + suffix);
        assertThat(ada.get(ACTORS + "/" + laptop).all("Bars")).isNotEmpty();
        ada.post(own + "?rewind=" + before + "&by=" + laptop).ok();

        await().until(() -> ada.get(own + "work").status() == 200);
    }

    @Test
    void damage_that_a_colleague_has_moved_to_another_space_is_found_there() {
        String own = "bob" + suffix;
        bob.post(team + "plan?move=plan&space=" + own).is(200);

        assertThat(admin.get(ACTORS + "/" + laptop).all("Spaces.Space")).containsExactlyInAnyOrder(group, own);
        admin.post(FILES + own + "/?rewind=" + moment + "&by=" + laptop).ok();

        await().until(() -> bob.read(FILES + own + "/plan").equals("good"));
    }

    @Test
    void a_missing_or_unknown_actor_rewinds_nothing() {
        mia.post(url("")).is(400);
        mia.post(team + "?rewind=" + moment + "&also=all").is(400);
        mia.post(url("nobody")).is(404);
        mia.post(url(UUID.randomUUID().toString())).is(404);

        assertThat(bob.read(team + "plan")).isEqualTo("encrypted");
    }

    private Reply undo(TestClient client, String actor) {
        client.post(url(actor)).ok();
        return await().until(() -> client.get(team + "?rewind"), status -> status.one("IsFinished").equals("true"));
    }

    private String url(String actor) {
        return team + "?rewind=" + moment + "&by=" + actor;
    }
}
