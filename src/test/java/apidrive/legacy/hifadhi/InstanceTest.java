package apidrive.legacy.hifadhi;

import static apidrive.legacy.hifadhi.TestInstance.API;
import static apidrive.legacy.hifadhi.TestInstance.KEY;
import static apidrive.legacy.hifadhi.TestInstance.eventually;
import static apidrive.legacy.hifadhi.TestInstance.summary;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

import apidrive.common.config.Setting;
import apidrive.common.config.Settings;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Hifadhi's protocol on a single instance. */
class InstanceTest {
    private static TestInstance instance;

    @BeforeAll
    static void start() {
        instance = TestInstance.start("Kalahari", "PASSWORD", "for-applications");
    }

    @AfterAll
    static void stop() {
        instance.close();
    }

    @Test
    void stores_and_downloads_a_file() {
        assertThat(instance.store("hello", "filename=f.txt", "=")).isEqualTo("200 Kalahari@f.txt");
        assertThat(instance.store("other", "filename=f.txt")).isEqualTo("409 Filename Taken");

        assertThat(instance.get("download/Kalahari@f.txt")).isEqualTo("200 hello");
        assertThat(instance.header("download/Kalahari@f.txt", "Content-Type")).isEqualTo("application/octet-stream");
        assertThat(instance.header("download/Kalahari@f.txt", "Content-Disposition"))
                .isEqualTo("attachment; filename=f.txt");
        assertThat(instance.get("download/Kalahari@nope")).isEqualTo("404 Does not exist nope on instance Kalahari");
        assertThat(instance.get("download/Sahara@f.txt")).isEqualTo("500 Instance Not In Shard");
        assertThat(instance.get("download/f.txt")).startsWith("400 ");
    }

    @Test
    void a_download_is_in_the_log_of_reads() {
        instance.store("secret", "filename=logged", "mode=private");

        assertThat(instance.get("download/" + instance.presign("Kalahari@logged", 60))).isEqualTo("200 secret");

        TestInstance.eventually(() -> assertThat(instance.node().database()
                .texts("SELECT space FROM apidrive_view.reads WHERE path LIKE '%logged'")).containsExactly("hifadhi"));
    }

    @Test
    void keeps_unusual_names_and_refuses_paths() {
        assertThat(instance.store("", "filename=ä 1+1;@%&.txt")).isEqualTo("200 Kalahari@ä 1+1;@%&.txt");
        assertThat(instance.get("stream/Kalahari@%C3%A4%201+1;@%25&.txt")).isEqualTo("200 ");
        assertThat(instance.call("GET", "information")).contains("\\u00e4 1+1");
        assertThat(instance.get("stream/Kalahari@%3Cscript%3E")).startsWith("404 ").doesNotContain("<");
        for (String name : List.of("../../x", "sub/x", "..", "", "a\\b", "a\nb", "x".repeat(256), "x".repeat(4_097))) {
            assertThat(instance.store("x", "filename=" + name)).isEqualTo("400 Invalid filename");
        }
    }

    @Test
    void frees_the_bytes_of_a_refused_store() {
        assertThat(instance.store("x")).isEqualTo("400 Missing Parameters");
        assertThat(instance.post("store", "filename=x")).isEqualTo("400 Missing Parameters");
        assertThat(instance.store("x", "filename=x", "mode=secret"))
                .isEqualTo("400 Invalid Mode (Options) -> private | public ");

        eventually(() -> assertThat(instance.node().database().number("""
                SELECT count(*) FROM apidrive.pin WHERE pin NOT IN (SELECT content FROM directory.content)"""))
                .isZero());
    }

    @Test
    void an_override_ends_signatures_grants_and_the_old_mode() {
        instance.store("old", "filename=o", "mode=PRIVATE");
        String signed = instance.presign("Kalahari@o", 60);
        instance.call("GET", "ipv4access/Kalahari@o?duration=60&ipv4=127.0.0.1");

        assertThat(instance.store("new", "filename=o", "mode=private", "override=True")).isEqualTo("200 Kalahari@o");
        assertThat(instance.get("stream/" + signed)).isEqualTo("401 Access denied for file o from instance Kalahari");
        instance.store("open", "filename=o", "override=true");
        assertThat(TestClient.of(instance.node()).read(FILES + "hifadhi/Kalahari/o?version=1")).isEqualTo("open");
    }

