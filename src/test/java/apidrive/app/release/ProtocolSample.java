package apidrive.app.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import apidrive.testing.TestClient;

/** The rows of WebDAV, SOS, dtfc, Hifadhi and Cloudstrype. */
final class ProtocolSample implements Sample {
    private static final String TOMBSTONE = "ab".repeat(64);
    private static final String DAV_FILE = "/remote.php/dav/files/ada/inline.txt";
    private static final String PROPERTY = """
            <propertyupdate xmlns="DAV:"><set><prop><a xmlns="urn:a">a property</a></prop></set></propertyupdate>""";
    private static final String HIFADHI_FORM = """
            --b
            Content-Disposition: form-data; name="file"; filename="note.txt"

            of Hifadhi
            --b
            Content-Disposition: form-data; name="filename"

            note.txt
            --b--
            """.replace("\n", "\r\n");
    private static final String HIFADHI_INSTANCE = """
            {"total_memory": 2.5, "used_memory": 1.5, "stored_files_size": 3, "cached_files_size": 4,
             "instance_name": "Sahara", "stored_files_count": 5, "cached_files_count": 6, "uptime": 7.5}""";

    @Override
    public void store(SampleDrive drive) {
        TestClient stranger = drive.stranger();
        stranger.basic(drive.recall("app-password")).call("PROPPATCH", DAV_FILE, PROPERTY.getBytes(UTF_8)).is(207);
        stranger.post("/sos/blob/note", "of SOS", "X-Author", "ada").ok();
        stranger.put("/dtfc/note.txt", "of dtfc").ok();
        drive.admin().ok("PUT", "dtfc/tombstones/" + TOMBSTONE, "Status", 403);
        drive.admin().ok("PUT", "dtfc/methods/delete", "Off", true);
        TestClient shard = stranger.with("SHARD-KEY", RecordedRelease.SHARD_KEY);
        shard.post("/api/v1/store", HIFADHI_FORM, "Content-Type", "multipart/form-data; boundary=b").is(200);
        shard.post("/api/v1/register", HIFADHI_INSTANCE, "X-Forwarded-For", "127.0.0.1:1").is(200);
        TestClient ada = drive.signIn("ada").with("Accept", "application/json");
        ada.postJson("/api/v1/me/files/by-path:/inline.txt:/tags/", "{\"name\": \"work\"}").ok();
        ada.post("/oauth2/applications/register/", "name=Photos&redirect_uris=https://app.example/back",
                "Content-Type", "application/x-www-form-urlencoded").ok();
    }

    @Override
    public void check(SampleDrive drive) {
        TestClient stranger = drive.stranger();
        TestClient app = stranger.basic(drive.recall("app-password"));
        assertThat(app.call("PROPFIND", "/dav/ada/inline.txt", null, "Depth", "0").text()).contains("a property");
        assertThat(app.read(DAV_FILE)).startsWith("ada/inline.txt");
        assertThat(stranger.read("/sos/blob/note")).isEqualTo("of SOS");
        assertThat(stranger.get("/sos/blob/note").header("X-Author")).isEqualTo("ada");
        assertThat(stranger.read("/dtfc/" + stranger.get("/dtfc/note.txt/sha512").one("sha512"))).isEqualTo("of dtfc");
        stranger.get("/dtfc/" + TOMBSTONE).is(403);
        assertThat(stranger.read("/api/v1/download/Kalahari@note.txt")).isEqualTo("of Hifadhi");
        TestClient ada = drive.signIn("ada").with("Accept", "application/json");
        assertThat(ada.read("/api/v1/me/files/by-tag:work:")).contains("inline.txt");
        assertThat(ada.read("/oauth2/applications/")).contains("Photos");
    }
}
