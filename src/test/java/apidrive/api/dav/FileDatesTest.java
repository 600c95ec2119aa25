package apidrive.api.dav;

import static apidrive.api.dav.DavRequests.propfind;
import static apidrive.api.dav.DavRequests.proppatch;
import static apidrive.api.dav.DavRequests.texts;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;

/** The date, the executable bit and the type that one protocol sets are the same in the others. */
class FileDatesTest {
    private static final String DATE = "Apidrive-Modified-At";
    private static final String BIT = "Apidrive-Executable";
    private static final String OLD = "2011-01-01T00:00:00Z";
    private static final String OLD_IN_HTTP = "Sat, 01 Jan 2011 00:00:00 GMT";
    private static final String SHA1_OF_X = "11f6ad8ec52a2984abaafd7c3b516503785c2072";
    @Shared
    private static TestNode node;
    private static TestS3 s3;
    private static TestClient files;
    private static TestClient dav;

    @BeforeAll
    static void start() {
        s3 = TestS3.on(node, "alice");
        s3.client().createBucket(request -> request.bucket("all"));
        files = s3.person().under("/api/drive/files/alice/all/");
        dav = DavRequests.davClient(s3.person()).under("/dav/alice/all/");
    }

    @AfterAll
    static void stop() {
        s3.close();
    }

    @Test
    void keeps_any_date_to_the_nanosecond_and_can_list_and_zip_it() {
        for (String date : List.of("0001-01-01T00:00:00Z", "1969-12-31T23:59:59.250Z", "1970-01-01T00:00:00Z",
                "2040-02-03T04:05:06.123456789Z", "9999-12-31T23:59:59.999999999Z")) {
            files.write("any/file", "before");
            files.put("any/file", date, DATE, date).is(200);

            assertThat(stat("any/file")).isEqualTo(date);
            assertThat(files.ok("GET", "any/file?info").text("ModifiedAt")).contains(date);
            propfind(dav, "any/", "1", "<getlastmodified/>").is(207);
            files.get("any/?zip").is(200);
        }
    }

    @Test
    void the_etag_of_a_collection_changes_with_the_date_of_a_file_below_it() {
        files.write("tagged/deep/file", "x");
        String before = DavRequests.property(dav, "tagged/", "getetag").get(0);
        files.post("tagged/deep/file?touch", "", DATE, OLD).is(204);
        List<String> after = DavRequests.texts(propfind(dav, "tagged", "1", "<getetag/>"), "getetag");

        assertThat(after).doesNotContain(before)
                .containsExactly(files.get("tagged/?info").one("Tag"), files.get("tagged/deep/?info").one("Tag"));
        dav.delete("tagged/", "If-Match", before).is(412);
        dav.delete("tagged/", "If-Match", after.get(0)).is(204);
    }

    @Test
    void refuses_an_invalid_date_or_bit_and_stores_nothing() {
        files.put("invalid", "x", DATE, "yesterday").is(400);
        files.put("invalid", "x", DATE, "+10000-01-01T00:00:00Z").is(400);
        files.put("invalid", "x", BIT, "yes").is(400);
        dav.put("invalid", "x", "X-OC-Mtime", "1e999999999").is(400);

        files.get("invalid").is(404);
    }

    @Test
    void conditions_and_s3_use_the_time_of_storing() {
        files.put("stored", "x", DATE, OLD).is(201);

        files.get("stored", "If-Modified-Since", OLD_IN_HTTP).is(200);
        dav.put("stored", "y", "If-Unmodified-Since", OLD_IN_HTTP).is(412);
        assertThat(s3.client().headObject(request -> request.bucket("all").key("stored")).lastModified())
                .isAfter(OLD);
    }

    @Test
    void copies_moves_and_zip_files_keep_the_date_and_the_bit() throws IOException {
        files.put("a/run", "x", DATE, OLD, BIT, "true").is(201);
        files.write("a/plain", "x");

        files.ok("POST", "a/?copy=all/b/");
        files.ok("POST", "b/?move=b/&space=public");
        s3.person().ok("POST", "/api/drive/files/public/b/?copy=all/c/&space=alice");
        files.ok("POST", "c/run?copy=all/c/second");
        s3.client().copyObject(request ->
                request.sourceBucket("all").sourceKey("c/second").destinationBucket("all").destinationKey("c/third"));

        assertThat(stat("c/third")).isEqualTo(OLD + " executable");
        assertThat(stat("c/plain")).isEqualTo(stat("a/plain"));
        try (ZipFile zip = ZipFile.builder().setByteArray(files.get("c/?zip").bytes()).get()) {
            assertThat(zip.getEntry("run").getLastModifiedTime()).hasToString(OLD);
            assertThat(zip.getEntry("run").getUnixMode()).isEqualTo(0100755);
            assertThat(zip.getEntry("plain").getUnixMode()).isEqualTo(0100644);
        }
    }

    @Test
    void a_client_that_knows_no_executable_bit_does_not_clear_it() {
        files.put("script", "x", BIT, "true").is(201);

        Reply saved = dav.put("script", "y", "X-OC-Mtime", "1293840000.5").is(204);

        assertThat(saved.headers().firstValue("X-OC-Mtime")).contains("accepted");
        assertThat(metadata("script")).isEqualTo(Map.of("mtime", "1293840000.5", "mode", "100755"));
    }

