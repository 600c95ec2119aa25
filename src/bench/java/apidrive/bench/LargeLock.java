package apidrive.bench;

import java.net.URI;
import java.util.List;

import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.server.Server;
import apidrive.bench.server.Testbed;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;

/** Locks the account of a person who has 100,000 links in a group, and reviews it. The links are inserted by SQL. */
record LargeLock(Testbed testbed) implements Section {
    private static final String DATABASE = "bench_lock";
    private static final int LINKS = 100_000;
    private static final double TARGET_SECONDS = 1;
    private static final String ADD_LINKS = """
            WITH granted AS (
                INSERT INTO directory.right
                SELECT space, entry, 'link ' || encode(sha256(int4send(number)), 'hex'), true, true, true, false,
                       false, false
                  FROM directory.entry JOIN directory.space USING (space), generate_series(1, %d) AS number
                 WHERE name = 'team' AND key = '/' RETURNING space, entry, subject),
            shared AS (
                INSERT INTO directory.share (space, entry, subject, id, creator, created_at, secret)
                SELECT granted.*, gen_random_uuid(), account, now(), '' FROM granted, directory.account
                 WHERE name = 'tom' RETURNING id, space, creator)
            INSERT INTO directory.origin (target, space, account, kind, actor, credential_kind, credential_name)
            SELECT *, 'share', 'tom', 'password', 'password' FROM shared""".formatted(LINKS);

    @Override
    public List<String> names() {
        return List.of("accounts: lock");
    }

    @Override
    public String measure() throws Exception {
        Server node = testbed.jetty("lock", DATABASE, "--registration=true").get();
        TestClient stranger = TestClient.of(URI.create("http://127.0.0.1:" + node.port()));
        TestClient ada = stranger.session(
                stranger.json("POST", "/api/drive/registration", "Name", "ada", "Password", TestAccounts.PASSWORD));
        testbed.databases().execute(DATABASE, "UPDATE directory.account SET is_administrator = (name = 'ada')");
        TestAccounts.invite(ada, "tom");
        TestAccounts.createGroup(ada, "team", "ada:manager", "tom:editor");
        testbed.databases().execute(DATABASE, ADD_LINKS, "VACUUM ANALYZE", "CHECKPOINT");

        double lock = Seconds.of(() -> ada.ok("POST", "/api/admin/accounts/tom/lock"));
        double review = Seconds.of(() -> ada.read("/api/drive/review?account=tom"));
        double news = Seconds.of(() -> ada.read("/api/drive/account/news"));
        Markdown table = new Markdown("lock, s", "target", "first page of the review, s", "the manager's news, s");
        table.row(Markdown.format("%.2f", lock), Markdown.atMost(TARGET_SECONDS, lock, "%.0f"),
                Markdown.format("%.2f", review), Markdown.format("%.2f", news));
        return Markdown.format("### Locking an account with %,d links\n\n", LINKS) + table;
    }
}
