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

/** The requests of the iOS app, as its sources of July 2026 send them. No phone was run. */
class IosAppTest {
    private static final String DAV = "/remote.php/dav";
    private static final String PROPERTIES = PhoneListing.prop("""
            d:displayname d:getlastmodified d:getetag d:getcontenttype d:resourcetype d:quota-available-bytes
            d:quota-used-bytes d:getcontentlength oc:permissions oc:id oc:fileid oc:size oc:favorite oc:share-types
            oc:owner-id oc:owner-display-name oc:comments-unread oc:checksums oc:downloadURL oc:data-fingerprint
            nc:creation_time nc:upload_time nc:is-encrypted nc:has-preview nc:mount-type nc:rich-workspace nc:lock
            nc:metadata-files-live-photo nc:hidden nc:trashbin-filename nc:trashbin-original-location
            nc:trashbin-deletion-time""")
            .replace("</d:prop>", "<share-permissions xmlns='http://open-cloud-mesh.org/ns'/></d:prop>");
    private static final byte[] PHOTO = Pictures.of("jpeg", 300, 200);

    @Shared
    private static TestNode node;

    private final SyncApp person = SyncApp.invite(TestAccounts.administrator(node), "ios");
    private final String files = person.base();
    private TestClient app = TestClient.of(node).with("User-Agent", "Mozilla/5.0 (iOS) Nextcloud-iOS/7.2.0",
            "OCS-APIRequest", "true");

    @Test
    void connects_uploads_photos_and_shows_them() {
        connect();
        String id = uploadWhole();
        uploadInChunks();
        browse(id);
        showGallery();
        findByName(id);
        markFavourite();
        deleteAndRestore(id);
    }

    /** The app decodes the capabilities strictly: one member of another type, and it has none. */
    private void connect() {
        app.get("/status.php").ok();
        LoginFlow flow = LoginFlow.start(app);
        flow.allow(person.browser()).ok();
        app = app.basic(app.post("/index.php/login/v2/poll?token=" + flow.token()).one("appPassword"));

        assertThat(json("/ocs/v2.php/cloud/user").one("ocs.meta.statuscode")).isEqualTo("200");
        assertThat(json("/ocs/v1.php/cloud/capabilities").text()).containsPattern("\"major\":\\d+")
                .containsPattern("\"minor\":\\d+").containsPattern("\"micro\":\\d+")
                .contains("\"string\":\"", "\"undelete\":true", "\"bigfilechunking\":true");
        list(files.substring(0, files.length() - 1), "0");
    }

    /** The app sends no media type, and times with a fraction. */
    private String uploadWhole() {
        Reply put = app.put(photo(1), PHOTO, "Content-Type", "application/octet-stream", "X-NC-WebDAV-Auto-Mkcol", "1",
                "Overwrite", "true", "X-OC-MTime", "1700000001.75", "X-OC-CTime", "1700000001.75").is(201);
        assertThat(List.of(put.header("OC-ETag"), put.header("Date"))).noneMatch(String::isEmpty);
        return Long.toString(Long.parseLong(put.header("OC-FileId").split("oc", 2)[0]));
    }

    private void uploadInChunks() {
        String upload = DAV + "/uploads/" + person.name() + "/E621E1F8-C36C-495A-93FC-0C247A3E6E5F";
        TestClient aimed = app.with("Destination", app.uri(photo(2)).toString(), "OC-Total-Length", "" + PHOTO.length);
        aimed.call("PROPFIND", upload, propfind(), "Depth", "0").is(404);
        aimed.call("MKCOL", upload, new byte[0], "Content-Type", "application/xml").is(201);
        aimed.put(upload + "/1", Arrays.copyOf(PHOTO, 100)).is(201);
        aimed.call("PROPFIND", upload, propfind(), "Depth", "0").is(207);
        aimed.put(upload + "/2", Arrays.copyOfRange(PHOTO, 100, PHOTO.length)).is(201);
        Reply move = aimed.call("MOVE", upload + "/.file", new byte[0], "Content-Type", "application/xml", "Overwrite",
                "T", "X-OC-MTime", "1700000002.5", "X-OC-CTime", "1700000002.5").is(201);
        assertThat(list(photo(2), "0").get(0)).containsEntry("oc:id", move.header("OC-FileId"))
                .containsEntry("d:getetag", move.header("OC-ETag")).containsEntry("d:getcontenttype", "image/jpeg");
        assertThat(app.get(photo(2)).bytes()).isEqualTo(PHOTO);
    }

    /** The app recognizes the top by its exact URL, and takes the size of a file from {@code oc:size}. */
    private void browse(String id) {
        assertThat(list(files, "1").get(0)).containsEntry("d:href", files);
        assertThat(list(files + "Photos/2023/", "1").get(1)).containsEntry("oc:fileid", id)
                .containsEntry("oc:size", "" + PHOTO.length).containsEntry("nc:has-preview", "true");
        assertThat(app.get("/index.php/core/preview?fileId=" + id + "&x=1024&y=1024&a=1&mode=cover&forceIcon=0"
                + "&mimeFallback=0&etag=abc").is(200).header("ETag")).isNotEmpty();
        send("PROPPATCH", photo(1), "<d:propertyupdate %s><d:set><d:prop><nc:metadata-files-live-photo>7"
                + "</nc:metadata-files-live-photo></d:prop></d:set></d:propertyupdate>").is(207);
    }

