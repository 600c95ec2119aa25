package apidrive.testing;

import apidrive.api.admin.auth.AdminLink;
import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.http.auth.NodeSessions;

/** Signs in to the admin API. Its clients take paths below {@code /api/admin/}, and accept only documented replies. */
public final class TestAdmin {
    private TestAdmin() {
    }

    /** Returns a client that is not signed in. */
    public static TestClient adminApi(TestNode node) {
        return TestClient.of(node).under("/api/admin/").documented();
    }

    /** Returns a client with the session of a browser that has opened a fresh link. */
    public static TestClient adminSession(TestNode node) {
        return adminApi(node).session(signIn(adminApi(node), linkToken(node)));
    }

    /** Returns the token of a fresh link to the admin page, as {@code admin-link} makes it. */
    public static String linkToken(TestNode node) {
        return new NodeSessions(new Database(node.database().runner())).createLink(AdminLink.LIFETIME).text();
    }

    /** Returns a client for all paths, with the token that {@code admin-link --as-token} prints. */
    public static TestClient commandLine(TestNode node) {
        return TestClient.of(node)
                .bearer(new NodeSessions(new Database(node.database().runner())).open().secret().text());
    }

    public static Reply signIn(TestClient browser, String token) {
        return browser.json("POST", "/api/admin/session", "Token", token);
    }

    /** Creates a token of this kind, and returns its text. */
    public static String createToken(TestClient admin, String kind) {
        return admin.ok("POST", "/api/admin/tokens", "Name", "a " + kind, "Kind", kind).text("Token").orElseThrow();
    }
}