    @Test
    void concurrent_overrides_neither_reveal_nor_hide_a_file() {
        instance.store("public", "filename=race");

        concurrently(6, client -> {
            for (int round = 0; round < (client < 2 ? 15 : 50); round++) {
                if (client < 2) {
                    String mode = client == 0 ? "public" : "private";
                    assertThat(instance.store(mode, "filename=race", "override=true", "mode=" + mode))
                            .startsWith("200");
                } else {
                    assertThat(instance.get("stream/Kalahari@race")).doesNotContain("private", "Does not exist");
                }
            }
            return 0;
        });
    }

    @Test
    void streams_ranges_with_the_type_of_the_name() {
        instance.store("0123456789", "filename=v.mp4");
        instance.store("<script>", "filename=page.html");

        assertThat(instance.get("stream/Kalahari@v.mp4", "Range", "bytes=2-5")).isEqualTo("206 2345");
        assertThat(instance.get("download/Kalahari@v.mp4", "Range", "bytes=8-99")).isEqualTo("206 89");
        assertThat(instance.get("stream/Kalahari@v.mp4", "Range", "bytes=10-")).startsWith("416 ");
        assertThat(instance.call("HEAD", "stream/Kalahari@v.mp4")).isEqualTo("200 ");
        assertThat(instance.header("stream/Kalahari@v.mp4", "Content-Type")).isEqualTo("video/mp4");
        assertThat(instance.header("stream/Kalahari@v.mp4", "Content-Disposition")).isNull();
        assertThat(instance.header("stream/Kalahari@page.html", "Content-Disposition")).startsWith("attachment");
    }

    @Test
    void a_signature_must_meet_the_rules_for_links() {
        instance.store("secret", "filename=ruled", "mode=private");
        try {
            instance.node().directory().execute("UPDATE directory.policy SET max_link_days = 1");
            assertThat(instance.call("GET", "presign/Kalahari@ruled?duration=60")).startsWith("200 ");
            assertThat(instance.call("GET", "presign/Kalahari@ruled?duration=600000")).contains("within 1 day");
            instance.node().directory().execute("UPDATE directory.policy SET links_need_password = true");
            assertThat(instance.call("GET", "presign/Kalahari@ruled?duration=60")).contains("demands a password");
        } finally {
            instance.node().directory()
                    .execute("UPDATE directory.policy SET links_need_password = false, max_link_days = NULL");
        }
    }

    @Test
    void presigns_a_private_file_and_revokes_the_signature() {
        instance.store("secret", "filename=p", "mode=private");
        instance.store("other", "filename=q", "mode=private");
        instance.store("open", "filename=r");
        String signed = instance.presign("Kalahari@p", 60);
        String signature = signed.split("=")[1];

        assertThat(signed).matches("Kalahari@p\\?signature=[0-9a-f-]{144}");
        assertThat(instance.get("stream/" + signed)).isEqualTo("200 secret");
        assertThat(TestClient.of(instance.node()).read("/s/" + signature)).isEqualTo("secret");
        assertThat(instance.get("stream/Kalahari@q?signature=" + signature)).startsWith("401 ");
        assertThat(instance.presign("Kalahari@r", 60)).isEqualTo("Kalahari@r");
        assertThat(instance.call("GET", "presign/Kalahari@p")).isEqualTo("400 Value duration is not defined");
        assertThat(instance.call("DELETE", "presign")).isEqualTo("400 Missing parameter signature");
        assertThat(instance.call("DELETE", "presign?signature=" + signature)).isEqualTo("200 " + signature);
        assertThat(instance.get("stream/" + signed)).startsWith("401 ");
    }

    @Test
    void grants_access_to_an_address_that_clients_cannot_forge() {
        instance.store("secret", "filename=g", "mode=private");

        assertThat(instance.call("GET", "ipv4access/Kalahari@g?duration=60&ipv4=10.0.0.7")).isEqualTo("200 10.0.0.7");
        assertThat(instance.get("stream/Kalahari@g", "X-Forwarded-For", "10.0.0.7", "HTTP-X-FORWARDED-FOR",
                "10.0.0.7"))
                .startsWith("401 ");
        instance.call("GET", "ipv4access/Kalahari@g?duration=60&ipv4=127.0.0.1");
        assertThat(instance.get("stream/Kalahari@g")).isEqualTo("200 secret");
        assertThat(instance.get("stream/Kalahari@g", "Origin", "http://other.example")).startsWith("401 ");
        assertThat(instance.call("DELETE", "ipv4access/Kalahari@g?ipv4=127.0.0.1"))
                .isEqualTo("200 Revoked Access To Kalahari@g from IP Address 127.0.0.1");
        assertThat(instance.get("stream/Kalahari@g")).startsWith("401 ");
        assertThat(instance.call("DELETE", "ipv4access/Kalahari@no?ipv4=127.0.0.1")).startsWith("404 Does not exist");
    }