    @Test
    void equal_bytes_update_the_date_and_make_a_version_only_if_metadata_would_be_lost() {
        files.write("equal", "x");
        files.put("equal", "x", DATE, OLD, "Apidrive-Meta-Key", "secret").is(200);
        files.get("equal?version=2").is(404);

        files.write("equal", "x");

        assertThat(files.read("equal?version=1&info")).contains(OLD, "secret");
    }

    @Test
    void touch_makes_no_version_and_obeys_rights_conditions_and_locks() {
        files.write("touched", "x");

        files.signedOut().with(DATE, OLD).post("touched?touch").is(401);
        files.with(DATE, OLD, "If-Match", "\"other\"").post("touched?touch").is(412);
        files.with(DATE, OLD).post("touched?touch").is(204);
        files.with(BIT, "true").post("touched?touch").is(204);
        DavRequests.lock(dav, "touched");
        files.with(BIT, "false").post("touched?touch").is(423);

        assertThat(stat("touched")).isEqualTo(OLD + " executable");
        files.get("touched?version=2").is(404);
    }

    @Test
    void windows_owncloud_and_davfs_set_them_as_properties() {
        String windows = "<Win32LastModifiedTime xmlns='urn:schemas-microsoft-com:'>%s</Win32LastModifiedTime>";
        files.write("patched", "x");

        proppatch(dav, "patched", windows.formatted(OLD_IN_HTTP) + "<Z:colour>red</Z:colour>").is(207);
        assertThat(DavRequests.property(dav, "patched", "getlastmodified")).containsExactly(OLD_IN_HTTP);
        proppatch(dav, "patched", "<D:lastmodified>0</D:lastmodified>"
                + "<executable xmlns='http://apache.org/dav/props/'>T</executable>").is(207);

        assertThat(stat("patched")).isEqualTo("1970-01-01T00:00:00Z executable");
        assertThat(texts(propfind(dav, "patched", "0", windows.formatted("")), "Win32LastModifiedTime"))
                .containsExactly("Thu, 01 Jan 1970 00:00:00 GMT");
    }

    @Test
    void s3_returns_metadata_as_sent_until_another_protocol_changes_the_file() {
        Map<String, String> ofRclone = Map.of("mtime", "1293840000.000", "mode", "100700");
        Map<String, String> foreign = Map.of("mtime", "noon", "mode", "33188");
        s3.client().putObject(request -> request.bucket("all").key("rclone").metadata(ofRclone), RequestBody.empty());
        s3.client().putObject(request -> request.bucket("all").key("foreign").metadata(foreign), RequestBody.empty());
        assertThat(stat("rclone")).isEqualTo(OLD + " executable");
        assertThat(metadata("rclone")).isEqualTo(ofRclone);

        files.with(DATE, "1970-01-01T00:00:10Z", BIT, "false").post("rclone?touch").is(204);
        files.with(DATE, OLD, BIT, "true").post("foreign?touch").is(204);

        assertThat(metadata("rclone")).isEqualTo(Map.of("mtime", "10", "mode", "100600"));
        assertThat(metadata("foreign")).isEqualTo(foreign);
    }

    @Test
    void the_type_follows_the_name_except_in_s3() {
        s3.client().putObject(request -> request.bucket("all").key("typed.tmp").contentType("text/x-own; charset=a"),
                RequestBody.fromString("x"));
        String name = "typed.tmp";

        for (String next : List.of("jpg image/jpeg", "CSV text/csv;charset=a", "html text/html;charset=a",
                "svg image/svg+xml", "unknown text/x-own;charset=a")) {
            String[] extensionAndType = next.split(" ");
            files.ok("POST", name + "?move=all/typed." + extensionAndType[0]);
            name = "typed." + extensionAndType[0];

            assertThat(Stream.of(files.get(name).header("Content-Type"), files.get(name + "?info").one("MediaType"),
                    dav.get(name).header("Content-Type"), DavRequests.property(dav, name, "getcontenttype").get(0))
                    .map(type -> type.replace(" ", ""))).containsOnly(extensionAndType[1]);
            assertThat(files.get(name).header("Content-Disposition"))
                    .startsWith(name.endsWith("jpg") ? "inline" : "attachment");
        }
        files.ok("POST", name + "?move=all/typed.png");
        assertThat(s3.client().headObject(request -> request.bucket("all").key("typed.png")).contentType())
                .startsWith("text/x-own");
    }

    @Test
    void webdav_checks_and_gives_checksums() {
        dav.put("summed", "x", "OC-Checksum", "UNKNOWN:1").is(201);
        for (String sum : List.of("SHA1:" + SHA1_OF_X, "md5:9DD4E461268C8034F5C8564E155C67A6", "Adler32:00790079")) {
            dav.put("summed", "x", "OC-Checksum", sum).is(204);
            dav.put("summed", "y", "OC-Checksum", sum).is(422);
            dav.put("summed", "", "OC-Checksum", sum).is(422);
        }

        assertThat(texts(propfind(dav, "summed", "0", "<checksums xmlns='http://owncloud.org/ns'/>"), "checksum"))
                .singleElement().asString().startsWith("MD5:9dd4").contains(" SHA256:2d71");
    }

    private static String stat(String path) {
        Reply head = files.head(path).is(200);
        return head.headers().firstValue(DATE).orElseThrow()
                + head.headers().firstValue(BIT).map(_ -> " executable").orElse("");
    }

    private static Map<String, String> metadata(String key) {
        return s3.client().headObject(request -> request.bucket("all").key(key)).metadata();
    }
}
