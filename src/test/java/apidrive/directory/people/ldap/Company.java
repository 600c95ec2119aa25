package apidrive.directory.people.ldap;

import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAdmin.adminSession;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

import apidrive.app.TestNode;
import apidrive.common.config.KeyFile;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.people.account.Accounts;
import apidrive.testing.Reply;
import apidrive.testing.Slapd;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A claimed drive and an LDAP server. Each test begins without a provider, and has its own subtree. */
abstract class Company {
    static MasterKey masterKey;
    static Slapd slapd;
    static TestNode node;
    static TestClient admin;
    static Database database;
    private static int units;

    String base;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        slapd = new Slapd(folder);
        node = TestNode.start();
        masterKey = new MasterKey(new KeyFile(TestNode.MASTER_KEY_FILE));
        admin = adminSession(node);
        database = new Database(node.directory().runner());
        invite(admin, "root");
        admin.ok("PUT", "accounts/root", "IsAdministrator", true);
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(node).ifPresent(TestNode::close);
        Optional.ofNullable(slapd).ifPresent(Slapd::close);
    }

    @BeforeEach
    void reset() {
        database.update("DELETE FROM directory.provider");
        database.update("DELETE FROM directory.sign_in_failure");
        base = slapd.unit("unit" + units++);
    }

    void save(Object... changes) {
        admin.json("PUT", "ldap", slapd.settings(base, changes)).ok();
    }

    static Reply signIn(String name, String password) {
        return TestClient.of(node).json("POST", "/api/drive/session", "Name", name, "Password", password);
    }

    /** Returns a client with the session of a person of the LDAP server. */
    static TestClient browser(String name) {
        return TestClient.of(node).session(signIn(name, Slapd.PASSWORD).is(200));
    }

    static Account account(String name) {
        return new Accounts(database).get(name);
    }

    /** Runs the job to its end, and returns what the admin page shows of that. */
    static Document runJob() {
        LdapJob job = new LdapJob(database, masterKey);
        Duration wait;
        do {
            wait = job.step(node.now());
        } while (wait.isZero());
        return admin.ok("GET", "ldap").get("LastRun", Document.class).orElseThrow();
    }
}
