package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.chunked;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Most uploads of one chunk are checked only after their bytes are stored. That must not harm or reveal others. */
class RefusedSmallUploadsTest {
    private static final String FILES = "/api/drive/files/";
    private static final byte[] ONE_CHUNK = chunked("refused").getBytes(UTF_8);
    private static final String CHUNKS = "SELECT id FROM apidrive.chunk";

    @Shared
    private static TestNode node;
    private static TestClient ada;
    private static TestClient bob;

    private final List<String> earlierChunks = node.database().texts(CHUNKS);

    @BeforeAll
    static void start() {
        TestClient admin = administrator(node);
        ada = invite(admin, "ada");
        bob = invite(admin, "bob");
        ada.call("PUT", FILES + "ada/folder/", null).is(201);
    }

    @AfterEach
    void no_chunk_was_stored() {
        assertThat(node.database().texts(CHUNKS)).isSubsetOf(earlierChunks);
    }

    @ParameterizedTest
    @CsvSource({"read, ada/folder/a", "read, public/a", "add, ada/a", "add, public/a"})
    void a_limited_token_is_refused_before_it_stores_anything_for_its_account(String access, String path) {
        String token = ada.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", access + path,
                "Space", "ada", "Path", "folder/", "Access", access).text("Secret").orElseThrow();

        ada.signedOut().bearer(token).call("PUT", FILES + path, ONE_CHUNK).is(403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada", "unknown"})
    void the_space_of_another_account_answers_like_one_that_does_not_exist(String space) {
        String wrongDigest = "sha-256=:" + "A".repeat(43) + "=:";

        bob.call("PUT", FILES + space + "/a", ONE_CHUNK, "Content-Digest", wrongDigest).is(403);
    }
}
