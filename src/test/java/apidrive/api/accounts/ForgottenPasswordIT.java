package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.reset;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import apidrive.api.s3.TestS3;
import apidrive.api.sync.SyncedComputer;
import apidrive.app.TestNode;
import apidrive.testing.Slapd;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new password ends sessions, and nothing else. Needs Debian's slapd and nextcloud-desktop-cmd. */
class ForgottenPasswordIT {
    private static final int OFFERS = 5;

    @TempDir
    private Path home;

    @Test
    void stops_no_device_key_link_member_or_provider(@TempDir Path ldap) throws Exception {
        SyncedComputer.assumeInstalled();
        try (Slapd slapd = new Slapd(ldap); TestNode node = TestNode.start(); TestS3 s3 = TestS3.on(node, "maria")) {
            TestClient stranger = TestClient.of(node);
            TestClient founder = appoint(administrator(node), "founder");
            TestClient deputy = appoint(founder, "deputy");
            TestClient script = stranger.bearer(
                    founder.ok("POST", "/api/admin/tokens", "Name", "backup").text("Token").orElseThrow());
            String base = slapd.unit("staff");
            slapd.person(base, "lena");
            founder.json("PUT", "/api/admin/ldap", slapd.settings(base)).ok();
            TestClient lena = signInByLdap(stranger);

            TestClient manager = s3.person();
            TestClient colleague = invite(founder, "colleague");
            createGroup(founder, "sales", "maria:manager");
            manager.ok("PUT", "/api/drive/groups/sales/members/colleague", "Role", "editor");
            IntStream.range(0, OFFERS).forEach(number -> manager.put(FILES + "sales/offer" + number, "text").is(201));
            List<TestClient> people = List.of(founder, manager, colleague);
            List<String> links = people.stream().map(person -> createLink(person, "sales/offer0")).toList();
            List<TestClient> devices = people.stream().map(person -> stranger.basic(appPassword(person))).toList();
            String bucket = s3.newBucket();
            SyncedComputer laptop = new SyncedComputer(node, home, "colleague", appPassword(colleague));
            Path folder = laptop.sync().resolve("sales");
            assertThat(folder.toFile().list()).hasSize(OFFERS);

            reset(founder, "maria").put(FILES + "sales/question", "from the manager").is(201);
            reset(deputy, "founder");

            List.of(founder, manager).forEach(session -> session.get("/api/drive/account").is(401));
            Files.writeString(folder.resolve("answer"), "from the laptop");
            laptop.sync();
            assertThat(folder.toFile().list()).hasSize(OFFERS + 2).contains("question");
            assertThat(colleague.read(FILES + "sales/answer")).isEqualTo("from the laptop");
            assertThat(links).map(stranger::read).containsOnly("text");
            devices.forEach(device -> device.get("/ocs/v2.php/cloud/user").is(200));
            s3.client().headBucket(head -> head.bucket(bucket));
            List.of(deputy, script).forEach(client -> client.get("/api/admin/accounts").is(200));
            List.of(lena, signInByLdap(stranger)).forEach(session -> session.get("/api/drive/account").is(200));
        }
    }

    private static TestClient signInByLdap(TestClient browser) {
        return browser.session(browser.json("POST", "/api/drive/session", "Name", "lena", "Password", Slapd.PASSWORD));
    }
}
