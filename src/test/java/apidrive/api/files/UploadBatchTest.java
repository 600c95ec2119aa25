package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.chunked;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Many files in one request. */
class UploadBatchTest {
    private static final String ADA = FILES + "ada/";
    private static final String[] MULTIPART = {"Content-Type", "multipart/mixed; boundary=next"};
    private static final String END = "--next--\r\n";

    @Shared
    private static TestNode node;
    private static TestClient admin;
    private static TestClient ada;

    @BeforeAll
    static void start() {
        admin = administrator(node);
        ada = invite(admin, "ada");
    }

    @Test
    void each_file_succeeds_or_fails_like_its_own_put() {
        ada.write(ADA + "each/taken.txt", "old");
        String tag = ada.put(ADA + "each/replaced.txt", "old").header("ETag");

        Reply reply = send(ada.documented(), ADA + "each/", part("taken.txt", "new", "If-None-Match: *"),
                part("replaced.txt", "new", "If-Match: " + tag), part("../out.txt", "new"), part("empty", ""),
                part("sub/gr%C3%BC%C3%9Fe%3F.txt", chunked("large"), "Content-Type: text/plain",
                        "Apidrive-Modified-At: 2020-01-02T03:04:05Z"));

        assertThat(reply.all("Results.Status")).containsExactly("412", "200", "400", "201", "201");
        assertThat(ada.read(ADA + "each/taken.txt")).isEqualTo("old");
        assertThat(ada.read(ADA + "each/replaced.txt")).isEqualTo("new");
        assertThat(ada.get(ADA + "each/empty").header("Content-Type")).doesNotContain("multipart");
        Reply stored = ada.get(ADA + "each/sub/gr%C3%BC%C3%9Fe%3F.txt");
        assertThat(stored.text()).isEqualTo(chunked("large"));
        assertThat(stored.header("Content-Type")).startsWith("text/plain");
        assertThat(stored.header("Apidrive-Modified-At")).isEqualTo("2020-01-02T03:04:05Z");
    }

    @Test
    void a_condition_of_the_batch_holds_for_each_file() {
        ada.write(ADA + "all/taken.txt", "old");

        Reply reply = send(ada.with("If-None-Match", "*"), ADA + "all/", part("taken.txt", "new"), part("b", "new"));

        assertThat(reply.all("Results.Status")).containsExactly("412", "201");
    }

    @Test
    void rights_and_the_quota_are_checked_for_each_file() {
        TestClient bob = invite(admin, "bob");
        admin.ok("PUT", "/api/admin/spaces/bob", "Quota", 10);

        assertThat(send(bob, FILES + "bob/", part("a", "123456"), part("b", "123456"), part("c", "1"))
                .all("Results.Status")).containsExactly("201", "507", "201");
        assertThat(send(bob, ADA, part("foreign", "1")).all("Results.Status")).containsExactly("403");
    }

    @Test
    void a_link_takes_a_batch_only_with_its_own_rights() {
        ada.write(ADA + "linked/old.txt", "old");
        String adding = createLink(ada, "ada/linked/", "Rights", List.of("read", "add")) + "/";
        String reading = createLink(ada, "ada/linked/", "Rights", List.of("read")) + "/";
        String locked = createLink(ada, "ada/linked/", "Rights", List.of("add"), "Password", "open sesame") + "/";
        TestClient guest = ada.signedOut();

        assertThat(send(guest.documented(), adding, part("new.txt", "new"), part("old.txt", "new"), part("../x", ""))
                .all("Results.Status")).containsExactly("201", "403", "400");
        assertThat(send(guest, reading, part("other.txt", "new")).all("Results.Status")).containsExactly("403");
        guest.post(locked + "?batch", part("other.txt", "new") + END, MULTIPART).is(401);
        assertThat(ada.get(ADA + "linked/").all("Entries.Name")).containsExactly("new.txt", "old.txt");
    }

    @Test
    void an_invalid_or_too_large_batch_stores_nothing() {
        String url = ADA + "invalid/?batch";
        String first = part("first", "text");

        ada.post(url, first + part("truncated", "text"), MULTIPART).is(400);
        ada.post(url, first + "--next\r\n\r\nno path\r\n" + END, MULTIPART).is(400);
        ada.post(url, first.repeat(101) + END, MULTIPART).is(413);
        ada.post(url, first + part("large", "x".repeat(768 << 10)) + END, MULTIPART).is(413);
        ada.post(url, first + END, "Content-Type", "message/rfc822; boundary=next").is(415);
        ada.post(ADA + "invalid?batch", first + END, MULTIPART).is(400);

        assertThat(ada.get(ADA + "?prefix=invalid").all("Entries.Name")).isEmpty();
    }

    private static Reply send(TestClient client, String folder, String... parts) {
        return client.post(folder + "?batch", String.join("", parts) + END, MULTIPART).is(200);
    }

    private static String part(String path, String text, String... headers) {
        String head = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
        return "--next\r\nContent-Location: " + path + "\r\n" + head + "\r\n" + text + "\r\n";
    }
}