    /** The limits are the dates of the listing, in whole seconds, or the ends of the calendar of iOS. */
    private void showGallery() {
        assertThat(gallery("0001-01-01T00:53:28+00:53:28", "4001-01-01T01:00:00+01:00"))
                .containsExactly(photo(2), photo(1));
        assertThat(gallery("2023-11-14T22:13:21Z", "2023-11-14T22:13:21Z")).containsExactly(photo(1));
    }

    private List<String> gallery(String from, String to) {
        return PhoneListing.read(send("SEARCH", DAV, """
                <?xml version="1.0"?><d:searchrequest %%s><d:basicsearch><!-- a comment --><d:select>%s</d:select>
                <d:from><d:scope><d:href>/files/%s/Photos</d:href><d:depth>infinity</d:depth></d:scope></d:from>
                <d:where><d:and>
                <d:or><d:like><d:prop><d:getcontenttype/></d:prop><d:literal>image/%%%%</d:literal></d:like>
                <d:like><d:prop><d:getcontenttype/></d:prop><d:literal>video/%%%%</d:literal></d:like></d:or>
                <d:and><d:lte><d:prop><d:getlastmodified/></d:prop><d:literal>%s</d:literal></d:lte>
                <d:gte><d:prop><d:getlastmodified/></d:prop><d:literal>%s</d:literal></d:gte></d:and></d:and></d:where>
                <d:orderby><d:order><d:prop><d:getlastmodified/></d:prop><d:descending/></d:order>
                <d:order><d:prop><d:displayname/></d:prop><d:descending/></d:order></d:orderby>
                <d:limit><d:nresults>1000000</d:nresults></d:limit></d:basicsearch></d:searchrequest>"""
                .formatted(PROPERTIES, person.name(), to, from), "X-NC-Paginate", "true", "X-NC-Paginate-Count", "200",
                "X-NC-Paginate-Offset", "0")).stream().map(one -> one.get("d:href")).toList();
    }

    private void findByName(String id) {
        Reply providers = json("/ocs/v2.php/search/providers");
        Stream.of("name", "order").forEach(required -> providers.one("ocs.data." + required));
        Reply found = json("/ocs/v2.php/search/providers/" + providers.one("ocs.data.id") + "/search?term=img%201");
        Stream.of("name", "isPaginated", "entries.thumbnailUrl", "entries.title", "entries.subline", "entries.icon",
                "entries.resourceUrl", "entries.rounded").forEach(required -> found.one("ocs.data." + required));
        assertThat(found.text()).contains("\"fileId\":\"" + id + "\"");
    }

    private void markFavourite() {
        send("PROPPATCH", photo(2), "<d:propertyupdate %s><d:set><d:prop><oc:favorite>1</oc:favorite></d:prop></d:set>"
                + "</d:propertyupdate>").is(207);
        assertThat(PhoneListing.read(send("REPORT", files.substring(0, files.length() - 1), "<oc:filter-files %s>"
                + PROPERTIES + "<oc:filter-rules><oc:favorite>1</oc:favorite></oc:filter-rules></oc:filter-files>")))
                .singleElement().satisfies(file ->
                        assertThat(file).containsEntry("d:href", photo(2)).containsEntry("oc:favorite", "1"));
    }

    /** The app restores an item under the last name of its URL. */
    private void deleteAndRestore(String id) {
        app.delete(photo(1)).is(204);
        Map<String, String> item = list(DAV + "/trashbin/" + person.name() + "/trash/", "1").get(1);
        assertThat(item).containsEntry("oc:fileid", id).containsEntry("nc:has-preview", "true")
                .containsEntry("nc:trashbin-filename", "IMG 1.jpg").containsEntry("oc:size", "" + PHOTO.length);
        app.call("MOVE", item.get("d:href"), new byte[0], "Overwrite", "T", "Destination",
                app.uri(item.get("d:href").replace("/trash/", "/restore/")).toString()).is(201);
        assertThat(list(photo(1), "0").get(0)).containsEntry("oc:fileid", id);
    }

    private String photo(int number) {
        return files + "Photos/2023/IMG%20" + number + ".jpg";
    }

    private Reply json(String url) {
        return app.get(url, "Accept", "application/json");
    }

    private List<Map<String, String>> list(String url, String depth) {
        return PhoneListing.read(app.call("PROPFIND", url, propfind(), "Depth", depth));
    }

    /** Sends a body in which {@code %s} stands for the namespaces. */
    private Reply send(String method, String url, String body, String... headers) {
        return app.with("Content-Type", "application/xml", "Accept", "application/xml")
                .call(method, url, body.formatted(TwoPeople.NAMESPACES).getBytes(UTF_8), headers);
    }

    private static byte[] propfind() {
        return "<d:propfind %s>%s</d:propfind>".formatted(TwoPeople.NAMESPACES, PROPERTIES).getBytes(UTF_8);
    }
}
