package apidrive.api.sync.files;

import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.http.FileUrl;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A program without a password uses a file of the group at an address that Bob has asked for. */
class FileAddressTest extends TwoPeople {
    private final TestClient program = TestClient.of(node);
    private final String file = teamFolder + "Büdget 100%;#.xlsx";
    private final String url = FILES + FileUrl.encoded(file);

    @BeforeEach
    void writeFile() {
        write(ada, file);
    }

    @Test
    void reads_and_saves_the_file_as_the_person_for_ten_hours() {
        Document created = bob.browser().documented().post(url + "?address").ok();
        String address = path(created.text("Url").orElseThrow());

        assertThat(Duration.between(Instant.now(), Instant.parse(created.text("Expires").orElseThrow())))
                .isBetween(Duration.ofHours(9), Duration.ofHours(10));
        assertThat(program.read(address)).isEqualTo(file);
        assertThat(List.of(program.write(address, "one"), program.write(address, "two"))).containsOnly(204);
        assertThat(ada.browser().get(url + "?info").ok().members()).containsEntry("ModifiedBy", bob.name());
        assertThat(program.call("PROPFIND", address, null, "Depth", "0").is(207).text()).contains(address);
        expireSessionsOfBob("file");
        assertThat(program.get(address).is(403).headers().firstValue("WWW-Authenticate")).isEmpty();
    }

    @Test
    void gives_nothing_but_the_file() {
        write(ada, teamFolder + "other");
        String address = address(bob.browser());
        String folder = address.substring(0, address.lastIndexOf('/') + 1);
        String secret = folder.split("/")[2];

        assertThat(program.read(folder)).isEmpty();
        program.get(folder + "other").is(404);
        program.put(folder + "copy.xlsx", "x").is(404);
        assertThat(program.call("PROPFIND", folder, null, "Depth", "1").is(207).text()).doesNotContain("other");
        Stream.of("DELETE", "MOVE", "COPY").forEach(method ->
                program.call(method, address, null, "Destination", "/dav/" + teamFolder + "x").is(403));
        program.bearer(secret).get(url).is(401);
        program.with("Cookie", "apidrive_session=" + secret).get(url).is(401);
        program.get(address.replace(secret, secret.substring(0, secret.length() - 8) + "AAAAAAAA")).is(403);
        bob.browser().post(FILES + teamFolder + "?address").is(400);
        write(ada, "limited/file");
        limitedTo("limited/").client().post(FILES + ada.name() + "/limited/file?address").is(403);
    }

    @Test
    void does_not_save_over_a_version_that_it_has_not_read() {
        String address = address(bob.browser());
        program.read(address);
        ada.browser().write(url, "Ada's work");

        program.head(address).is(200);
        program.put(address, "Bob's work").is(412);

        assertThat(program.read(address)).isEqualTo("Ada's work");
        program.put(address, "the work of both").is(204);
    }

    @Test
    void what_it_reads_after_its_lock_was_broken_does_not_count() {
        String address = address(bob.browser());
        unlock(address, lock(address)).is(204);
        ada.browser().write(url, "Ada's work");
        String token = lock(address);
        program.read(address);
        program.put(address, "the work of both", "If", "(" + token + ")").is(204);

        admin.post(url + "?unlock").is(204);
        ada.browser().write(url, "more of Ada's work");
        unlock(address, token).is(409);
        unlock(address, lock(address)).is(204);
        program.read(address);

        program.put(address, "more of Bob's work").is(412);
    }

    @Test
    void follows_its_file_and_never_passes_to_another() {
        String address = address(bob.browser());
        ada.browser().post(url + "?move=renamed.xlsx").ok();
        ada.browser().write(url, "another file");

        program.put(address, "saved").is(204);

        assertThat(ada.files().read(teamFolder + "renamed.xlsx")).isEqualTo("saved");
        ada.files().delete(teamFolder + "renamed.xlsx").is(204);
        program.put(address, "again").is(404);
    }

    @Test
    void stays_in_its_space_when_another_has_the_same_number() {
        write(ada, "plan");
        moveAndRestore(ada, ada.name(), "plan", team);
        TestFiles.share(ada.browser(), ada.name() + "/plan", "With", bob.name(), "Rights", List.of("read", "change"));
        List<String> spaces = List.of(team, ada.name());
        spaces.forEach(space -> ada.browser().write(FILES + space + "/plan", "of " + space));

        for (String space : spaces) {
            String address = bob.browser().post(FILES + space + "/plan?address").ok().text("Url").orElseThrow();
            assertThat(program.read(path(address))).isEqualTo("of " + space);
        }
    }

