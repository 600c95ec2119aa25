package apidrive.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;

/** Creates accounts and their credentials. */
public final class TestAccounts {
    public static final String PASSWORD = "correct horse battery";

    private TestAccounts() {
    }

    /** Returns a client with an administrator's token of the node. */
    public static TestClient administrator(TestNode node) {
        return TestClient.of(node).bearer(administratorToken(node));
    }

    /** Creates an administrator's token of the node. */
    public static String administratorToken(TestNode node) {
        return new Database(node.directory().runner()).inTransaction(connection ->
                Credentials.create(connection, Credential.Draft.nodeToken("test", true)).text());
    }

    /** Lets people who are not administrators add stores, or forbids it again. This node applies it at once. */
    public static void allowStores(TestNode node, boolean isAllowed) {
        administrator(node).ok("PUT", "/api/admin/policy", "PeopleAddStores", isAllowed);
    }

    /** Invites a person, who chooses {@link #PASSWORD}; returns a client with the session of the person's browser. */
    public static TestClient invite(TestClient administrator, String name) {
        return follow(administrator.ok("POST", "/api/admin/accounts", "Name", name), administrator);
    }

    /** Like {@link #invite}, for a person who is an administrator from the start. */
    public static TestClient appoint(TestClient administrator, String name) {
        return follow(administrator.ok("POST", "/api/admin/accounts", "Name", name, "IsAdministrator", true),
                administrator);
    }

    /** Resets an account with a password link; returns a client with the new session of its owner. */
    public static TestClient reset(TestClient administrator, String name) {
        return follow(administrator.ok("POST", "/api/admin/accounts/" + name + "/password-link"), administrator);
    }

    /** Locks an account: disables it, and ends its password, sessions and credentials. */
    public static void lock(TestClient administrator, String name) {
        administrator.post("/api/admin/accounts/" + name + "/lock").is(204);
    }

    /** Enables a locked or disabled account. */
    public static void unlock(TestClient administrator, String name) {
        administrator.ok("PUT", "/api/admin/accounts/" + name, "IsDisabled", false);
    }

    /** Removes all that the review lists for {@code query}, such as {@code account=ada&kind=share}. */
    public static void removeInReview(TestClient reviewer, String query) {
        List<String> ids = reviewer.json("GET", "/api/drive/review?" + query).is(200).all("Entries.Id");
        assertThat(ids).as(query).isNotEmpty();
        assertThat(reviewer.ok("POST", "/api/drive/review/remove", "Ids", ids).get("Failed")).contains(List.of());
    }

    private static TestClient follow(Document link, TestClient sender) {
        TestClient person = sender.signedOut();
        return person.session(
                person.json("POST", "/api/drive/password-link", "Token", tokenOf(link), "Password", PASSWORD));
    }

    /** Makes all sessions of an account as if they had signed in this long ago. */
    public static void setSignInAge(TestNode node, String name, Duration age) {
        new Database(node.directory().runner()).update(
                "UPDATE directory.session SET created_at = now() - ?::interval WHERE name = ?", age.toString(), name);
    }

    /** Returns the token in an invitation or reset link. */
    public static String tokenOf(Document link) {
        return link.text("Url").orElseThrow().split("#")[1];
    }

    /** Creates a credential of this kind, and returns its secret. {@code members} may limit or name it. */
    public static String credential(TestClient browser, String kind, Object... members) {
        return browser.ok("POST", "/api/drive/account/credentials",
                Stream.concat(Stream.of("Kind", kind, "Name", "test"), Stream.of(members)).toArray())
                .text("Secret").orElseThrow();
    }

    /** Returns a JWT of a new session of a person whom {@link #invite} created. */
    public static String jwt(TestClient browser) {
        String name = browser.ok("GET", "/api/drive/session").text("Account").orElseThrow();
        return browser.signedOut().ok("POST", "/api/drive/jwt", "Name", name, "Password", PASSWORD)
                .text("AccessToken").orElseThrow();
    }

    /** Creates an app password for the account that is signed in. */
    public static String appPassword(TestClient browser) {
        return browser.ok("POST", "/api/drive/account/credentials", "Kind", "app-password", "Name", "dav")
                .text("Secret").orElseThrow();
    }

    /** Creates a group. Each member is written as {@code name:role}. */
    public static void createGroup(TestClient administrator, String name, String... members) {
        administrator.ok("POST", "/api/admin/accounts", "Name", name, "IsGroup", true);
        for (String member : members) {
            administrator.ok("PUT", "/api/admin/accounts/" + name + "/members/" + member.replace(":", "?role="));
        }
    }
}
