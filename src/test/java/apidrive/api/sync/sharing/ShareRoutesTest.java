package apidrive.api.sync.sharing;

import static apidrive.testing.TestAccounts.removeInReview;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.http.FileUrl;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The requests are those in the sources of the apps: the desktop and iOS apps read JSON, the Android app XML. */
class ShareRoutesTest {
    private static final String API = "/ocs/v2.php/apps/files_sharing/api/v1/";
    private static final String SHARES = API + "shares";
    private static final String CREDENTIALS = "/api/drive/account/credentials";
    private static final String DATA = "/ocs/data/";
    private static final String LIST = DATA + "element/";

    @Shared
    private static TestNode node;
    private static TestClient admin;
    private static SyncApp ada;
    private static SyncApp bob;
    private static SyncApp eve;
    private static String team;

    @BeforeAll
    static void start() {
        admin = TestAccounts.administrator(node);
        ada = SyncApp.invite(admin, "ada");
        bob = SyncApp.invite(admin, "bob");
        eve = SyncApp.invite(admin, "eve");
        team = "team-" + ada.name();
        admin.ok("POST", "/api/admin/accounts", "Name", team, "IsGroup", true);
        Stream.of(ada, bob).forEach(app -> admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + app.name()));
    }

    @Test
    void a_link_keeps_its_url_while_all_else_changes() {
        write(ada.name(), "link/ä +.txt");
        XmlReply created = send(ada, "POST", "", "path=/link", "shareType=3", "name=Context menu share").is(200);
        String id = "/" + Integer.parseInt(created.one(DATA + "*[1][self::id]"));
        String link = URI.create(created.one(DATA + "url")).getPath();
        TestClient visitor = TestClient.of(node);
        assertThat(visitor.write(link + "/new", "text")).isEqualTo(403);

        ada.client().put(SHARES + id, Format.JSON.write(new Document().with("permissions", "31")
                .with("password", "sesame").with("expireDate", "2099-01-31").with("note", "")
                .with("attributes", created.one(DATA + "attributes"))), "Content-Type", Format.JSON_TYPE).is(200);

        assertThat(visitor.status("GET", link + "/%C3%A4%20+.txt")).isEqualTo(401);
        assertThat(visitor.basic("sesame").write(link + "/new", "text")).isEqualTo(201);
        Reply shown = ada.client().get(SHARES + id + "?format=json");
        assertThat(Stream.of("expiration", "uid_owner", "path", "share_with").map("ocs.data."::concat).map(shown::one))
                .containsExactly("2099-01-31 00:00:00", ada.name(), "/link", ShareForm.SAME_PASSWORD);

        XmlReply opened = send(ada, "PUT", id, "password=", "expireDate=", "permissions=4").is(200);
        assertThat(opened.one(DATA + "expiration") + opened.one(DATA + "password")).isEmpty();
        assertThat(visitor.get(link + "?info").text()).contains("\"Rights\":[\"add\"]");

        ada.client().delete(SHARES + id).is(200);
        assertThat(visitor.status("GET", link + "?info")).isEqualTo(404);
    }

    @Test
    void fields_that_are_sent_back_as_shown_change_nothing() {
        write(ada.name(), "echo");
        ada.browser().ok("POST", "/api/drive/shares", "Space", ada.name(), "Path", "echo", "Rights", List.of("see"),
                "Password", "sesame", "EndsAt", "2099-01-31T08:00:00Z", "MaxDownloads", 3);
        String before = ada.browser().read("/api/drive/shares");
        XmlReply shown = get(ada, SHARES + "?path=/echo&reshares=true&subfiles=false");

        send(ada, "PUT", "/" + shown.one(LIST + "id"), "password=" + shown.one(LIST + "password"),
                "expireDate=" + shown.one(LIST + "expiration"), "permissions=" + shown.one(LIST + "permissions"),
                "hideDownload=false", "label=").is(200);

        assertThat(ada.browser().read("/api/drive/shares")).isEqualTo(before);
        assertThat(TestClient.of(node).basic("sesame")
                .status("GET", URI.create(shown.one(LIST + "url")).getPath() + "?info")).isEqualTo(200);
    }

    @Test
    void a_recipient_finds_the_share_but_cannot_pass_it_on() {
        write(ada.name(), "given/plan.txt");
        XmlReply created = share(ada, "/given/plan.txt", eve, 31);
        assertThat(created.one(DATA + "permissions")).isEqualTo("3");
        assertThat(created.all(DATA + "url")).isEmpty();

        String path = "/plan.txt";
        String query = "?path=" + URLEncoder.encode(path, UTF_8);
        assertThat(get(eve, SHARES + "?shared_with_me=true").all(LIST + "file_target")).contains(path);
        assertThat(get(eve, SHARES + query + "&shared_with_me=true").all(LIST + "uid_owner"))
                .containsExactly(ada.name());
        assertThat(get(eve, SHARES + query).all(LIST + "id")).isEmpty();
        send(eve, "POST", "", "path=" + path, "shareType=3").is(403);
        for (String method : List.of("GET", "PUT", "DELETE")) {
            send(eve, method, "/" + created.one(DATA + "id")).is(404);
        }
    }

    @Test
    void a_new_right_does_not_give_the_past() {
        write(ada.name(), "past/draft");
        String id = share(ada, "/past", eve, 4).one(DATA + "id");
        String draft = TestFiles.FILES + ada.name() + "/past/draft";
        ada.browser().write(draft, "final");

        send(ada, "PUT", "/" + id, "permissions=1").is(200);

        assertThat(eve.browser().read(draft)).isEqualTo("final");
        assertThat(eve.browser().status("GET", draft + "?version=1")).isEqualTo(404);
    }

    @Test
    void a_colleague_can_delete_a_link_but_not_read_or_change_it() {
        write(team, "report");
        String folder = "/" + team;
        String id = send(ada, "POST", "", "path=" + folder + "/report", "shareType=3").is(200).one(DATA + "id");

        XmlReply seen = get(bob, SHARES + "?subfiles=true&path=" + URLEncoder.encode(folder + "/", UTF_8));

        assertThat(seen.all(LIST + "path")).containsExactly(folder + "/report");
        assertThat(seen.all(LIST + "url | " + LIST + "token")).isEmpty();
        assertThat(get(bob, SHARES).all(LIST + "id")).contains(id);
        send(bob, "PUT", "/" + id, "permissions=3").is(403);
        send(bob, "DELETE", "/" + id).is(200);
    }

    @Test
    void a_change_with_a_stolen_password_is_in_the_review_of_that_password() {
        SyncApp victim = SyncApp.invite(admin, "victim");
        write(victim.name(), "secret");
        String link = URI.create(victim.browser().ok("POST", "/api/drive/shares", "Space", victim.name(), "Path",
                "secret", "Password", "sesame").text("Url").orElseThrow()).getPath();
        String id = "/" + get(victim, SHARES).one(LIST + "id");
        Reply stolen = victim.browser().json("POST", CREDENTIALS, "Kind", "app-password", "Name", "stolen");
        TestClient thief = victim.client().signedOut().basic(stolen.one("Secret"));
        thief.put(SHARES + id, "password=").is(200);
        send(victim, "PUT", id, "expireDate=2099-01-01").is(200);

        victim.browser().ok("DELETE", CREDENTIALS + "/" + stolen.one("Id"));
        removeInReview(victim.browser(), "kind=share&credential=" + stolen.one("Id"));

        assertThat(TestClient.of(node).status("GET", link)).isEqualTo(404);
        send(victim, "PUT", id, "permissions=1").is(404);
    }

    @Test
    void note_label_and_hidden_download_change_one_by_one() {
        write(ada.name(), "noted");
        XmlReply created = send(ada, "POST", "", "path=/noted", "shareType=3", "note=For <Monday>\r\nat ten",
                "label=Press").is(200);

        XmlReply changed = send(ada, "PUT", "/" + created.one(DATA + "id"), "hideDownload=true").is(200);

        assertThat(Stream.of("note", "label", "hide_download").map(name -> changed.one(DATA + name)))
                .containsExactly("For <Monday>\nat ten", "Press", "1");
        assertThat(TestClient.of(node).read(URI.create(created.one(DATA + "url")).getPath() + "?info"))
                .contains("at ten", "\"HidesDownload\":true").doesNotContain("Press");
        XmlReply cleared = send(ada, "PUT", "/" + created.one(DATA + "id"), "note=", "hideDownload=false").is(200);
        assertThat(Stream.of("note", "label", "hide_download").map(name -> cleared.one(DATA + name)))
                .containsExactly("", "Press", "0");
    }

    @Test
    void a_recipient_reads_the_note_and_has_no_hidden_download() {
        write(ada.name(), "told");
        String id = send(ada, "POST", "", "path=/told", "shareType=0", "shareWith=" + eve.name(), "note=for Monday")
                .is(200).one(DATA + "id");

        assertThat(get(eve, SHARES + "?shared_with_me=true").all(LIST + "note")).contains("for Monday");
        send(ada, "PUT", "/" + id, "hideDownload=true").is(400);
    }

    @Test
    void an_option_that_shares_lack_is_refused() {
        write(ada.name(), "refused");
        for (String option : List.of("note=" + "n".repeat(1_001), "label=\0", "sendPasswordByTalk=true",
                "attributes=[{\"scope\":\"permissions\",\"key\":\"download\",\"value\":false}]",
                "attributes=[{\"scope\":\"permissions\",\"key\":\"download\",\"enabled\":false}]", "attributes={",
                "expireDate=2020-01-01", "expireDate=soon", "permissions=16", "permissions=-1", "shareType=4",
                "shareType=0")) {
            XmlReply reply = send(ada, "POST", "", "path=/refused", "shareType=3", "password=sesame",
                    "shareWith=" + eve.name(), option);

            assertThat(reply.is(400).one("/ocs/meta/message")).as(option).isNotEmpty();
        }
        assertThat(get(ada, SHARES + "?path=/refused").all(LIST + "id")).isEmpty();
    }

    @Test
    void a_listing_marks_shares_only_for_those_who_may_share() {
        Stream.of("marks/link", "marks/none", "marks/several").forEach(path -> write(ada.name(), path));
        share(ada, "/marks", eve, 1);
        share(ada, "/marks/several", bob, 1);
        send(ada, "POST", "", "path=/marks/link", "shareType=3").is(200);
        ada.browser().ok("POST", "/api/drive/shares", "Space", ada.name(), "Path", "marks/several", "Kind",
                "everybody");

        XmlReply own = propfind(ada, "marks");
        XmlReply received = propfind(eve, "marks");

        assertThat(own.all("//*[local-name() = 'share-types']")).containsExactly("0", "3", "", "01");
        assertThat(own.all("//*[local-name() = 'sharee']/*"))
                .containsExactly(eve.name(), eve.name(), "0", bob.name(), bob.name(), "0");
        assertThat(received.all("//*[local-name() = 'sharees']")).containsOnly("");
        assertThat(own.reply().text()).contains("<x1:share-permissions>31<", "<x1:share-permissions>19<");
        assertThat(received.all("//*[local-name() = 'share-types']")).containsOnly("");
        assertThat(received.all("//*[local-name() = 'share-permissions']")).containsOnly("1");
        assertThat(get(ada, SHARES + "?path=/marks/several").all(LIST + "share_with"))
                .containsExactly(bob.name(), "(everybody)");
    }

    @Test
    void the_search_tells_people_from_groups() {
        XmlReply person = get(bob, API + "sharees?itemType=file&page=1&perPage=50&search=" + ada.name());
        XmlReply group = get(bob, API + "sharees?search=" + team.substring(0, team.length() - 1));

        assertThat(person.one(DATA + "exact/users/element/value/shareWith")).isEqualTo(ada.name());
        assertThat(group.one(DATA + "groups/element/value/shareType")).isEqualTo("1");
        assertThat(get(ada, API + "sharees?search=" + ada.name()).all("//users/element")).isEmpty();
        write(eve.name(), "for the team");
        send(eve, "POST", "", "path=/for the team", "shareType=0", "shareWith=" + team).is(404);
        send(eve, "POST", "", "path=/for the team", "shareType=1", "shareWith=" + team).is(200);
    }

    @Test
    void an_internal_link_leads_only_those_with_rights_to_the_file() {
        write(team, "a#b/c d");
        String link = URI.create(propfind(ada, team + "/a%23b/c%20d")
                .one("//*[local-name() = 'privatelink']")).getPath();

        assertThat(bob.browser().get(link).header("Location"))
                .isEqualTo("/drive/#files/" + team + "/a%23b/?show=c%20d");
        assertThat(TestClient.of(node).get(link).header("Location")).isEqualTo("/account/#back" + link);
        assertThat(eve.browser().get(link).is(404).text()).isEqualTo(eve.browser().get("/index.php/f/0").text());
    }

    private static void write(String space, String path) {
        admin.put(TestFiles.FILES + space + "/" + FileUrl.encoded(path), "text").is(201);
    }

    private static XmlReply get(SyncApp app, String path) {
        return new XmlReply(app.client().get(path)).is(200);
    }

    private static XmlReply share(SyncApp owner, String path, SyncApp recipient, int permissions) {
        return send(owner, "POST", "", "path=" + path, "shareType=0", "shareWith=" + recipient.name(),
                "permissions=" + permissions).is(200);
    }

    /** Each field is {@code name=value}, not encoded. */
    private static XmlReply send(SyncApp app, String method, String path, String... fields) {
        String form = Stream.of(fields).map(field -> URLEncoder.encode(field, UTF_8).replaceFirst("%3D", "="))
                .collect(Collectors.joining("&"));
        return new XmlReply(app.client().call(method, SHARES + path, form.getBytes(UTF_8), "Content-Type",
                "application/x-www-form-urlencoded", "OCS-APIRequest", "true"));
    }

    private static XmlReply propfind(SyncApp app, String path) {
        return new XmlReply(app.client().call("PROPFIND", "/remote.php/webdav/" + path, """
                <propfind xmlns="DAV:" xmlns:oc="http://owncloud.org/ns"><prop><oc:share-types/><oc:privatelink/>
                <sharees xmlns="http://nextcloud.org/ns"/>
                <share-permissions xmlns="http://open-collaboration-services.org/ns"/></prop></propfind>"""
                .getBytes(UTF_8))).is(207);
    }
}
