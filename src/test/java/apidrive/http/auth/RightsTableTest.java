package apidrive.http.auth;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static apidrive.testing.TestFiles.storeObject;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.config.ProtocolName;
import apidrive.common.config.PublicAccess;
import apidrive.common.wire.Document;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.drive.Pictures;
import apidrive.legacy.cloudstrype.CloudstrypeProtocol;
import apidrive.legacy.hifadhi.HifadhiProtocol;
import apidrive.testing.OpenApi;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Every right against every route and protocol. A route without a row in these tables fails a test. */
class RightsTableTest {
    /** The rights that a request in a shared folder needs. Each request has a file or folder of its own. */
    private static final List<Row> BY_PATH = rows("""
            see                     | GET ?recursive, GET file?versions, GET ?activity, GET file?activity
            read                    | GET file, HEAD file, GET file?info, GET file?version=1
            read                    | GET folder/?zip, HEAD ?zip, POST ?zip, GET picture?thumbnail=96, GET file?text
            add                     | PUT new, PUT new-folder/, PUT checked?check
            read add                | POST file?copy=~copy, POST folder/?copy=~copy/
            change                  | POST renamed?move=~other-name
            change read delete add  | POST moved?move=~folder/
            read change             | POST file?copy=~replaced&overwrite
            read change delete      | POST consumed?move=~replaced&overwrite
            delete                  | POST trashed?trash, DELETE deleted, DELETE gone/?recursive""");
    private static final List<Row> BY_LINK = rows("""
            see                     | GET ?recursive
            read                    | GET file, HEAD file, GET folder/?zip, GET picture?thumbnail=96, GET file?text
            add                     | PUT new, PUT new-folder/
            delete                  | DELETE deleted, DELETE gone/""");
    /** WebDAV; the destination follows {@code >}. */
    private static final List<Row> BY_DAV = rows("""
            see                     | PROPFIND file, PROPFIND folder/
            read                    | GET file, HEAD file
            add                     | PUT new, MKCOL new-folder/
            read add                | COPY file>copy, COPY folder/>folder-copy/
            change                  | MOVE renamed>other-name, PROPPATCH file, LOCK picture
            change read delete add  | MOVE moved>folder/moved
            read change             | COPY file>replaced
            read change delete      | MOVE consumed>replaced
            delete                  | DELETE deleted, DELETE gone/""");
    private static final Map<String, String> BODIES = Map.of(
            "POST ?zip", "{\"Names\":[\"file\"]}",
            "PROPPATCH file", "<propertyupdate xmlns='DAV:'><set><prop><a xmlns='a:'/></prop></set></propertyupdate>",
            "LOCK picture", "<lockinfo xmlns='DAV:'><lockscope><shared/></lockscope><locktype><write/></locktype>"
                    + "</lockinfo>");
    /** The rights that Cloudstrype requests need; its clients name a shared file by its uid. */
    private static final List<Row> BY_UID = rows("""
            see                     | GET /api/filesystem/info/~, GET /api/v1/me/files/by-uid:~:
            read                    | GET /api/filesystem/data/~, GET /api/v1/me/files/by-uid:~:/data/
            change                  | POST /api/filesystem/info/~, PUT /api/filesystem/file/~/
            change                  | DELETE /api/v1/me/files/by-uid:~:/tags/a/
            delete                  | DELETE /api/v1/me/files/by-uid:~:""");
    /** The lowest role that other requests need in a group; {@code ~} is its name. Files are in the rows above. */
    private static final List<Row> BY_ROLE = rows("""
            viewer  | GET groups/~/members, GET account/spaces/~, GET changes/~, GET encryption/spaces/~/members
            editor  | POST shares, POST files/~/template/trashed?trash
            editor  | POST /ocs/v2.php/apps/files_sharing/api/v1/shares?shareType=3&path=/~/template/file
            manager | PUT groups/~/members/owner, DELETE groups/~/members/owner, PUT account/spaces/~
            manager | GET storage/spaces/~, GET webhooks/~, DELETE files/~/template/file?version=1
            manager | GET files/~/template/?chart""");
    /** The lowest role that requests of S3 need, with a key for the group's space. */
    private static final Map<GroupRole, List<Consumer<S3Client>>> BY_S3 = Map.of(
            GroupRole.VIEWER, List.of(S3Client::listBuckets,
                    s3 -> s3.listObjectsV2(list -> list.bucket("template")),
                    s3 -> s3.getObjectAsBytes(get -> get.bucket("template").key("file"))),
            GroupRole.EDITOR, List.of(s3 -> s3.createBucket(create -> create.bucket("new")),
                    s3 -> s3.putObject(put -> put.bucket("template").key("new"), RequestBody.empty()),
                    s3 -> s3.createMultipartUpload(create -> create.bucket("template").key("large")),
                    s3 -> s3.deleteObject(delete -> delete.bucket("template").key("deleted")),
                    s3 -> s3.putBucketAcl(put -> put.bucket("template").acl("private"))),
            GroupRole.MANAGER, List.of(s3 -> s3.deleteBucketLifecycle(delete -> delete.bucket("template")),
                    s3 -> s3.putBucketVersioning(put -> put.bucket("template")
                            .versioningConfiguration(set -> set.status("Enabled"))),
                    s3 -> s3.getBucketNotificationConfiguration(get -> get.bucket("template")),
                    s3 -> s3.createBucket(create -> create.bucket("locked").objectLockEnabledForBucket(true))));
    /** What other routes need; paths are relative to {@code /api/drive/}. All of {@code /api/admin} needs admin. */
    private static final List<Row> ROUTES = rows("""
            nothing | GET /health/live, GET /health/ready, GET /metrics, GET openapi.json, GET session
            nothing | GET storage/providers, GET /accounts/login, GET /accounts/login/{provider}
            nothing | POST /accounts/login
            secret  | GET /accounts/login/{provider}/complete, GET /accounts/logout, POST join
            secret  | POST session, POST jwt, POST registration, POST password-link, POST password-link/check
            secret  | POST password-link/mail
            nothing | GET sign-on, POST sign-on, POST sign-on/program
            secret  | POST sign-on/complete
            secret  | POST /api/admin/session, DELETE session, GET /s/{secret}/{path}, HEAD /s/{secret}/{path}
            secret  | PUT /s/{secret}/{path}, POST /s/{secret}/{path}, DELETE /s/{secret}/{path}
            read    | POST retrieve, POST batch/retrieve, POST batch/renew, GET chunk/{id}, HEAD chunk/{id}
            read    | GET object/{root}, HEAD object/{root}, GET object/{root}.apidrive
            read    | GET slots, GET network, GET load, GET servers, GET search
            read    | GET files/{space}/{path}, HEAD files/{space}/{path}
            read    | GET changes/{space}
            read    | OPTIONS upload, OPTIONS upload/{id}, HEAD upload/{id}
            write   | POST store, POST batch/store, PUT chunk, POST chunk, PUT chunk/{id}, POST shares/qr
            write   | PUT object, POST object, DELETE object/{root}, POST upload, PATCH upload/{id}, DELETE upload/{id}
            write   | PUT files/{space}/{path}, POST files/{space}/{path}, DELETE files/{space}/{path}
            write   | PATCH files/{space}/{path}
            account | GET account, GET people, GET shares, POST shares, GET shares/received, DELETE shares/{id}
            account | GET shares/rules, GET shares/links, PATCH shares/{id}, POST shares/{id}/mail
            account | GET reads/links/{id}
            session | GET reads/credentials, GET reads/credentials/{id}
            session | GET account/news, POST account/news/seen, GET account/notifications, PUT account/notifications
            session | PUT account/notifications/muted/{id}, DELETE account/notifications/muted/{id}
            session | DELETE account/alerts/{id}
            session | GET account/accepted-buckets, POST account/accepted-buckets
            session | DELETE account/accepted-buckets/{name}
            account | GET account/spaces/{name}, GET account/uploads, DELETE account/uploads/{id}
            account | GET favourites, GET favourites/ids, PUT favourites/{id}, DELETE favourites/{id}
            account | GET mounts, PUT mounts/{id}, DELETE mounts/{id}
            account | GET actors, GET actors/{actor}
            account | GET recent, GET recent/deletions, GET encryption, GET encryption/spaces/{name}/members
            session | POST encryption/key, PUT encryption/key, DELETE encryption/key
            session | PUT encryption/spaces/{name}, DELETE encryption/spaces/{name}
            session | PUT encryption/spaces/{name}/members/{member}
            account | GET storage/spaces/{space}, POST storage/spaces/{space}/stores/{id}/verify, GET storage/members
            session | POST storage/clouds, PUT storage/clouds/{id}/credentials, POST storage/members
            session | GET webhooks/{space}, POST webhooks/{space}, POST webhooks/{space}/{id}/test
            session | PATCH webhooks/{space}/{id}, DELETE webhooks/{space}/{id}, POST webhooks/{space}/{id}/retry
            session | PUT storage/spaces/{space}/policy, DELETE storage/spaces/{space}/stores/{id}
            session | PUT account/spaces/{name}
            account | GET groups/{name}/members
            session | PUT groups/{name}/members/{member}, DELETE groups/{name}/members/{member}
            session | POST account/devices, POST account/devices/check, POST account/devices/code
            session | POST account/devices/{id}/wipe, POST account/recent-sign-in, GET account/recent-sign-in
            admin   | GET storage/shared, DELETE storage/shared/{id}, POST storage/shared/{id}/verify
            admin   | GET storage/object-store, PUT storage/object-store, DELETE storage/object-store
            admin   | POST storage/object-store/test
            session | POST sign-on/program/check, POST sign-on/program/allow
            session | GET review, POST review/remove, POST shares/hand-over
            session | GET account/second-factor, POST account/second-factor, PUT account/second-factor
            session | POST account/second-factor/recovery-codes, POST account/second-factor/removal, PUT account/email
            session | PUT account/language
            session | PUT account/password, GET account/sessions, DELETE account/sessions/{id}
            session | GET account/credentials, POST account/credentials, DELETE account/credentials/{id}""");
    private static final Map<ProtocolName, List<Row>> PROTOCOLS = Map.of(
            ProtocolName.CLOUDSTRYPE_AUTH, rows("""
                    nothing | GET /oauth2/authorize/
                    secret  | POST /api/auth/login, POST /api/auth/refresh, POST /api/auth/logout
                    secret  | POST /api/rest-auth/login/, POST /api/rest-auth/logout/
                    secret  | POST /api/rest-auth/password/reset/, POST /api/rest-auth/password/reset/confirm/
                    secret  | POST /oauth2/token/, POST /oauth2/revoke_token/, POST /oauth2/introspect/
                    account | GET /api/v1/me/, GET /api/auth/me, GET /api/auth/user/me, GET /api/rest-auth/user/
                    account | GET /api/auth/validate, GET /api/auth/authorize?path=/
                    account | GET /api/auth/group/, GET /api/auth/group/{id}
                    session | PATCH /api/auth/user/me, DELETE /api/auth/user/{id}, PATCH /api/rest-auth/user/
                    session | POST /api/rest-auth/password/change/, POST /oauth2/authorize/
                    session | GET /oauth2/applications/, POST /oauth2/applications/, GET /oauth2/applications/{id}/
                    session | POST /oauth2/applications/{id}/update/, POST /oauth2/applications/{id}/delete/
                    session | GET /oauth2/authorized_tokens/, POST /oauth2/authorized_tokens/{id}/delete/
                    admin   | GET /api/auth/user/, PUT /api/auth/user/, GET /api/auth/user/owner
                    admin   | PATCH /api/auth/user/owner, DELETE /api/auth/user/owner
                    admin   | PUT /api/auth/group/, DELETE /api/auth/group/{id}
                    admin   | PUT /api/auth/group/{id}/user/guest, DELETE /api/auth/group/{id}/user/guest"""),
            ProtocolName.S3, rows("key | GET /s3/, PUT /s3/abc, GET /s3/abc/a, PUT /s3/abc/a, DELETE /s3/abc/a"),
            ProtocolName.DAV, rows("""
                    nothing | OPTIONS /dav/, OPTIONS /dav/owner/
                    read    | GET ~, HEAD ~, PROPFIND ~
                    sign-in | GET /dav/, PROPFIND /dav/owner/{id}, PUT ~, MKCOL ~, DELETE ~, COPY ~, MOVE ~
                    sign-in | PROPPATCH ~, LOCK ~, UNLOCK ~""".replace("~", "/dav/public/{id}")),
            ProtocolName.SYNC, rows("""
                    nothing | GET /status.php, GET /index.php/204, GET /ocs/v1.php/cloud/capabilities
                    account | SEARCH /remote.php/dav, REPORT /remote.php/webdav/, GET /ocs/v2.php/search/providers
                    account | GET /index.php/core/preview, GET /index.php/apps/files_trashbin/preview
                    account | PROPFIND /remote.php/dav/trashbin/guest/trash
                    account | GET /ocs/v2.php/apps/files_sharing/api/v1/sharees
                    account | GET ~, POST ~, GET ~/1, PUT ~/1, DELETE ~/1
                    account | GET /ocs/v2.php/cloud/user, HEAD /remote.php/dav, GET /remote.php/webdav/"""
                    .replace("~", "/ocs/v2.php/apps/files_sharing/api/v1/shares")),
            ProtocolName.SOS_UPLOAD, rows("write | POST /upload, POST /sos/upload"),
            ProtocolName.SOS_DOWNLOAD, rows("read | GET /fetch/a, HEAD /fetch/a"),
            ProtocolName.SOS_BLOB,
            rows("read | GET /blob/a, HEAD /blob/a, GET /blobs, GET /alive\nwrite | POST /blob/a"),
            ProtocolName.CLOUDSTRYPE_FILES, rows("""
                    nothing | GET /app/, GET /how/1/
                    read    | GET /api/v1/clouds/
                    account | POST /api/chunk/, PUT /api/chunk/chunk/, GET /api/chunk/{id}, DELETE /api/chunk/{id}
                    account | POST /api/array/{id}, PUT /api/array/chunk/, GET /api/array/{id}, DELETE /api/array/{id}
                    account | POST /api/cloud/{id}, PUT /api/cloud/chunk/, GET /api/cloud/{id}, DELETE /api/cloud/{id}
                    account | GET /api/filesystem/info, GET /api/filesystem/info/{id}, POST /api/filesystem/info/{id}
                    account | POST /api/filesystem/data, GET /api/filesystem/data/{id}, PUT /api/filesystem/file/{id}/
                    account | GET ~dirs/by-path:/:, POST ~dirs/by-path:/d:, DELETE ~dirs/by-uid:a:, GET ~dirs/by-tag:a:
                    account | GET ~files/by-uid:a:, DELETE ~files/by-path:/a:, GET ~files/by-path:/a:/data/
                    account | POST ~files/by-path:/a:/data/, GET ~files/by-uid:a:/data/a/, POST ~files/by-uid:a:/move/
                    account | POST ~files/by-uid:a:/copy/, POST ~files/by-uid:a:/share/, POST ~files/by-uid:a:/trash/
                    account | POST ~files/by-uid:a:/tags/, DELETE ~files/by-uid:a:/tags/a/
                    account | GET ~tags/, POST ~tags/, GET ~tags/a/, PUT ~tags/a/, DELETE ~tags/a/
                    account | GET ~shares/, GET ~shares/received/, DELETE ~shares/{id}/
                    account | GET ~trash/, POST ~trash/1/restore/, DELETE ~trash/1/
                    account | GET ~options/, GET ~clouds/
                    session | POST ~options/""".replace("~", "/api/v1/me/")),
            ProtocolName.HIFADHI, rows("""
                    read | GET /hifadhi/, GET /api/v1/health, GET /api/v1/download/K@a, GET /api/v1/stream/K@a
                    key  | POST /api/v1/store, POST /api/v1/delete, GET /api/v1/shard_download/K@a
                    key  | GET /api/v1/presign/K@a, DELETE /api/v1/presign, GET /api/v1/information
                    key  | GET /api/v1/pre-sign/K@a, DELETE /api/v1/pre-sign, GET /api/v1/logs, DELETE /api/v1/logs
                    key  | GET /api/v1/ipv4access/K@a, DELETE /api/v1/ipv4access/K@a, POST /api/v1/fail-over
                    key  | POST /api/v1/cache, POST /api/v1/shard_cache, POST /api/v1/delete_cache
                    key  | POST /api/v1/register, GET /api/v1/registered_instances
                    key  | GET /api/v1/get_registered_instances
                    key  | GET /api/v1/shard_instance?instance_name=K, POST /api/v1/shard_instance?instance_name=K"""),
            ProtocolName.DTFC, rows("""
                    read  | GET /{sha512}, HEAD /{sha512}, GET /dtfc/a.txt/sha512, GET /{sha512}/ffmetadata
                    write | PUT /a.txt, DELETE /{sha512}, PUT /refreshpeers.html"""));

