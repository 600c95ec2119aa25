package apidrive.testing;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.account.Credential;
import apidrive.directory.account.Credentials;

/** Creates accounts and their credentials. */
public final class TestAccounts {
    public static final String PASSWORD = "correct horse battery";

    private TestAccounts() {
    }

    /** Returns a client with an administrator's token of the node. */
    public static TestClient administrator(TestNode node) {
        return TestClient.of(node).bearer(new Database(node.directory().runner()).inTransaction(connection ->
                Credentials.create(connection, Credential.Draft.nodeToken("test", true)).text()));
    }

    /** Invites a person, who chooses {@link #PASSWORD}; returns a client with the session of the person's browser. */
    public static TestClient invite(TestClient administrator, String name) {
        String token = tokenOf(administrator.ok("POST", "/api/admin/accounts", "Name", name));
        TestClient person = administrator.signedOut();
        return person.session(person.json("POST", "/api/drive/password-link", "Token", token, "Password", PASSWORD));
    }

    /** Returns the token in an invitation or reset link. */
    public static String tokenOf(Document link) {
        return link.text("Url").orElseThrow().split("#")[1];
    }

    /** Creates an app password for the account that is signed in. */
    public static String appPassword(TestClient browser) {
        return browser.ok("POST", "/api/drive/account/credentials", "Kind", "app-password", "Name", "dav")
                .text("Secret").orElseThrow();
    }
}
