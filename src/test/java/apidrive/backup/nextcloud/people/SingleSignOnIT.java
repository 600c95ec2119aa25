package apidrive.backup.nextcloud.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.app.TestNode;
import apidrive.backup.nextcloud.TestNextcloud;
import apidrive.common.config.KeyFile;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.provider.GroupRules;
import apidrive.directory.people.provider.Person;
import apidrive.directory.people.provider.Provider;
import apidrive.directory.people.provider.ProviderAccounts;
import apidrive.directory.people.provider.ProviderKind;
import apidrive.directory.people.provider.Providers;
import apidrive.testing.Slapd;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imported people of LDAP and OpenID Connect land in their accounts at the first sign-in. */
class SingleSignOnIT {
    private static final String ISSUER = "https://id.example.org/realms/company";
    private static final String DISCOVERY = "/.well-known/openid-configuration";
    private static final Provider OIDC = new Provider(ProviderKind.OIDC, "Example", ISSUER, new Document(),
            Optional.empty(), new GroupRules(Optional.empty(), Optional.empty(), true, ""));

    private static TestNode node;
    private static TestClient admin;
    private static Database database;
    private static Accounts accounts;

    private TestNextcloud nextcloud;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = TestAdmin.adminSession(node);
        database = new Database(node.directory().runner());
        accounts = new Accounts(database);
        TestAccounts.appoint(admin, "root");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void install(@TempDir Path folder) {
        database.update("DELETE FROM directory.provider");
        nextcloud = new TestNextcloud(folder);
        nextcloud.sql("INSERT INTO oc_appconfig VALUES ('user_ldap', 'enabled', 'yes')");
        nextcloud.sql("INSERT INTO oc_appconfig VALUES ('user_oidc', 'enabled', 'yes')");
        nextcloud.sql("CREATE TABLE oc_ldap_user_mapping (owncloud_name text, directory_uuid text)");
        nextcloud.sql("CREATE TABLE oc_ldap_group_mapping (owncloud_name text, directory_uuid text)");
        nextcloud.sql("CREATE TABLE oc_ldap_group_membership (groupid text, userid text)");
        nextcloud.sql("CREATE TABLE oc_user_oidc (user_id text, display_name text)");
        nextcloud.sql("CREATE TABLE oc_user_oidc_providers (id int, identifier text, discovery_endpoint text)");
        nextcloud.sql("INSERT INTO oc_user_oidc_providers VALUES (7, 'company', ?)", ISSUER + DISCOVERY);
    }

    @AfterEach
    void remove() throws SQLException {
        nextcloud.close();
    }

    @Test
    void ldap_people_and_groups_follow_the_server_once_it_is_set_up(@TempDir Path folder) throws IOException {
        try (Slapd slapd = new Slapd(folder)) {
            String base = slapd.unit("company");
            String ada = slapd.person(base, "ada");
            String sales = slapd.group(base, "sales", ada);
            String uid = slapd.entryUuid(ada).toUpperCase(Locale.ROOT);
            nextcloud.sql("INSERT INTO oc_ldap_user_mapping VALUES (?, ?), ('odd', 'no-uuid')", uid, uid);
            nextcloud.sql("INSERT INTO oc_ldap_group_mapping VALUES ('Sellers', ?)", slapd.entryUuid(sales));
            nextcloud.sql("INSERT INTO oc_ldap_group_membership VALUES ('Sellers', ?)", uid);
            nextcloud.sql("INSERT INTO oc_preferences VALUES (?, 'user_ldap', 'displayName', 'Ada Byron')", uid);
            assertThat(nextcloud.importInto(node)).contains("is not set up on the drive", "- odd");
            UUID imported = accounts.get("ada-byron").id();

            admin.json("PUT", "ldap", slapd.settings(base)).ok();
            assertThat(nextcloud.importInto(node)).doesNotContain("is not set up on the drive");
            assertThat(accounts.get("sellers").members()).containsExactly("ada-byron");
            slapd.modify(sales, "delete", "member", ada);
            TestClient browser = TestClient.of(node).session(
                    TestClient.of(node).json("POST", "/api/drive/session", "Name", "ada", "Password", Slapd.PASSWORD));

            assertThat(accounts.get(browser.get("/api/drive/account").one("Name")).id()).isEqualTo(imported);
            assertThat(accounts.get("sellers").members()).isEmpty();
        }
    }

    @Test
    void people_of_openid_connect_are_found_by_the_hash_of_their_subject() throws IOException {
        saveProvider();
        String early = signIn("sub-1", "early");
        nextcloud.sql("INSERT INTO oc_user_oidc VALUES (?, 'Early Bird'), (?, 'Bob Late')", Secret.hash("7_0_sub-1"),
                Secret.hash("7_0_sub-2"));
        nextcloud.group("birds", Secret.hash("7_0_sub-1"));
        nextcloud.importInto(node);

        assertThat(accounts.get("birds").members()).containsExactly(early);
        assertThat(signIn("sub-3", "stranger")).isEqualTo("stranger");
        assertThat(signIn("sub-2", "bob")).isEqualTo("bob-late");

        nextcloud.sql("UPDATE oc_user_oidc SET display_name = 'Renamed'");
        assertThat(nextcloud.importInto(node)).doesNotContain("are not linked");
        assertThat(signIn("sub-2", "bob")).isEqualTo("bob-late");
    }

    @Test
    void a_plain_uid_is_linked_only_if_it_is_a_subject_of_the_same_issuer() throws IOException {
        saveProvider();
        nextcloud.sql("INSERT INTO oc_user_oidc VALUES ('cleo', 'Cleo')");
        nextcloud.sql("INSERT INTO oc_appconfig VALUES ('user_oidc', 'provider-7-uniqueUid', '0'), "
                + "('user_oidc', 'provider-7-mappingUid', 'preferred_username')");
        assertThat(nextcloud.importInto(node)).contains("by another id");
        nextcloud.sql("DELETE FROM oc_appconfig WHERE configkey LIKE '%mappingUid'");
        nextcloud.sql("UPDATE oc_user_oidc_providers SET discovery_endpoint = ?", ISSUER + "2" + DISCOVERY);
        assertThat(nextcloud.importInto(node)).contains("is not set up on the drive");
        assertThat(node.directory().number("SELECT count(*) FROM directory.provider_link")).isZero();

        nextcloud.sql("UPDATE oc_user_oidc_providers SET discovery_endpoint = ?", ISSUER + DISCOVERY);
        nextcloud.importInto(node);

        assertThat(signIn("cleo", "cleo")).isEqualTo("cleo");
    }

    private static void saveProvider() throws IOException {
        new Providers(database, new MasterKey(new KeyFile(TestNode.MASTER_KEY_FILE)))
                .save(OIDC, new Audit.Actor("operator", null));
    }

    /** Returns the name of the account. */
    private static String signIn(String subject, String name) {
        return new ProviderAccounts(database).admit(OIDC,
                new Person(ISSUER, subject, name, Optional.empty(), Optional.empty(), Set.of()), null).name();
    }
}
