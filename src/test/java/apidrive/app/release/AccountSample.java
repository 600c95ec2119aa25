package apidrive.app.release;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Totp;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFactor;

/** People, a group, and all that proves an identity: hashed passwords and tokens, and a sealed second factor. */
final class AccountSample implements Sample {
    @Override
    public void store(SampleDrive drive) {
        TestClient admin = drive.admin();
        TestClient ada = TestAccounts.invite(admin, "ada");
        TestClient ben = TestAccounts.invite(admin, "ben");
        TestAccounts.createGroup(admin, "team", "ada:manager", "ben:manager");
        admin.ok("PUT", "policy", "OlderProtocols", List.of("sos", "dtfc", "hifadhi", "cloudstrype"),
                "PeopleAddStores", true, "PublicBuckets", true);
        admin.ok("POST", "master-key/saved");
        admin.ok("POST", "mail/test", "To", "ada@example.org");
        ada.ok("PUT", "/api/drive/account/notifications", "MailsShares", false);
        drive.remember("admin-token", admin.ok("POST", "tokens", "Name", "backup").text("Token").orElseThrow());
        drive.remember("invitation", TestAccounts.tokenOf(admin.ok("POST", "accounts", "Name", "eve")));
        drive.remember("app-password", TestAccounts.appPassword(ada));
        drive.remember("read-token", TestAccounts.credential(ben, "token", "Access", "read"));
        String secret = ben.ok("POST", TestFactor.ROUTE, "Password", PASSWORD).text("Secret").orElseThrow();
        Document factor = ben.ok("PUT", TestFactor.ROUTE, "Code", new Totp(secret).code(drive.node().now()));
        drive.remember("factor", secret);
        drive.remember("recovery-code", TestFactor.codesOf(factor).get(0));
    }

    @Override
    public void check(SampleDrive drive) {
        TestClient stranger = drive.stranger();
        assertThat(stranger.bearer(drive.recall("admin-token")).read("/api/admin/accounts")).contains("\"ada\"");
        stranger.ok("POST", "/api/drive/password-link/check", "Token", drive.recall("invitation"));
        stranger.bearer(drive.recall("read-token")).get(FILES + "team/").is(200);
        stranger.bearer(drive.recall("read-token")).put(FILES + "team/new", "text").is(403);
        assertThat(stranger.json("POST", "/api/drive/session", "Name", "ben", "Password", PASSWORD).problem())
                .contains("factor");
        String nextCode = new Totp(drive.recall("factor")).code(drive.node().now().plusSeconds(30));
        for (String code : List.of(nextCode, drive.recall("recovery-code"))) {
            stranger.ok("POST", "/api/drive/session", "Name", "ben", "Password", PASSWORD, "Code", code);
        }
    }
}
