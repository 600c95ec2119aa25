package apidrive.app.release;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;
import apidrive.object.read.InlineBytes;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;

/** Files in each layout, with versions, the trash, shares, links and a webhook. */
final class FileSample implements Sample {
    private static final int TWO_CHUNKS = Chunk.MAX_BYTES + 100;
    private static final int TWO_COMPRESSED_BLOCKS = 1_100_000;

    @Override
    public void store(SampleDrive drive) {
        TestClient ada = drive.signIn("ada");
        ada.put(FILES + "ada/inline.txt", "the first version").is(201);
        drive.put(ada, "ada/inline.txt", 100, "Apidrive-Meta-Colour", "red", "Apidrive-Executable", "true",
                "Apidrive-Modified-At", "2011-01-01T00:00:00Z");
        drive.put(ada, "ada/empty", 0);
        drive.put(ada, "ada/a folder/one chunk", InlineBytes.MAX_BYTES + 1);
        drive.put(ada, "ada/a folder/tree", TWO_CHUNKS);
        drive.put(ada, "public/small", 100);
        drive.put(ada, "public/tree", TWO_CHUNKS);
        ada.ok("PUT", "/api/drive/account/spaces/ada", "IsCompressed", true);
        drive.put(ada, "ada/compressed", TWO_COMPRESSED_BLOCKS);
        drive.put(ada, "ada/compressed and small", 1_000);
        ada.put(SampleDrive.url("team/Grüße.txt"), "a giraffe", "Content-Type", "text/plain").is(201);
        ada.put(FILES + "ada/trashed", "in the trash").is(201);
        ada.post(FILES + "ada/trashed?trash").ok();
        ada.ok("PUT", "/api/drive/favourites/" + ada.get(FILES + "ada/inline.txt?info").one("Id"));
        TestFiles.share(ada, "ada/inline.txt", "With", "ben");
        drive.remember("link", TestFiles.createLink(ada, "ada/inline.txt"));
        drive.remember("locked-link", TestFiles.createLink(ada, "ada/empty", "Password", PASSWORD));
        ada.ok("POST", "/api/drive/webhooks/ada", "Path", "a folder/", "Url", "http://127.0.0.1:1/events");
    }

    @Override
    public void check(SampleDrive drive) {
        TestClient ada = drive.signIn("ada");
        drive.release().files().forEach((path, sha256) ->
                assertThat(Digest.of(ada.get(SampleDrive.url(path)).is(200).bytes())).as(path).hasToString(sha256));
        assertThat(ada.get(FILES + "ada/compressed", "Range", "bytes=1050000-1050002").text()).isEqualTo("ada");
        assertThat(ada.read(FILES + "ada/inline.txt?version=1")).isEqualTo("the first version");
        assertThat(ada.read(FILES + "ada/inline.txt?info")).contains("\"red\"", "2011-01-01T00:00:00");
        assertThat(ada.read(SampleDrive.url("team/Grüße.txt"))).isEqualTo("a giraffe");
        assertThat(ada.read("/api/drive/favourites")).contains("inline.txt");
        assertThat(ada.read("/api/drive/webhooks/ada")).contains("/events");
        assertThat(ada.read("/api/drive/shares")).contains(drive.recall("link"));
        ada.post(FILES + "ada/?restore=" + ada.get(FILES + "ada/?trash").all("Entries.Number").get(0)).ok();
        assertThat(ada.read(FILES + "ada/trashed")).isEqualTo("in the trash");
        await().untilAsserted(() -> assertThat(ada.read("/api/drive/search?q=inline")).contains("inline.txt"));

        TestClient stranger = drive.stranger();
        stranger.get(FILES + "ada/inline.txt").is(401);
        stranger.bearer(drive.recall("read-token")).get(FILES + "ada/inline.txt").is(200);
        assertThat(stranger.read(drive.recall("link") + "?download")).startsWith("ada/inline.txt");
        stranger.postJson(drive.recall("locked-link") + "?unlock", "{\"Password\": \"" + PASSWORD + "\"}").ok();
    }
}