    @Test
    void checks_the_path_then_the_method_then_the_key() {
        assertThat(instance.get("logs/")).startsWith("404 ");
        assertThat(instance.get("store")).isEqualTo("405 {\"detail\":\"Method \\\"GET\\\" not allowed.\"}");
        assertThat(instance.get("logs")).isEqualTo("400 Missing Header SHARD-KEY ");
        assertThat(instance.get("logs", "SHARD-KEY", "wrong")).isEqualTo("401 Denied");
        assertThat(instance.get("shard_instance", "SHARD-KEY", "x")).isEqualTo("400 Missing instance_name parameter");
    }

    @Test
    void opens_neither_other_spaces_nor_links_with_passwords() {
        TestClient admin = administrator(instance.node());
        admin.ok("POST", "/api/admin/accounts", "Name", "ada");
        admin.write(FILES + "ada/diary", "treasure");
        instance.store("treasure", "filename=locked", "mode=private");
        String secret = createLink(admin, "hifadhi/Kalahari/locked", "Password", "sesame").substring("/s/".length());

        assertThat(TestClient.of(instance.node()).with("SHARD-KEY", KEY).read(FILES + "ada/diary"))
                .doesNotContain("treasure");
        assertThat(instance.call("GET", "shard_download/ada@diary?internal")).startsWith("404 ");
        assertThat(instance.post("delete", "query_string=Kalahari@../../ada/diary")).startsWith("400 ");
        assertThat(instance.get("stream/Kalahari@locked?signature=" + secret)).startsWith("401 ");
    }

    @Test
    void sends_a_private_file_to_an_entitled_instance() {
        instance.store("secret", "filename=s", "mode=private");

        assertThat(instance.call("GET", "shard_download/Kalahari@s?signature=None")).startsWith("401 Access denied");
        assertThat(instance.call("GET", "shard_download/Any@s?check=1"))
                .isEqualTo("200 File s exists on instance Any");
        assertThat(instance.call("GET", "shard_download/Kalahari@s?internal=true")).isEqualTo("200 secret");
        assertThat(instance.get("shard_download/Kalahari@s?signature=x&internal", "SHARD-KEY", KEY,
                "HTTP-X-FORWARDED-FOR", "10.0.0.7")).startsWith("401 ");
        assertThat(instance.call("GET", "shard_download/Kalahari@s%2F..%2F..%2Flogs")).startsWith("40");
        assertThat(instance.header("shard_download/Kalahari@s?internal=true", "Last-Updated")).matches("\\d{14}");
    }

    @Test
    void refuses_a_store_over_the_quota_and_deletes_a_file() {
        instance.store("x", "filename=d");
        instance.node().database().execute("UPDATE directory.space SET quota = 1 WHERE name = 'hifadhi'");
        String refused = instance.store("x", "filename=e");
        instance.node().database().execute("UPDATE directory.space SET quota = NULL");

        assertThat(refused).isEqualTo("409 Insufficent Storage");
        assertThat(instance.post("delete", "query_string=Kalahari@d")).isEqualTo("200 Kalahari@d");
        assertThat(instance.post("delete", "query_string=Kalahari@d")).startsWith("404 Does not exist d");
    }

    @Test
    void lists_the_files_in_pages() {
        Stream.of("z1", "z2", "z3").forEach(name -> instance.store("abc", "filename=" + name));

        assertThat(instance.call("GET", "information?after=z1&count=1").replaceAll("\"\\d{14}\"", "T"))
                .startsWith("200 {\"name\": \"Kalahari\", \"gossip_instance\": null, \"shard_status\": [], ")
                .contains("\"cached_memory\": null").endsWith("""
                        "stored_files": [{"filename": "z2", "stored": T, "public": true, "size": 3, \
                        "queryString": "Kalahari@z2"}]}""");
    }

    @Test
    void logs_requests_without_their_signatures() {
        assertThat(instance.call("DELETE", "logs")).isEqualTo("200 Flushed log file");
        instance.get("stream/Kalahari@no?signature=secret");

        assertThat(instance.call("GET", "logs?count=1"))
                .matches("200 \nGET\t/api/v1/stream/Kalahari@no\t404\tStream\t\\d{14}");
        assertThat(instance.call("GET", "logs")).startsWith("200 \nDELETE\t/api/v1/logs").hasLineCount(4);
    }

