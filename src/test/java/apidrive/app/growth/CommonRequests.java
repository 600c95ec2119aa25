package apidrive.app.growth;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.testing.OpenApi;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/**
 * The requests of {@link GrowthTest}. Each one changes or returns as much in a large drive as in a small one. They use
 * the space {@code ada}, in which {@code tree/} has more and more folders, and {@code flat/0/} more and more files.
 * They can be sent again: a {@code #} in a path stands for the number of the round.
 */
final class CommonRequests implements AutoCloseable {
    /** Searches, backups, a stream without an end, and the pages that sign in and out. */
    private static final String SKIPPED_ROUTES =
            "/api/drive/(search|people|actors)|/api/admin/(changes.csv|backup/.*|events)|/accounts/.*";
    private static final String READABLE = "tree/0/report-10.pdf";
    private static final byte[] SMALL = TestFiles.random(1_000);
    private static final byte[] LARGE = TestFiles.random(100_000);

    private final TestS3 account;
    private final TestClient admin;
    private final TestClient ada;
    private final TestClient bob;
    private final TestClient app;
    private final BiConsumer<String, Runnable> meter;
    private int round;

    /** Creates the accounts. {@code meter} gets each request with its name, and runs it. */
    CommonRequests(TestNode node, BiConsumer<String, Runnable> meter) {
        this.meter = meter;
        account = TestS3.on(node, "ada");
        admin = administrator(node);
        ada = account.person();
        bob = invite(admin, "bob");
        app = ada.signedOut().basic(appPassword(ada));
        createGroup(admin, "team", "ada:manager", "bob:editor");
        ada.put(FILES + "ada/" + DriveFill.MODEL, SMALL).is(201);
        ada.get(FILES + "ada/").is(200);  // folds the log
    }

    void sendAll() {
        round++;
        readFiles();
        changeFiles();
        share();
        webDav("/dav/ada/");
        webDav("/remote.php/dav/files/ada/");
        syncApp();
        s3();
        changeSettings();
        readPages();
    }

    @Override
    public void close() {
        account.close();
    }

    private void readFiles() {
        for (String path : List.of("", "tree/?limit=50", "flat/0/?limit=50", "tree/?recursive&limit=50",
                "?trash&limit=50", "?activity&limit=50", "tree/?info", READABLE, READABLE + "?info",
                READABLE + "?activity", "tree/0/report-13.pdf?versions")) {
            send(ada, "GET", FILES + "ada/" + path);
        }
        send(ada, "HEAD", FILES + "ada/" + READABLE);
        send(ada, "GET", "/api/drive/changes/ada");
        send(admin, "GET", "/api/admin/files/ada?path=flat/0/");
    }

    private void changeFiles() {
        String cursor = ada.get("/api/drive/changes/ada").one("Cursor");
        String folder = FILES + "ada/flat/0/#-";
        put(ada, folder + "small", SMALL);
        put(ada, folder + "large", LARGE);
        put(ada, folder + "small", LARGE);
        send(ada, "GET", folder + "large");
        send(ada, "POST", folder + "large?copy=flat/0/#-copy");
        send(ada, "POST", folder + "copy?move=tree/0/moved");
        send(ada, "POST", FILES + "ada/tree/0/moved?move=moved-#&space=team");
        send(ada, "POST", folder + "small?trash");
        send(ada, "DELETE", folder + "large");
        send(ada, "POST", FILES + "ada/tree/1/?copy=copied-#/");
        send(ada, "POST", FILES + "ada/tree/2#/?trash");
        send(ada, "DELETE", FILES + "ada/tree/3#/?recursive");
        send(ada, "POST", FILES + "ada/tree/4#/?move=copied-#/deeper/");
        send(ada, "POST", FILES + "ada/tree/?move=wood/");
        send(ada, "POST", FILES + "ada/wood/?move=tree/");
        String item = ada.get(FILES + "ada/?trash&limit=1").one("Entries.Number");
        send("restore from the trash", ada, "POST", FILES + "ada/?restore=" + item);
        send("changes since a cursor", ada, "GET", "/api/drive/changes/ada?cursor=" + cursor);
    }

    private void share() {
        meter.accept("share a folder", () -> TestFiles.share(ada, inRound("ada/tree/5#/"), "With", "bob"));
        send(bob, "GET", FILES + "ada/tree/5#/?limit=50");
        send(bob, "GET", FILES + "ada/tree/5#/report-5#10.pdf");
        meter.accept("create a link", () -> TestFiles.createLink(ada, "ada/flat/"));
        String link = TestFiles.createLink(ada, "ada/tree/");
        send("list a link", ada.signedOut(), "GET", link + "/?limit=50");
        send("download by a link", ada.signedOut(), "GET", link + "/0/report-10.pdf");
    }

