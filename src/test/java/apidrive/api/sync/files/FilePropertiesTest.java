package apidrive.api.sync.files;

import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.api.sync.SyncApp;
import apidrive.http.HttpDate;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

/** Ids, dates and Live Photos, as the apps set and read them. */
class FilePropertiesTest extends TwoPeople {
    private static final String CREATED = "nc:creation_time";
    private static final String DATE = "d:getlastmodified";
    private static final String LIVE = "nc:metadata-files-live-photo";

    @Test
    void every_answer_has_the_id_that_the_ios_app_parses() {
        String id = ada.files().put("a.jpg", "x").is(201).header("OC-FileId");
        String number = ada.property("a.jpg", "oc:fileid");

        assertThat(id).matches("0*" + number + "oc[0-9a-f]{10}").matches("\\d{8,}oc.*");
        assertThat(transfer("MOVE", "a.jpg", teamFolder + "b.jpg").header("OC-FileId")).isEqualTo(id);
        assertThat(bob.property(teamFolder + "b.jpg", "oc:id")).isEqualTo(id);
        assertThat(bob.files().get(teamFolder + "b.jpg").header("OC-FileId")).isEqualTo(id);
        assertThat(transfer("COPY", teamFolder + "b.jpg", "c.jpg").header("OC-FileId"))
                .isEqualTo(ada.property("c.jpg", "oc:id")).isNotEqualTo(id);
        for (String link : List.of("/f/" + number, "/f/" + id, "/index.php/f/" + id)) {
            assertThat(bob.browser().get(link).is(303).header("Location")).endsWith("?show=b.jpg");
            assertThat(bob.browser().signedOut().get(link).header("Location")).endsWith("/index.php/f/" + number);
        }
    }

    @Test
    void the_desktop_app_keeps_the_numbers_of_its_journal() {
        SyncApp desktop = new SyncApp(ada.name(), ada.browser(), ada.client().with("User-Agent", "mirall/3.7.3"));

        assertThat(desktop.files().put("a", "x").header("OC-FileId")).isEqualTo(desktop.property("a", "oc:id"))
                .isEqualTo(ada.property("a", "oc:fileid"));
    }

    @Test
    void the_time_of_creation_outlasts_versions_moves_and_copies() {
        ada.files().call("MKCOL", "a", null).is(201);
        assertThat(ada.files().put("a/file", "one", "X-OC-CTime", "1500000000.25").header("X-OC-CTime"))
                .isEqualTo("accepted");
        ada.files().put("a/file", "two").is(204);
        ada.files().put("a/file", "two").is(204);
        ada.browser().write(FILES + ada.name() + "/a/file", "three");
        write(ada, "a/saved.tmp");
        transfer("MOVE", "a/saved.tmp", "a/file");
        transfer("COPY", "a", "b");
        transfer("MOVE", "b", teamFolder + "c");
        transfer("COPY", teamFolder + "c/file", "d");

        for (String path : List.of("a/file", teamFolder + "c/file", "d")) {
            assertThat(ada.property(path, CREATED)).as(path).isEqualTo("1500000000");
            assertThat(ada.property(path, "d:creationdate")).isEqualTo("2017-07-14T02:40:00Z");
            assertThat(Long.parseLong(ada.property(path, "nc:upload_time"))).isGreaterThan(1_700_000_000L);
        }
        assertThat(ada.files().put("e", "x", "X-OC-CTime", "yesterday").is(201).headers().firstValue("X-OC-CTime"))
                .isEmpty();
    }

    @Test
    void an_upload_in_parts_keeps_its_time_of_creation() {
        TestClient upload = ada.client().under("/remote.php/dav/uploads/" + ada.name() + "/parts/")
                .with("Destination", ada.base() + "film.mov");
        upload.call("MKCOL", "", null).is(201);
        upload.put("1", "x").is(201);

        Reply joined = upload.call("MOVE", ".file", null, "X-OC-CTime", "1500000000").is(201);

        assertThat(ada.property("film.mov", CREATED)).isEqualTo("1500000000");
        assertThat(joined.header("OC-FileId")).contains("oc").isEqualTo(ada.property("film.mov", "oc:id"));
    }

