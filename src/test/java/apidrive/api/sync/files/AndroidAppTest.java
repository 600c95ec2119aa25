package apidrive.api.sync.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.api.sync.login.LoginFlow;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.drive.Pictures;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

/** The requests of the Android app, as its sources of August 2026 send them. No phone was run. */
class AndroidAppTest {
    private static final String DAV = "/remote.php/dav";
    private static final String PROPERTIES = """
            d:displayname d:getcontenttype d:resourcetype d:getcontentlength d:getlastmodified d:creationdate d:getetag
            oc:permissions oc:fileid oc:id oc:size oc:favorite oc:owner-id oc:owner-display-name oc:comments-unread
            nc:is-encrypted nc:mount-type nc:has-preview nc:note nc:sharees nc:rich-workspace nc:creation_time
            nc:upload_time nc:lock nc:lock-owner nc:system-tags nc:metadata-photos-size nc:hidden""";
    private static final String OF_CHUNKS = "d:getcontenttype d:resourcetype d:getcontentlength";
    private static final byte[] PHOTO = Pictures.of("jpeg", 300, 200);

    @Shared
    private static TestNode node;

    private final SyncApp person = SyncApp.invite(TestAccounts.administrator(node), "android");
    private final String files = person.base();
    private TestClient app = TestClient.of(node).with("User-Agent", "Mozilla/5.0 (Android) Nextcloud-android/3.35.0");

    @Test
    void connects_uploads_photos_and_shows_them() {
        connect();
        createFolders();
        String id = uploadWhole();
        uploadInChunks();
        browse(id);
        showGallery();
        markFavourite();
        deleteAndRestore(id);
    }

    private void connect() {
        assertThat(app.get("/status.php").ok().members()).containsEntry("installed", true).containsKey("version");
        assertThat(app.head(DAV).is(401).header("WWW-Authenticate")).startsWith("Basic");
        LoginFlow flow = LoginFlow.start(app);
        flow.allow(person.browser()).ok();
        app = app.basic(flow.poll().one("appPassword")).with("OCS-APIREQUEST", "true");

        assertThat(app.get("/ocs/v2.php/cloud/user?format=json").one("ocs.data.id")).isEqualTo(person.name());
        Reply capabilities = app.get("/ocs/v2.php/cloud/capabilities?format=json");
        Stream.of("meta.status", "meta.message", "data.version.major", "data.version.minor", "data.version.micro",
                "data.version.string", "data.version.edition", "data.capabilities.core.pollinterval",
                "data.capabilities.files.bigfilechunking", "data.capabilities.files_sharing.resharing")
                .forEach(required -> capabilities.one("ocs." + required));
        assertThat(capabilities.one("ocs.data.capabilities.files.undelete")).isEqualTo("true");
        app.get("/index.php/204").is(204);
        app.get("/index.php/avatar/" + person.name() + "/128").is(200);
        app.head(files).is(200);
    }

    /** The app creates the parent only after a 409, and takes 405 for "exists". */
    private void createFolders() {
        app.head(files + "InstantUpload/Camera/").is(404);
        assertThat(Stream.of("InstantUpload/Camera/", "InstantUpload/", "InstantUpload/Camera/", "InstantUpload/")
                .map(folder -> app.status("MKCOL", files + folder))).containsExactly(409, 201, 201, 405);
    }

    private String uploadWhole() {
        app.head(photo(1)).is(404);
        Reply put = app.put(photo(1), PHOTO, "Content-Type", "image/jpeg", "OC-Total-Length", "" + PHOTO.length,
                "X-OC-Mtime", "1700000001", "X-OC-Ctime", "1700000001").is(201);
        Map<String, String> file = list(photo(1), "0", PROPERTIES).get(0);
        assertThat(file).containsEntry("d:getetag", put.header("ETag"));
        return file.get("oc:fileid");
    }

    /** After an interruption the app repeats the MKCOL, ignores its status, and adds up the chunks that are there. */
    private void uploadInChunks() {
        String upload = DAV + "/uploads/" + person.name() + "/0cc175b9c0f1b6a831c399e269772661";
        TestClient aimed = app.with("Destination", app.uri(photo(2)).toString());
        List<byte[]> chunks = List.of(Arrays.copyOf(PHOTO, 100), Arrays.copyOfRange(PHOTO, 100, PHOTO.length));
        for (int sent = 0; sent < chunks.size(); sent++) {
            aimed.status("MKCOL", upload);
            assertThat(list(upload, "1", OF_CHUNKS).stream().filter(one -> !"DIR".equals(one.get("d:getcontenttype")))
                    .filter(one -> one.get("d:href").matches(".*/\\d{1,6}"))
                    .mapToInt(one -> Integer.parseInt(one.get("d:getcontentlength"))).sum()).isEqualTo(100 * sent);
            aimed.put(upload + "/00000" + (sent + 1), chunks.get(sent), "Content-Type", "image/jpeg").is(201);
        }
        aimed.call("MOVE", upload + "/.file", new byte[0], "Overwrite", "T", "X-OC-Mtime", "1700000002", "X-OC-Ctime",
                "1700000002").is(201);
        assertThat(app.get(photo(2)).bytes()).isEqualTo(PHOTO);
    }

