package apidrive.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import apidrive.common.config.KeyFile;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.people.provider.Provider;
import apidrive.directory.people.provider.ProviderKind;
import apidrive.directory.people.provider.Providers;
import apidrive.http.oidc.OidcSettings;
import apidrive.testing.Slapd;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;

/** The settings of LDAP and OpenID Connect, and a linked person. The check runs without these servers. */
final class ProviderSample implements Sample {
    private static final String CLIENT_SECRET = "secret of the client";
    private static final String NO_SERVER = "127.0.0.1:1";

    @Override
    public void store(SampleDrive drive) throws IOException {
        TestAccounts.invite(drive.admin(), "root");
        drive.admin().ok("PUT", "accounts/root", "IsAdministrator", true);
        TestClient root = drive.signIn("root").under("/api/admin/");
        try (Slapd slapd = new Slapd(Files.createTempDirectory(Path.of("target"), "slapd"))) {
            String base = slapd.unit("people");
            slapd.person(base, "lin");
            root.json("PUT", "ldap", slapd.settings(base)).ok();
            root.ok("PUT", "providers/ldap/groups", "Name", "staff", "Group", "team");
            TestAccounts.invite(drive.admin(), "lin");
            root.ok("POST", "ldap/people", "Names", List.of("lin"));
            root.ok("POST", "providers/ldap/link", "Account", "lin",
                    "Subject", drive.node().database().texts("SELECT subject FROM directory.provider_link").get(0));
            drive.stranger().ok("POST", "/api/drive/session", "Name", "lin", "Password", Slapd.PASSWORD);
            drive.runJobsUntil("SELECT FROM directory.ldap_run", "ldap");
            drive.node().database().update(
                    "UPDATE directory.provider SET settings = replace(settings::text, ?, ?)::jsonb", slapd.url(),
                    "ldap://" + NO_SERVER);
        }
        Document settings = new Document().with("Name", "Company").with("Issuer", "http://" + NO_SERVER)
                .with("ClientId", "drive").with("ClientSecret", CLIENT_SECRET)
                .with("RedirectUris", List.of("https://drive.example.org/account/"));
        providers(drive).save(OidcSettings.parse(settings, Optional.empty()), new Audit.Actor("command line", null));
    }

    @Override
    public void check(SampleDrive drive) throws IOException {
        TestClient admin = drive.admin();
        assertThat(admin.read("ldap")).contains(Slapd.READER);
        assertThat(admin.read("oidc")).contains("https://drive.example.org/account/");
        assertThat(admin.read("providers/ldap/people")).contains("\"lin\"");
        assertThat(admin.read("providers/ldap/groups")).contains("staff");
        assertThat(providers(drive).find(ProviderKind.OIDC).flatMap(Provider::secret)).contains(CLIENT_SECRET);
    }

    private static Providers providers(SampleDrive drive) throws IOException {
        return new Providers(new Database(drive.node().database().runner()),
                new MasterKey(new KeyFile(drive.release().masterKey())));
    }
}
