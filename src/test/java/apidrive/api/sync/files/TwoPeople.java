package apidrive.api.sync.files;

import static apidrive.http.FileUrl.encoded;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** Ada and Bob are in one group, and new in each test. */
abstract class TwoPeople {
    static final String NAMESPACES =
            "xmlns:d='DAV:' xmlns:oc='http://owncloud.org/ns' xmlns:nc='http://nextcloud.org/ns'";

    @Shared
    static TestNode node;
    static TestClient admin;

    final SyncApp ada = SyncApp.invite(admin, "ada");
    final SyncApp bob = SyncApp.invite(admin, "bob");
    final String team = "team-" + ada.name();
    final String teamFolder = team + "/";

    @BeforeAll
    static void start() {
        admin = TestAccounts.administrator(node);
    }

    @BeforeEach
    void createGroup() {
        admin.ok("POST", "/api/admin/accounts", "Name", team, "IsGroup", true);
        Stream.of(ada, bob).forEach(one -> admin.ok("PUT", "/api/admin/accounts/" + team + "/members/" + one.name()));
    }

    /** Writes a file and the folders above it, and returns its number. */
    static String write(SyncApp app, String path, byte[] bytes, long modified) {
        String id = app.files().put(encoded(path), bytes, "X-NC-WebDAV-Auto-Mkcol", "1", "X-OC-Mtime", "" + modified)
                .is(201).header("OC-FileId");
        return Long.toString(Long.parseLong(id.split("oc", 2)[0]));
    }

    static String write(SyncApp app, String path) {
        return write(app, path, path.getBytes(UTF_8), 1_000);
    }

    /** Returns the paths of an answer below the top of the person's tree, in their order. */
    static List<String> paths(SyncApp app, Reply multistatus) {
        return SyncApp.properties(multistatus, "d:href").keySet().stream()
                .map(url -> url.substring(app.base().length())).toList();
    }

    /** Moves a file or folder to another space, and restores it from the trash. Both then have the same number. */
    static void moveAndRestore(SyncApp app, String space, String path, String toSpace) {
        app.browser().post(FILES + space + "/" + path + "?move=" + path + "&space=" + toSpace).ok();
        restoreFromTrash(app, space);
    }

    /** Restores the only item in the trash of a space. */
    static void restoreFromTrash(SyncApp app, String space) {
        Document item = app.browser().get(FILES + space + "/?trash").ok().documents("Entries").getLast();
        app.browser().post(FILES + space + "/?restore=" + item.members().get("Number")).ok();
    }

    void shareWithBob(String path) {
        TestFiles.share(ada.browser(), ada.name() + "/" + path, "With", bob.name(), "Rights", List.of("read"));
    }

    void removeBobFromGroup() {
        admin.ok("DELETE", "/api/admin/accounts/" + team + "/members/" + bob.name());
    }

    /** Returns an app of Ada that may only read one of her folders. */
    SyncApp limitedTo(String folder) {
        return new SyncApp(ada.name(), ada.browser(), ada.client().signedOut().basic(TestAccounts.credential(
                ada.browser(), "app-password", "Space", ada.name(), "Path", folder, "Access", "read")));
    }
}
