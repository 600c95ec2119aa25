package apidrive.backup.nextcloud.sharing;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.app.TestNode;
import apidrive.backup.nextcloud.TestNextcloud;
import apidrive.directory.base.secret.Argon2Hash;
import apidrive.http.FileUrl;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;

/**
 * A Nextcloud with Ada and Bob in sales and Carl in hr, and the drive that imports it. Its ids end in a mark of their
 * own, so that tests can share a node; methods take them without it.
 */
final class Company implements AutoCloseable {
    static final int PERSON = 0;
    static final int GROUP = 1;
    static final int MEMBER = 2;
    static final int LINK = 3;

    private static final String HASH = "3|" + Argon2Hash.of(TestAccounts.PASSWORD);

    final TestNextcloud nextcloud;
    private final TestNode node;
    private final String mark = "-" + UUID.randomUUID().toString().substring(0, 8);
    private final Map<String, SyncApp> apps = new HashMap<>();
    private long lastShare;

    Company(Path folder, TestNode node) {
        this.node = node;
        nextcloud = new TestNextcloud(folder);
        Stream.of("ada", "bob", "carl").forEach(name -> nextcloud.user(id(name), HASH));
        nextcloud.group(id("sales"), id("ada"), id("bob"));
        nextcloud.group(id("hr"), id("carl"));
    }

    String id(String name) {
        return name + mark;
    }

    /** Returns a path in a person's home. */
    String home(String name, String path) {
        return id(name) + "/files/" + path;
    }

    void grant(int teamFolder, String group, int bits) {
        nextcloud.sql("INSERT INTO oc_group_folders_groups VALUES (?, ?, ?, '')", teamFolder, bits, id(group));
    }

    void rule(long file, String type, String subject, int mask, int allowed) {
        nextcloud.sql("INSERT INTO oc_group_folders_acl VALUES (?, ?, ?, ?, ?)", file, type, id(subject), mask,
                allowed);
    }

    /** Adds an accepted share, and returns its id. */
    long share(int type, String owner, long file, String with, String place, int bits) {
        nextcloud.sql("""
                INSERT INTO oc_share (id, share_type, uid_owner, uid_initiator, item_type, file_source, share_with,
                                      file_target, permissions, stime)
                VALUES (?, ?, ?, ?, 'file', ?, ?, ?, ?, ?)""", ++lastShare, type, id(owner), id(owner), file, id(with),
                place, bits, TestNextcloud.DATE);
        return lastShare;
    }

    /** Adds a link at the address {@link #url}, and returns its id. */
    long link(String owner, long file, String token, int bits) {
        long link = share(LINK, owner, file, "", "/link", bits);
        change(link, "share_with = NULL, token = ?", id(token));
        return link;
    }

    String url(String token) {
        return "/s/" + id(token);
    }

    void change(long share, String assignments, Object... values) {
        nextcloud.sql("UPDATE oc_share SET " + assignments + " WHERE id = " + share, values);
    }

    /** Runs the import, and returns its report without the marks. */
    String run(String... options) {
        return nextcloud.importInto(node, options).replace(mark, "");
    }

    SyncApp app(String name) {
        return apps.computeIfAbsent(id(name), account -> {
            TestClient anybody = TestClient.of(node);
            TestClient browser = anybody.session(
                    anybody.json("POST", "/api/drive/session", "Name", account, "Password", TestAccounts.PASSWORD));
            return new SyncApp(account, browser, anybody.basic(TestAccounts.appPassword(browser)));
        });
    }

    /** Returns all paths that a person's sync app sees. */
    List<String> tree(String name) {
        return below(app(name), "").toList();
    }

    /** Returns the status of writing a file. */
    int write(String name, String path) {
        return app(name).files().put(FileUrl.encoded(path), "written").status();
    }

    /** Returns the people of whom a report says that their tree differs. */
    static List<String> differing(String report) {
        return report.lines().dropWhile(line -> !line.contains("all files at their old paths"))
                .takeWhile(line -> !line.isEmpty()).filter(line -> line.startsWith("  - "))
                .map(line -> line.substring(4, line.indexOf(':'))).distinct().toList();
    }

    @Override
    public void close() throws SQLException {
        nextcloud.close();
    }

    private static Stream<String> below(SyncApp app, String folder) {
        return app.list(folder, "oc:id").keySet().stream().map(name -> folder + name).flatMap(path ->
                Stream.concat(Stream.of(path), path.endsWith("/") ? below(app, path) : Stream.empty()));
    }
}