    private record Row(List<String> needs, String method, String path) {
        /** Sends the request for a folder, which has this URL and this path in its space. */
        Reply send(TestClient client, String url, String folder) {
            String[] names = path.replace("~", folder).split(">");
            return (names.length == 1 ? client : client.with("Destination", url + names[1])).with("Depth",
                    method.equals("PROPFIND") ? "1" : "infinity").call(method, url + names[0],
                    BODIES.getOrDefault(method + " " + path, "").getBytes(UTF_8));
        }

        String route() {
            return path.startsWith("/") ? path : "/api/drive/" + path;
        }

        /** Returns the route with values for its parameters. */
        String example() {
            return route().replace("{space}", "public").replace("{sha512}", "0".repeat(128))
                    .replaceAll("\\{\\w+}", UUID.randomUUID().toString());
        }
    }

    private static TestNode node;
    private static TestClient owner;
    private static TestClient guest;
    private static TestClient guestsProgram;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("public-access", "write"));  // or it follows the nodes that tests start
        owner = invite(administrator(node), "owner");
        guest = invite(administrator(node), "guest");
        guestsProgram = guest.signedOut().basic(guest.ok("POST", "/api/drive/account/credentials",
                "Kind", "app-password", "Name", "a").text("Secret").orElseThrow());
        Stream.of("file", "folder/a", "renamed", "moved", "replaced", "consumed", "trashed", "deleted", "gone/a")
                .forEach(name -> owner.write(FILES + "owner/template/" + name, "original"));
        owner.put(FILES + "owner/template/picture", Pictures.of("png", 2, 2));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void every_route_and_protocol_has_a_row() {
        assertThat(routes().map(row -> row.method() + " " + row.route()))
                .containsExactlyInAnyOrderElementsOf(OpenApi.routes());
        assertThat(PROTOCOLS).containsOnlyKeys(ProtocolName.values());
    }

    @Test
    void every_webdav_method_has_a_row() {
        assertThat(PROTOCOLS.get(ProtocolName.DAV).stream().map(Row::method))
                .contains(guest.call("OPTIONS", "/dav/", null).header("Allow").split(", "));
    }

    @Test
    void every_cloudstrype_route_has_a_row() {
        List<CloudstrypeProtocol> protocols = node.protocols().stream().filter(CloudstrypeProtocol.class::isInstance)
                .map(CloudstrypeProtocol.class::cast).toList();

        assertThat(protocols).hasSize(2).allSatisfy(protocol -> assertThat(protocol.routes().stream()
                .filter(route -> PROTOCOLS.get(protocol.name()).stream().noneMatch(row ->
                        route.methods().contains(row.method())
                                && route.path().matcher(row.example().split("\\?")[0]).matches()))
                .map(route -> route.methods() + " " + route.path())).isEmpty());
    }

    @Test
    void every_hifadhi_route_has_a_row() {
        List<String> rows = PROTOCOLS.get(ProtocolName.HIFADHI).stream()
                .map(row -> row.method() + " " + row.path().replaceAll("/api/v1/|K@a|\\?.*", "")).toList();

        assertThat(node.protocols().stream().filter(HifadhiProtocol.class::isInstance)
                .flatMap(protocol -> ((HifadhiProtocol) protocol).endpoints())).isNotEmpty().isSubsetOf(rows);
    }

    /** AccountsTest, LinksTest and SignInTest cover the routes that authenticate by a secret in the request. */
    @ParameterizedTest
    @EnumSource(PublicAccess.class)
    void each_route_admits_exactly_the_clients_of_its_row(PublicAccess access) {
        TestAccounts.setSignInAge(node, "guest", Duration.ZERO);
        TestClient stranger = TestClient.of(node);
        Map<String, TestClient> clients = Map.of(
                "nothing" + List.of("", " read", " read write").get(access.ordinal()), stranger,
                "nothing read write sign-in", stranger.bearer(administrator(node)
                        .ok("POST", "/api/admin/tokens", "Name", "a", "Kind", "writer").text("Token").orElseThrow()),
                "nothing read write sign-in account", guestsProgram,
                "nothing read write sign-in account session", guest);
        List<Row> rows = Stream.concat(routes(), PROTOCOLS.values().stream().flatMap(List::stream))
                .filter(row -> !row.needs().contains("secret")).toList();
        try (TestNode other = TestNode.start(node.database(), Map.of("public-access", access.text(),
                "hifadhi-instance-name", "K", "hifadhi-shard-key", "right"))) {
            clients.forEach((has, client) -> {
                TestClient there = client.at(other).with("SHARD-KEY", "wrong");
                for (Row row : rows) {
                    int status = there.status(row.method(), row.example());

                    assertThat(status).as("%s", row).isLessThan(500);
                    assertThat(status != 401 && status != 403).as("%s for '%s': %d", row, has, status)
                            .isEqualTo(has.contains(row.needs().get(0)));
                }
            });
        }
    }

    @Test
    void a_session_that_needs_a_second_factor_can_only_set_it_up() {
        TestClient admin = administrator(node);
        TestClient person = invite(admin, "without-factor");
        admin.ok("PUT", "/api/admin/accounts/without-factor", "IsAdministrator", true);
        admin.ok("PUT", "/api/admin/second-factor", "RequiredFor", "administrators");
        try (TestNode closed = TestNode.start(node.database(), Map.of("public-access", "none",
                "hifadhi-instance-name", "K", "hifadhi-shard-key", "right"))) {
            TestClient there = person.at(closed).with("SHARD-KEY", "wrong");

            assertThat(Stream.concat(routes(), PROTOCOLS.values().stream().flatMap(List::stream))
                    .filter(row -> !row.needs().contains("secret") && !row.needs().contains("nothing"))
                    .filter(row -> !List.of(401, 403).contains(there.status(row.method(), row.example())))
                    .map(Row::path)).isNotEmpty().allMatch(path -> path.startsWith("account/second-factor"));
        } finally {
            admin.ok("PUT", "/api/admin/second-factor", "RequiredFor", "nobody");
        }
    }

    @Test
    void only_the_routes_for_files_admit_a_limited_credential() {
        Pattern forFiles = Pattern.compile("/api/drive/(files/|search|upload|slots|load|network|servers|encryption$)"
                + "|/api/drive/changes/|/ocs/v2.php/(cloud/user|search/)|/remote.php/|/index.php/core/preview"
                + "|/dav/|/api/(chunk|filesystem)/|/api/v1/me/(dirs|files|tags|trash)/(?!.*/share/)");
        try (TestNode closed = TestNode.start(node.database(), Map.of("public-access", "none",
                "hifadhi-instance-name", "K", "hifadhi-shard-key", "right"))) {
            TestClient limited = guest.signedOut().basic(credential(guest, "token", "Space", "guest")).at(closed)
                    .with("SHARD-KEY", "wrong");

            assertThat(Stream.concat(routes(), PROTOCOLS.values().stream().flatMap(List::stream))
                    .filter(row -> !row.needs().contains("secret") && !row.needs().contains("nothing"))
                    .filter(row -> !forFiles.matcher(row.route()).lookingAt())
                    .filter(row -> !List.of(401, 403).contains(limited.status(row.method(), row.example()))))
                    .isEmpty();
            assertThat(limited.status("GET", "/api/drive/servers")).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @CsvSource({"read,see read", "add,see read add", "all,see read add change delete"})
    void a_limited_credential_has_exactly_the_rights_of_its_access(String access, String rights) {
        Map.of(BY_PATH, FILES, BY_DAV, "/dav/").forEach((rows, url) -> {
            String folder = copyOfTemplate();
            TestClient limited = owner.signedOut().basic(credential(owner, "token", "Path", folder, "Access", access));
            check(rows, List.of(rights.split(" ")), limited, url + "owner/" + folder, folder);
        });
    }

    @Test
    void each_request_in_a_shared_folder_needs_exactly_the_rights_of_its_row() {
        IntStream.range(1, 32).mapToObj(bits -> new Rights(Stream.of(Right.values())
                .filter(right -> (bits >> right.ordinal() & 1) == 1).collect(Collectors.toSet())).texts())
                .distinct().forEach(rights -> {
                    String direct = copyOfTemplate();
                    share(owner, "owner/" + direct, "With", "guest", "Rights", rights);
                    check(BY_PATH, rights, guest, FILES + "owner/" + direct, direct);
                    String linked = copyOfTemplate();
                    check(BY_LINK, rights, guest.signedOut(),
                            createLink(owner, "owner/" + linked, "Rights", rights) + "/", linked);
                    String mounted = copyOfTemplate();
                    share(owner, "owner/" + mounted, "With", "guest", "Rights", rights);
                    check(BY_DAV, rights, guestsProgram, "/dav/owner/" + mounted, mounted);
                });
    }

    @ParameterizedTest
    @EnumSource(value = Right.class, names = "ADD", mode = EnumSource.Mode.EXCLUDE)
    void each_request_by_uid_needs_exactly_the_right_of_its_row(Right right) {
        String folder = copyOfTemplate();
        String uid = owner.get("/api/filesystem/info?path=" + folder + "file").document().text("id").orElseThrow();
        assertThat(BY_UID).allMatch(row -> guest.status(row.method(), row.path().replace("~", uid)) == 404);

        share(owner, "owner/" + folder, "With", "guest", "Rights", List.of(right.text()));

        for (Row row : BY_UID) {
            assertThat(guest.status(row.method(), row.path().replace("~", uid))).as("%s", row)
                    .isEqualTo(List.of("see", right.text()).containsAll(row.needs()) ? 200 : 403);
        }
    }

    /** Hifadhi, SOS and dtfc know no groups. */
    @ParameterizedTest
    @EnumSource(GroupRole.class)
    void each_role_has_exactly_its_rights_in_each_protocol(GroupRole role) {
        List<String> rights = role == GroupRole.VIEWER ? List.of("see", "read") : Rights.ALL.texts();
        String group = createGroup("guest", role);
        Map.of(FILES + group + "/", BY_PATH, "/dav/" + group + "/", BY_DAV).forEach((url, rows) -> {
            String folder = copyOfTemplate(group);
            check(rows, rights, guestsProgram, url + folder, group, folder);
        });
        String synced = copyOfTemplate(group);
        check(BY_DAV.stream().filter(row -> !row.method().equals("LOCK")).toList(), rights,
                guestsProgram.with("Overwrite", "T"), "/remote.php/dav/files/guest/" + group + "/" + synced,
                group, synced);
        String uid = "%08x%016x".formatted(
                node.database().number("SELECT space FROM directory.space WHERE name = ?", group),
                Long.parseLong(owner.ok("GET", FILES + group + "/template/file?info").get("Id", Object.class)
                        .orElseThrow().toString()));

        assertThat(BY_UID).allSatisfy(row -> assertThat(guest.status(row.method(), row.path().replace("~", uid)))
                .isEqualTo(rights.containsAll(row.needs()) ? 200 : 403));
    }

    @ParameterizedTest
    @EnumSource(GroupRole.class)
    void each_decision_about_a_group_needs_the_role_of_its_row(GroupRole role) {
        String group = createGroup("guest", role);
        owner.write(FILES + group + "/template/file", "second version");
        Map<String, Document> bodies = Map.of("PUT groups/~/members/owner", new Document().with("Role", "editor"),
                "PUT account/spaces/~", new Document().with("HistoryDays", 40),
                "POST shares", new Document().with("Space", group).with("Path", "template/"));

        for (Row row : BY_ROLE) {
            String url = row.route().replace("~", group);
            Document body = bodies.get(row.method() + " " + row.path());
            Reply reply = body != null ? guest.json(row.method(), url, body) : (url.startsWith("/ocs/")
                    ? guestsProgram.with("OCS-APIRequest", "true") : guest).call(row.method(), url, null);

            assertThat(reply.status() < 300 ? 200 : reply.status()).as("%s: %s", row, reply.text())
                    .isEqualTo(role.includes(GroupRole.parse(row.needs().get(0))) ? 200 : 403);
        }
    }

    @ParameterizedTest
    @EnumSource(GroupRole.class)
    void each_request_of_s3_needs_the_role_of_its_row(GroupRole role) {
        try (TestS3 s3 = TestS3.on(node, role.text());
                S3Client key = s3.limitedClient("Space", createGroup(role.text(), role))) {
            BY_S3.forEach((needed, requests) -> requests.forEach(request -> {
                if (role.includes(needed)) {
                    request.accept(key);
                } else {
                    assertThatThrownBy(() -> request.accept(key)).hasMessageContaining("Status Code: 403");
                }
            }));
        }
    }

    @Test
    void unauthorized_clients_cannot_tell_which_files_exist() {
        List<Row> rows = Stream.concat(BY_PATH.stream(), rows("""
                any | PUT file, PUT folder/, GET ?trash, POST ?restore=1, DELETE ?trash=1""").stream()).toList();
        Supplier<List<String>> answers = () -> Stream.of(guest, guest.signedOut(), guest.with("If-Match", "\"x\""))
                .flatMap(client -> rows.stream().map(row -> client.call(row.method(),
                        FILES + "later/a/" + row.path().replace("~", "a/"), null)))
                .map(answer -> answer + answer.text()).toList();
        List<String> withoutSpace = answers.get();

        TestClient admin = administrator(node);
        invite(admin, "later");
        admin.ok("POST", FILES + "owner/template/?copy=a/&space=later");

        assertThat(answers.get()).isEqualTo(withoutSpace);
    }

    @Test
    void a_closed_node_refuses_disguised_paths_strangers_and_other_nodes() {
        String root = storeObject(TestClient.of(node), "treasure".getBytes(UTF_8));
        try (TestNode closed = TestNode.start(node.database(), Map.of("public-access", "none"))) {
            TestClient stranger = TestClient.of(closed);
            String object = "/api/drive/object/" + root;

            assertThat(guest.at(closed).read(object)).isEqualTo("treasure");
            assertThat(Stream.of(object, object.toUpperCase(Locale.ROOT), "/health/.." + object, "/s/x/../.." + object,
                    "/api/drive/session/../object/" + root, "/api/drive/files/%2E%2E/object/" + root,
                    "/api/drive/files;/../object/" + root, "/admin/..;" + object).map(stranger::read))
                    .noneMatch(text -> text.contains("treasure"));
            assertThat(stranger.json("POST", "/api/drive/registration", "Name", "a", "Password", PASSWORD)
                    .status()).isEqualTo(403);
            assertThat(guest.at(closed).read("/api/drive/network")).contains("Closed\":true");
        }
    }

    private static void check(List<Row> rows, List<String> rights, TestClient client, String url, String folder) {
        check(rows, rights, client, url, "owner", folder);
    }

    private static void check(List<Row> rows, List<String> rights, TestClient client, String url, String space,
            String folder) {
        for (Row row : rows) {
            Reply answer = row.send(client, url, folder);
            List<String> missing = row.needs().stream().filter(right -> !rights.contains(right)).toList();
            String what = row + " with " + rights + ": " + answer.text();
            if (missing.isEmpty()) {
                assertThat(answer.status()).as(what).isBetween(200, 207);
            } else if (!rights.contains("see") || row.method().equals("HEAD")) {
                assertThat(answer.status()).as(what).isIn(403, 404);
            } else {
                assertThat(answer.status()).as(what).isEqualTo(403);
                assertThat(missing).as(what).anyMatch(right -> answer.text().contains("'" + right + "'"));
            }
        }
        client.write(url + "file", "changed");
        assertThat(owner.read(FILES + space + "/" + folder + "file"))
                .isEqualTo(rights.contains("change") ? "changed" : "original");
    }

    /** Creates a group that has the template, the owner as a manager, and one more member. Returns its name. */
    private static String createGroup(String member, GroupRole role) {
        String group = "group-" + UUID.randomUUID();
        TestAccounts.createGroup(administrator(node), group, "owner:manager", member + ":" + role.text());
        owner.ok("POST", FILES + "owner/template/?copy=template/&space=" + group);
        return group;
    }

    private static String copyOfTemplate() {
        return copyOfTemplate("owner");
    }

    private static String copyOfTemplate(String space) {
        String folder = UUID.randomUUID() + "/";
        owner.ok("POST", FILES + space + "/template/?copy=" + folder);
        return folder;
    }

    private static Stream<Row> routes() {
        return Stream.concat(ROUTES.stream(), OpenApi.routes().stream()
                .filter(route -> route.contains(" /api/admin/") && !route.equals("POST /api/admin/session"))
                .flatMap(route -> rows("admin | " + route).stream()));
    }

    private static List<Row> rows(String table) {
        return table.lines().map(line -> line.split(" +\\| ")).flatMap(cells -> Stream.of(cells[1].split(", "))
                .map(request -> request.split(" "))
                .map(request -> new Row(List.of(cells[0].split(" ")), request[0], request[1]))).toList();
    }
}
