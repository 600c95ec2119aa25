package apidrive.api.sync.files;

import static apidrive.http.FileUrl.encoded;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.drive.Pictures;
import org.junit.jupiter.api.Test;

class PreviewsTest extends TwoPeople {
    private static final String BY_ID = "/index.php/core/preview?x=96&y=64&fileId=";
    private static final String IN_TRASH = "/index.php/apps/files_trashbin/preview?x=96&y=96&fileId=";
    private static final byte[] PHOTO = Pictures.of("jpeg", 1_000, 50);

    @Test
    void each_url_gives_a_picture_of_at_least_the_wanted_size() throws IOException {
        String id = write(ada, "a b.jpg", PHOTO, 1);
        String text = write(ada, "notes.txt");

        assertThat(ada.list("", "nc:has-preview"))
                .containsOnly(entry("a b.jpg", "true"), entry("notes.txt", "false"), entry(teamFolder, "false"));
        assertThat(width(ada, BY_ID + id)).isEqualTo(96);
        assertThat(width(ada, "/index.php/core/preview.png?file=/a+b.jpg&x=1&y=97")).isEqualTo(320);
        assertThat(width(ada, "/index.php/apps/files/api/v1/thumbnail/4000/1/a%20b.jpg")).isEqualTo(1_000);
        ada.client().get(BY_ID + id, "If-None-Match", ada.client().get(BY_ID + id).header("ETag")).is(304);
        ada.client().get(BY_ID + text).is(415);
        ada.client().get(BY_ID + "x").is(400);
    }

    @Test
    void a_preview_needs_the_right_to_the_file_or_to_its_trash() throws IOException {
        String own = write(ada, "shared/own.jpg", PHOTO, 1);
        String common = write(ada, teamFolder + "common.jpg", PHOTO, 1);
        write(ada, "other/file");
        ada.client().signedOut().get(BY_ID + own).is(401);
        bob.client().get(BY_ID + own).is(404);
        limitedTo("other/").client().get(BY_ID + own).is(404);
        shareWithBob("shared/");
        bob.client().get(BY_ID + own).is(200);

        Stream.of("shared/own.jpg", teamFolder + "common.jpg").forEach(path -> ada.files().delete(encoded(path)));

        ada.client().get(BY_ID + own).is(404);
        assertThat(List.of(width(ada, IN_TRASH + own), width(bob, IN_TRASH + common))).containsOnly(96);
        bob.client().get(IN_TRASH + own).is(404);
        limitedTo("other/").client().get(IN_TRASH + own).is(403);
        removeBobFromGroup();
        bob.client().get(IN_TRASH + common).is(404);
    }

    private static int width(SyncApp app, String url) throws IOException {
        return Pictures.read(app.client().get(url).is(200).bytes()).getWidth();
    }
}