    private void webDav(String top) {
        String folder = top + "flat/0/new/";
        send(app, "PROPFIND", top, "Depth", "1");
        send(app, "PROPFIND", top + "tree/0/", "Depth", "1");
        send(app, "PROPFIND", top + "flat/0/", "Depth", "0");
        send(app, "GET", top + READABLE);
        send(app, "MKCOL", folder);
        put(app, folder + "file", SMALL);
        send(app, "COPY", folder + "file", "Destination", app.uri(folder + "copy").toString());
        send(app, "MOVE", folder + "copy", "Destination", app.uri(folder + "moved").toString());
        send(app, "DELETE", folder + "file");
        send(app, "DELETE", folder);
    }

    private void syncApp() {
        send(app, "PROPFIND", "/remote.php/webdav", "Depth", "0");
        Stream.of("cloud/user", "cloud/capabilities", "apps/files_sharing/api/v1/shares")
                .forEach(path -> send(app, "GET", "/ocs/v1.php/" + path));
        String upload = "/remote.php/dav/uploads/ada/#/";
        send(app, "MKCOL", upload);
        put(app, upload + "1", LARGE);
        send(app, "MOVE", upload + ".file", "Destination",
                app.uri("/remote.php/dav/files/ada/flat/0/joined").toString());
    }

    private void s3() {
        S3Client s3 = account.client();
        meter.accept("S3 ListBuckets", s3::listBuckets);
        for (String bucket : List.of("tree", "flat")) {
            meter.accept("S3 ListObjectsV2 " + bucket, () -> s3.listObjectsV2(list -> list.bucket(bucket)));
            meter.accept("S3 ListObjectsV2 with a delimiter " + bucket,
                    () -> s3.listObjectsV2(list -> list.bucket(bucket).delimiter("/").maxKeys(50)));
            meter.accept("S3 ListObjectVersions " + bucket,
                    () -> s3.listObjectVersions(list -> list.bucket(bucket).maxKeys(50)));
        }
        meter.accept("S3 PutObject",
                () -> s3.putObject(put -> put.bucket("flat").key("0/key"), RequestBody.fromBytes(LARGE)));
        meter.accept("S3 HeadObject", () -> s3.headObject(head -> head.bucket("flat").key("0/key")));
        meter.accept("S3 GetObject", () -> s3.getObjectAsBytes(get -> get.bucket("flat").key("0/key")));
        meter.accept("S3 CopyObject", () -> s3.copyObject(copy -> copy.sourceBucket("flat").sourceKey("0/key")
                .destinationBucket("tree").destinationKey("0/key")));
        meter.accept("S3 DeleteObject", () -> s3.deleteObject(delete -> delete.bucket("flat").key("0/key")));
        meter.accept("S3 multipart upload", () -> {
            String id = s3.createMultipartUpload(begin -> begin.bucket("flat").key("0/parts")).uploadId();
            String tag = s3.uploadPart(part -> part.bucket("flat").key("0/parts").uploadId(id).partNumber(1),
                    RequestBody.fromBytes(LARGE)).eTag();
            s3.completeMultipartUpload(end -> end.bucket("flat").key("0/parts").uploadId(id).multipartUpload(
                    parts -> parts.parts(CompletedPart.builder().partNumber(1).eTag(tag).build())));
        });
    }

    private void changeSettings() {
        meter.accept("set a quota", () -> admin.json("PUT", "/api/admin/spaces/ada", "Quota", 1L << 40).is(204));
        put(ada, FILES + "ada/within-quota-#", SMALL);
        meter.accept("configure a space", () -> ada.ok("PUT", "/api/drive/account/spaces/ada", "IsCompressed", true));
        meter.accept("invite a person", () -> invite(admin, inRound("cleo-#")));
        send(admin, "DELETE", "/api/admin/accounts/cleo-#");
    }

    /** Sends each GET of the OpenAPI document that needs no id, so a new route is covered too. */
    private void readPages() {
        for (String route : OpenApi.routes()) {
            String path = route.substring(route.indexOf('/')).replace("groups/{name}", "groups/team")
                    .replaceAll("\\{(name|space)}", "ada");
            if (route.startsWith("GET ") && !path.contains("{") && !path.matches(SKIPPED_ROUTES)) {
                TestClient client = path.startsWith("/api/drive/") ? ada : admin;
                meter.accept("GET " + path, () -> assertThat(client.get(path).status()).as(path).isLessThan(500));
            }
        }
    }

    private void put(TestClient client, String path, byte[] body) {
        meter.accept("PUT " + path, () -> assertSuccess(client.put(inRound(path), body)));
    }

    private void send(TestClient client, String method, String path, String... headers) {
        send(method + " " + path, client, method, path, headers);
    }

    private void send(String name, TestClient client, String method, String path, String... headers) {
        meter.accept(name, () -> assertSuccess(client.call(method, inRound(path), null, headers)));
    }

    private String inRound(String path) {
        return path.replace("#", Integer.toString(round));
    }

    private static void assertSuccess(Reply reply) {
        assertThat(reply.status()).as("%s", reply).isBetween(200, 299);
    }
}