    @Test
    void the_logs_name_the_sign_in_that_has_asked_for_it() {
        List<TestClient> askers = List.of(bob.client(), bob.browser());
        for (TestClient asker : askers) {
            for (String address : List.of(address(asker), address(asker))) {
                program.read(address);
                program.put(address, address).is(204);
            }
        }

        List<Document> actors = bob.browser().get("/api/drive/actors").ok().documents("Actors");
        assertThat(actors).hasSameSizeAs(askers);
        for (Document actor : actors) {
            String id = actor.text("Id").orElseThrow();
            assertThat(bob.browser().get("/api/drive/reads/credentials/" + id).ok().documents("Entries")).isNotEmpty();
        }
    }

    @Test
    void has_the_rights_that_the_person_has_now() {
        String address = address(bob.browser());

        admin.ok("PUT", "/api/drive/groups/" + team + "/members/" + bob.name(), "Role", "viewer");
        program.put(address, "x").is(403);
        assertThat(bob.browser().post(url + "?address").ok().members()).containsEntry("IsWritable", false);

        removeBobFromGroup();
        program.get(address).is(404);
        program.call("PROPFIND", address, null, "Depth", "0").is(404);
    }

    @Test
    void does_not_tell_where_its_file_went_when_the_person_cannot_follow() {
        String address = address(bob.browser());
        removeBobFromGroup();
        ada.browser().post(url + "?move=secret.xlsx").ok();

        Stream.of("GET", "PROPFIND", "PUT", "LOCK").forEach(method ->
                assertThat(program.call(method, address, new byte[0]).is(404).text()).doesNotContain("secret"));
    }

    @Test
    void many_addresses_end_no_session() {
        String address = address(bob.browser());
        node.directory().execute("""
                INSERT INTO directory.session (id, hash, kind, account, name, client, user_agent, max_idle, ends_at,
                                               file)
                SELECT gen_random_uuid(), hash, kind, account, name, client, user_agent, max_idle, ends_at, file
                  FROM directory.session, generate_series(1, 1000) WHERE name = '%s' AND kind = 'file'"""
                .formatted(bob.name()));

        address(bob.browser());
        TestAccounts.jwt(bob.browser());

        program.get(address).is(200);
        bob.browser().get(url).is(200);
    }

    @Test
    void ends_when_its_sign_in_is_ended_but_not_when_that_expires() {
        String ofBob = address(bob.browser());
        String ofAda = address(ada.browser());

        ada.browser().delete("/api/drive/session").is(204);
        expireSessionsOfBob("browser");
        node.jobs().runNow("sessions");

        program.get(ofAda).is(403);
        await().during(Duration.ofMillis(300)).until(() -> program.get(ofBob).status() == 200);
        TestAccounts.reset(admin, bob.name());
        program.get(ofBob).is(403);
    }

    @Test
    void a_media_player_reads_ranges_until_the_phone_is_disconnected() {
        Document answer = bob.client().post("/ocs/v2.php/apps/dav/api/v1/direct?format=json",
                "fileId=" + bob.property(file, "oc:id"), "Content-Type", "application/x-www-form-urlencoded").ok();
        String address = path(answer.get("ocs", Document.class).flatMap(ocs -> ocs.get("data", Document.class))
                .flatMap(data -> data.text("url")).orElseThrow());

        assertThat(program.get(address, "Range", "bytes=0-3").is(206).text()).isEqualTo("team");
        program.put(address, "x").is(403);
        bob.client().delete("/ocs/v2.php/core/apppassword").is(200);
        program.get(address).is(403);
    }

    private String address(TestClient browser) {
        return path(browser.post(url + "?address").ok().text("Url").orElseThrow());
    }

    private String lock(String address) {
        return program.call("LOCK", address, """
                <lockinfo xmlns="DAV:"><lockscope><exclusive/></lockscope><locktype><write/></locktype></lockinfo>"""
                .getBytes(UTF_8))
                .is(200).header("Lock-Token");
    }

    private Reply unlock(String address, String token) {
        return program.call("UNLOCK", address, null, "Lock-Token", token);
    }

    private void expireSessionsOfBob(String kind) {
        node.directory().execute("UPDATE directory.session SET ends_at = now() - interval '1 minute' "
                + "WHERE name = '%s' AND kind = '%s'".formatted(bob.name(), kind));
    }

    private static String path(String url) {
        return URI.create(url).getRawPath();
    }
}
