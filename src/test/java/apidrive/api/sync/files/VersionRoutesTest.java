package apidrive.api.sync.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;

import apidrive.api.sync.SyncApp;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;

class VersionRoutesTest extends TwoPeople {
    private static final String DATE = "d:getlastmodified";

    @Test
    void each_version_has_the_name_that_android_derives_from_its_date() {
        String path = teamFolder + "plan.txt";
        String id = write(ada, path, "one".getBytes(UTF_8), 5_000);
        ada.files().put(path, "two", "X-OC-Mtime", "5000").is(204);
        ada.files().put(path, "three", "X-OC-Mtime", "2000").is(204);

        List<String> names = names(bob, id);

        assertThat(names).containsExactly("5001", "5000", "2000");
        assertThat(names.stream().map(name -> bob.client().read(folder(bob, id) + name)))
                .containsExactly("two", "one", "three");
        assertThat(restore(bob, id, "5000")).isEqualTo(204);
        assertThat(ada.files().read(path)).isEqualTo("one");
        assertThat(names(ada, id)).hasSize(4);
        assertThat(ada.client().read(folder(ada, id) + "5001")).isEqualTo("two");
        ada.client().delete(folder(ada, id) + "5001").is(405);
    }

    @Test
    void a_reader_gets_the_versions_since_the_share_and_restores_none() {
        String id = write(ada, "shared/a", "secret".getBytes(UTF_8), 1_000);
        ada.files().put("shared/a", "first", "X-OC-Mtime", "2000").is(204);
        bob.propfind(folder(bob, id), "1", DATE).is(404);
        shareWithBob("shared/");
        ada.files().put("shared/a", "second", "X-OC-Mtime", "3000").is(204);

        assertThat(names(bob, id)).containsExactly("3000", "2000");
        assertThat(bob.client().read(folder(bob, id) + "2000")).isEqualTo("first");
        bob.client().get(folder(bob, id) + "1000").is(404);
        assertThat(restore(bob, id, "2000")).isEqualTo(403);
        assertThat(restore(limitedTo("shared/"), id, "2000")).isEqualTo(403);
        assertThat(ada.files().read("shared/a")).isEqualTo("second");
    }

    @Test
    void the_recipient_of_a_single_file_restores_it_by_either_form_of_id() {
        write(ada, "a", "first".getBytes(UTF_8), 1_000);
        TestFiles.share(ada.browser(), ada.name() + "/a", "With", bob.name(), "Rights", List.of("read", "change"));
        ada.files().put("a", "second", "X-OC-Mtime", "2000").is(204);

        assertThat(restore(bob, "000" + ada.property("a", "oc:fileid") + "ocabc", "1000")).isEqualTo(204);

        assertThat(ada.files().read("a")).isEqualTo("first");
        assertThat(names(ada, ada.property("", "oc:fileid"))).isEmpty();
    }

    private static String folder(SyncApp app, String id) {
        return "/remote.php/dav/versions/" + app.name() + "/versions/" + id + "/";
    }

    private static List<String> names(SyncApp app, String id) {
        return SyncApp.properties(app.propfind(folder(app, id), "1", DATE), DATE).values().stream().skip(1)
                .map(date -> "" + ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME).toEpochSecond())
                .toList();
    }

    private static int restore(SyncApp app, String id, String name) {
        return app.client().with("Destination", "/remote.php/dav/versions/" + app.name() + "/restore/" + id)
                .status("MOVE", folder(app, id) + name);
    }
}