    @Test
    void is_healthy_with_the_variables_of_the_original_image() {
        assertThat(instance.get("health", "Apidrive-Instance", "Forged%40x").replaceFirst("\\d+\\.\\d+", "N"))
                .isEqualTo("""
                        200 {"status": "healthy", "uptime": N, "instance": "Kalahari", "known_instances": null}""");
        assertThat(instance.header("health", "Content-Type")).isEqualToIgnoringWhitespace("text/html; charset=utf-8");
    }

    @Test
    void the_landing_page_names_instance_host_and_client() {
        assertThat(Stream.of("/", "/hifadhi/").map(TestClient.of(instance.node())::read)).allSatisfy(page ->
                assertThat(page).contains("<h1>Kalahari", instance.address(), "Your address is 127.0.0.1"));
    }

    @Test
    void administrators_see_files_and_grants_but_not_the_keys() {
        instance.store("x", "filename=managed", "mode=private");
        instance.call("GET", "ipv4access/Kalahari@managed?duration=60&ipv4=192.0.2.7");
        TestClient admin = administrator(instance.node());

        assertThat(admin.read("/api/admin/files/hifadhi?path=Kalahari/")).contains("managed");
        assertThat(admin.read("/api/admin/hifadhi")).contains("Kalahari@managed", "192.0.2.7");
        assertThat(admin.read("/api/admin/settings")).contains("Kalahari").doesNotContain(KEY, "for-applications");
    }

    @Test
    void expired_signatures_and_grants_fail_and_are_deleted() {
        instance.store("x", "filename=late", "mode=private");
        String valid = instance.presign("Kalahari@late", 60);
        String expired = instance.presign("Kalahari@late", 0);
        instance.call("GET", "ipv4access/Kalahari@late?duration=0&ipv4=127.0.0.1");
        eventually(() -> assertThat(instance.get("stream/" + expired)).startsWith("401 "));

        instance.runJob("hifadhi-cleanup");

        eventually(() -> assertThat(instance.node().database()
                .number("SELECT count(*) FROM directory.right WHERE ends_at < now()")).isZero());
        assertThat(instance.get("stream/" + valid)).isEqualTo("200 x");
    }

    @Test
    void browsers_of_any_origin_may_send_the_key() {
        Reply preflight = instance.web().call("OPTIONS", API + "store", null, "Origin", "http://a.test",
                        "Access-Control-Request-Method", "POST", "Access-Control-Request-Headers", "shard-key");

        assertThat(summary(preflight)).isEqualTo("200 ");
        assertThat(preflight.header("Access-Control-Allow-Headers")).contains("shard-key");
        assertThat(preflight.header("Access-Control-Max-Age")).isEqualTo("86400");
        assertThat(instance.web().call("POST", API + "store", null, "Origin", "http://a.test")
                .header("Access-Control-Allow-Origin")).isEqualTo("*");
    }

    @Test
    void streams_from_memory_after_a_request_to_load_the_file() {
        instance.store("x".repeat(200_000), "filename=hot");

        assertThat(instance.post("cache", "priority=1&in_memory=true&query_string=Kalahari@hot"))
                .isEqualTo("200 Owns the file");
        instance.node().database().execute("DELETE FROM apidrive.chunk_data WHERE octet_length(data) > 60000");

        assertThat(instance.get("stream/Kalahari@hot", "Range", "bytes=100000-100002")).isEqualTo("206 xxx");
    }

    @Test
    void sizes_the_cache_like_the_original_image() {
        assertThat(administrator(instance.node()).read("/api/admin/settings"))
                .contains(Long.toString(Runtime.getRuntime().maxMemory() / 100 * 40));
    }

    @Test
    void supports_host_port_and_an_application_only_password() {
        assertThat(instance.get("information", "SHARD-KEY", "for-applications")).startsWith("200 ");
        assertThat(instance.get("shard_download/Kalahari@x", "SHARD-KEY", "for-applications")).isEqualTo("401 Denied");
        assertThat(Stream.of(Map.of("HOST_PORT", "81", "SHARD_KEY", KEY), Map.of("HOST_PORT", "81"))
                .map(environment -> Settings.of(new Properties(), environment).text(Setting.PORT)))
                .containsExactly("81", "8080");
    }
}
