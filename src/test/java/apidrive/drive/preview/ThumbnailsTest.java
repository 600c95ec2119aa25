package apidrive.drive.preview;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.directory.features.thumbnail.ThumbnailCleanupJob;
import apidrive.drive.Pictures;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThumbnailsTest {
    private static final String FILES = "/api/drive/files/";
    private static final byte[] PHOTO = Pictures.of("jpeg", 1_000, 500);
    private static final String ROWS = "SELECT count(*) FROM directory.thumbnail";

    private static TestNode node;
    private static TestClient admin;
    private static TestClient ada;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = administrator(node);
        ada = invite(admin, "ada");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void deleteThumbnails() {
        node.directory().execute("DELETE FROM directory.thumbnail");
    }

    @Test
    void a_photo_needs_no_media_type() throws IOException {
        Reply thumbnail = putAndShow("ada/IMG.JPG", PHOTO).is(200);
        putAndShow("ada/empty.jpg", new byte[0]).is(415);

        assertThat(Pictures.read(thumbnail.bytes()).getWidth()).isEqualTo(320);
        assertThat(ada.get(FILES + "ada/IMG.JPG?info").one("HasThumbnail")).isEqualTo("true");
        assertThat(ada.get(FILES + "ada/empty.jpg?info").text()).doesNotContain("HasThumbnail");
    }

    @Test
    void a_private_thumbnail_is_stored_encrypted_and_served_from_its_row() {
        byte[] first = putAndShow("ada/private", PHOTO).is(200).bytes();

        node.directory().execute("UPDATE directory.thumbnail SET picture = picture || 'x'::bytea");

        assertThat(show("ada/private").bytes()).startsWith(first).hasSize(first.length + 1);
        assertThat(node.directory().number(ROWS + " WHERE position('JFIF' IN picture) = 0")).isOne();
    }

    @Test
    void a_thumbnail_is_deleted_with_its_content() {
        putAndShow("ada/deleted", PHOTO).is(200);

        ada.ok("DELETE", FILES + "ada/deleted");

        assertThat(node.directory().number(ROWS)).isZero();
    }

    @Test
    void a_damaged_file_is_not_tried_again_for_a_month() {
        putAndShow("ada/damaged", Arrays.copyOf(PHOTO, 30)).is(415);
        node.directory().execute("UPDATE directory.thumbnail SET failure = 'From the row'");

        cleanUp(Long.MAX_VALUE, Duration.ofDays(29));
        assertThat(ada.get(FILES + "ada/damaged?thumbnail=96").is(415).text()).contains("From the row");
        cleanUp(Long.MAX_VALUE, Duration.ofDays(31));
        assertThat(show("ada/damaged").is(415).text()).contains("damaged");
    }

    @Test
    void answers_even_if_the_thumbnail_cannot_be_stored() {
        ada.put(FILES + "ada/unstored", PHOTO).is(201);
        node.directory().execute("ALTER TABLE directory.thumbnail ADD CHECK (kind <> 'picture 640')");

        ada.get(FILES + "ada/unstored?thumbnail=640").is(200);

        assertThat(node.directory().number(ROWS)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"ada/inline, 2000", "ada/large, 200000", "public/large, 200000"})
    void a_blocked_file_has_no_thumbnail(String path, int size) {
        putAndShow(path, Arrays.copyOf(Pictures.of("png", 2, 2), size)).is(200);

        admin.ok("PUT", "/api/admin/blocks/" + admin.get(FILES + path + "?info").one("Root"));

        assertThat(show(path).problem()).isEqualTo("chunk-blocked");
    }

    @Test
    void the_space_with_the_most_thumbnails_loses_its_oldest() {
        int bytes = putAndShow("public/oldest", PHOTO).is(200).bytes().length;
        Stream.of("a", "b", "c", "d").forEach(name -> putAndShow("ada/" + name, PHOTO).is(200));
        String byAge = "SELECT content FROM directory.thumbnail ORDER BY stored_at";
        List<String> before = node.directory().texts(byAge);

        cleanUp(4 * (bytes + 1_024), Duration.ZERO);

        assertThat(node.directory().texts(byAge)).containsExactly(before.get(0), before.get(3), before.get(4));
    }

    private static void cleanUp(long maxBytes, Duration later) {
        Job job = new ThumbnailCleanupJob(new Database(node.directory().runner()), () -> true, () -> true, maxBytes);
        Duration pause;
        do {
            pause = job.step(node.now().plus(later));
        } while (pause.isZero());
    }

    private static Reply putAndShow(String path, byte[] file) {
        ada.with("Content-Type", "application/octet-stream").put(FILES + path, file).is(201);
        return show(path);
    }

    private static Reply show(String path) {
        return ada.get(FILES + path + "?thumbnail=320");
    }
}