    private void browse(String id) {
        assertThat(urls(list(files, "1", PROPERTIES))).containsExactly(files, files + "InstantUpload/");
        assertThat(list(files + "InstantUpload/Camera/", "1", PROPERTIES).get(1)).containsEntry("oc:fileid", id)
                .containsEntry("nc:has-preview", "true").containsEntry("d:getcontenttype", "image/jpeg")
                .containsEntry("d:getlastmodified", "Tue, 14 Nov 2023 22:13:21 GMT");
        app.get("/index.php/core/preview?fileId=" + id + "&x=384&y=384&a=1&mode=cover&forceIcon=0", "Cookie",
                "nc_sameSiteCookielax=true;nc_sameSiteCookiestrict=true").is(200);
    }

    /** The next page ends before the date of the last file. */
    private void showGallery() {
        assertThat(app.call("OPTIONS", DAV, new byte[0]).header("Allow").split(", ")).contains("SEARCH");
        String where = """
                <d:and><d:lt><d:prop><d:getlastmodified/></d:prop><d:literal>%d</d:literal></d:lt>
                <d:gt><d:prop><d:getlastmodified/></d:prop><d:literal>0</d:literal></d:gt>
                <d:or><d:like><d:prop><d:getcontenttype/></d:prop><d:literal>image/%%</d:literal></d:like>
                <d:like><d:prop><d:getcontenttype/></d:prop><d:literal>video/%%</d:literal></d:like></d:or></d:and>""";
        String rest = """
                <d:orderby><d:order><d:prop><d:getlastmodified/></d:prop><d:descending/></d:order></d:orderby>
                <d:limit><d:nresults>1</d:nresults></d:limit>""";
        assertThat(Stream.of(1_800_000_000, 1_700_000_002, 1_700_000_001)
                .map(end -> urls(search(where.formatted(end), rest))))
                .containsExactly(List.of(photo(2)), List.of(photo(1)), List.of());
    }

    private void markFavourite() {
        String update = "<D:propertyupdate xmlns:D='DAV:'><D:%s><D:prop>"
                + "<oc:favorite xmlns:oc='http://owncloud.org/ns'>%s</oc:favorite></D:prop></D:%1$s>"
                + "</D:propertyupdate>";
        String where = "<d:eq><d:prop><oc:favorite/></d:prop><d:literal>yes</d:literal></d:eq>";

        app.call("PROPPATCH", photo(2), update.formatted("set", "1").getBytes(UTF_8)).is(207);
        assertThat(search(where, "<d:orderby/>")).singleElement().satisfies(file ->
                assertThat(file).containsEntry("d:href", photo(2)).containsEntry("oc:favorite", "1"));
        app.call("PROPPATCH", photo(2), update.formatted("remove", "").getBytes(UTF_8)).is(207);
        assertThat(search(where, "<d:orderby/>")).isEmpty();
    }

    /** The app skips the first response, and takes {@code oc:id} for the number of a preview. */
    private void deleteAndRestore(String id) {
        String trash = DAV + "/trashbin/" + person.name();
        app.delete(photo(1)).is(204);
        Map<String, String> item = list(trash + "/trash/", "1", OF_CHUNKS + " oc:size oc:id nc:trashbin-filename "
                + "nc:trashbin-original-location nc:trashbin-deletion-time").get(1);
        assertThat(item).containsEntry("oc:id", id).containsEntry("nc:trashbin-filename", "IMG 1.jpg")
                .containsEntry("nc:trashbin-original-location", "InstantUpload/Camera/IMG 1.jpg")
                .containsEntry("d:getcontentlength", "" + PHOTO.length).containsKey("nc:trashbin-deletion-time");
        app.get("/index.php/apps/files_trashbin/preview?fileId=" + id + "&x=384&y=384").is(200);
        app.call("MOVE", item.get("d:href"), new byte[0], "Overwrite", "T", "Destination",
                app.uri(trash + "/restore/IMG%201.jpg").toString()).is(201);
        app.head(photo(1)).is(200);
    }

    private String photo(int number) {
        return files + "InstantUpload/Camera/IMG%20" + number + ".jpg";
    }

    private List<Map<String, String>> list(String url, String depth, String properties) {
        return PhoneListing.read(app.call("PROPFIND", url, "<d:propfind %s>%s</d:propfind>"
                .formatted(TwoPeople.NAMESPACES, PhoneListing.prop(properties)).getBytes(UTF_8), "Depth", depth));
    }

    private List<Map<String, String>> search(String where, String rest) {
        return PhoneListing.read(app.call("SEARCH", DAV, """
                <d:searchrequest %s><d:basicsearch><d:select>%s</d:select>
                <d:from><d:scope><d:href>/files/%s</d:href><d:depth>infinity</d:depth></d:scope></d:from>
                <d:where>%s</d:where>%s</d:basicsearch></d:searchrequest>"""
                .formatted(TwoPeople.NAMESPACES, PhoneListing.prop(PROPERTIES), person.name(), where, rest)
                .getBytes(UTF_8), "Content-Type", "text/xml"));
    }

    private static List<String> urls(List<Map<String, String>> listing) {
        return listing.stream().map(one -> one.get("d:href")).toList();
    }
}