    @Test
    void a_property_is_either_returned_later_or_refused() {
        write(ada, teamFolder + "folder/file");
        Map<String, String> values = Map.of(CREATED, "1400000000", "d:creationdate", "2001-02-03T04:05:06Z",
                "d:lastmodified", "1300000000", "d:displayname", "other", "nc:hidden", "true", "oc:downloadURL", "x",
                "oc:checksums", "SHA1:0123456789", LIVE, "7", "note", "x");
        List<String> kept = new ArrayList<>();

        for (String path : List.of("", teamFolder, teamFolder + "folder/", teamFolder + "folder/file")) {
            values.forEach((name, value) -> {
                if (set(ada, path, name, value).is(207).text().contains("200 OK")) {
                    assertThat(ada.property(path, name)).as(path + " " + name).isEqualTo(value);
                    kept.add(name);
                }
            });
        }

        assertThat(kept).containsOnly(CREATED, "d:creationdate", "d:lastmodified", LIVE, "note");
    }

    @Test
    void a_live_photo_hides_its_film_for_all_who_have_it() {
        String picture = write(ada, "shared/a.heic");
        String film = write(ada, "shared/a.MOV");
        write(ada, "shared/other.mov");
        shareWithBob("shared/");

        set(ada, "shared/a.heic", LIVE, film).is(207);
        set(ada, "shared/a.MOV", LIVE, picture).is(207);
        set(bob, "shared/other.mov", LIVE, picture).is(403);

        assertThat(bob.list("shared/", LIVE)).isEqualTo(Map.of("a.heic", film, "a.MOV", picture, "other.mov", ""));
        assertThat(bob.list("shared/", "nc:hidden"))
                .isEqualTo(Map.of("a.heic", "false", "a.MOV", "true", "other.mov", "false"));
    }

    @Test
    void the_date_of_a_folder_follows_changes_at_any_depth() {
        write(ada, "a/b/c/file");
        write(ada, "quiet/file");
        Instant quiet = date("quiet/");
        List<Runnable> changes = List.of(() -> write(ada, "a/b/c/new"), () -> ada.files().write("a/b/c/new", "2"),
                () -> ada.move("a/b/c/new", "a/b/c/renamed"), () -> ada.move("a/b/c/renamed", "outside"),
                () -> ada.files().delete("a/b/c/file"), () -> ada.move("a/b/c", teamFolder + "c"));

        for (Runnable change : changes) {
            Instant before = date("a/");
            change.run();
            assertThat(date("a/")).isAfter(before).isEqualTo(date("a/b/"));
        }
        shareWithBob("quiet/file");
        ada.move("quiet", "still");
        assertThat(date("still/")).isEqualTo(quiet);
    }

    @Test
    void all_protocols_show_one_date_for_folders_and_mounts() {
        write(ada, "shared/inner/old");
        shareWithBob("shared/");
        bob.list("", "oc:id");
        node.directory().execute("""
                UPDATE directory.entry SET created_at = '2020-01-01', stored_at = '2020-01-01'
                 WHERE space IN (SELECT space FROM directory.space WHERE name IN ('%s', '%s', '%s'))"""
                .formatted(ada.name(), bob.name(), team));

        write(ada, "shared/inner/new");

        Instant changed = Instant.parse(ada.browser().get(FILES + ada.name() + "/shared/inner/new?info")
                .one("StoredAt"));
        assertThat(date("shared/")).isEqualTo(changed);
        assertThat(bob.browser().get("/api/drive/mounts").all("Mounts.ModifiedAt")).contains(changed.toString());
        assertThat(List.of(bob.property("", DATE), bob.list("", DATE).get("shared/"),
                bob.list("shared/", DATE).get("inner/"), SyncApp.properties(
                        ada.propfind("/dav/" + ada.name() + "/", "0", DATE), DATE).values().iterator().next()))
                .containsOnly(HttpDate.of(changed));
    }

    private Instant date(String folder) {
        return Instant.parse(ada.browser().get(FILES + ada.name() + "/" + folder + "?info").one("ModifiedAt"));
    }

    private Reply transfer(String method, String from, String to) {
        Reply reply = ada.files().call(method, from, null, "Destination", ada.base() + to, "Overwrite", "T");
        assertThat(reply.status()).isIn(201, 204);
        return reply;
    }

    private static Reply set(SyncApp app, String path, String name, String value) {
        return app.files().call("PROPPATCH", path, """
                <d:propertyupdate %s><d:set><d:prop><%s>%s</%2$s></d:prop></d:set></d:propertyupdate>"""
                .formatted(NAMESPACES, name, value).getBytes(UTF_8));
    }
}
