package apidrive.bench;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.SpaceClient;
import apidrive.bench.client.SpaceClient.Protocol;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.server.Testbed;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * Rewinds a space of 100,000 files, and undoes what one person did there, while another client lists a folder. The
 * first rows are inserted by SQL, and have no bytes: the folders are three days old, the files two, and a day ago that
 * person overwrote and renamed each.
 */
record LargeRewind(Testbed testbed) implements Section {
    private static final String DATABASE = "bench_rewind";
    private static final int FILES = 100_000;
    private static final double TARGET_SECONDS = 60;
    private static final Duration MAX_WAIT = Duration.ofMinutes(20);
    private static final Duration POLL = Duration.ofMillis(200);

    /** Half of the files are in one folder, and the others in folders of 100. */
    private static final String ENTRIES = """
            WITH folder AS (
                INSERT INTO directory.entry (space, parent, key, stored_at, created_at)
                SELECT space, entry, number || '/', now(), now() - interval '3 days'
                  FROM directory.entry JOIN directory.space USING (space), generate_series(0, %1$d / 200) AS number
                 WHERE name = 'ada' AND key = '/'
                RETURNING space, entry, key)
            INSERT INTO directory.entry (space, parent, key, version, stored_at, created_at, placed_at)
            SELECT space, entry, number || '.locked', 2, now(), now() - interval '2 days', now() - interval '1 day'
              FROM folder, generate_series(1, CASE key WHEN '0/' THEN %1$d / 2 ELSE 100 END) AS number"""
            .formatted(FILES);
    private static final String PLACES = """
            INSERT INTO directory.place (space, entry, parent, key, since, until)
            SELECT space, entry, parent, replace(key, 'locked', 'txt'), created_at, placed_at
              FROM directory.entry WHERE version = 2""";
    private static final String CONTENTS = """
            INSERT INTO directory.content (space, content, root, size, sha1, sha256, sha512, stored_at, aes_key, md5)
            SELECT space, encode(substr(hash, 1, 16), 'hex')::uuid, hash, 1, substr(hash, 1, 20), hash, hash || hash,
                   now(), hash, substr(hash, 1, 16)
              FROM directory.entry, generate_series(1, 2) AS number, sha256(int8send(2 * entry + number)) AS hash
             WHERE version = 2""";
    private static final String VERSIONS = """
            INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at, retired_at)
            SELECT space, entry, number, encode(substr(hash, 1, 16), 'hex')::uuid, 'text/plain', '{}',
                   CASE number WHEN 1 THEN created_at ELSE placed_at END, CASE number WHEN 1 THEN placed_at END
              FROM directory.entry, generate_series(1, 2) AS number, sha256(int8send(2 * entry + number)) AS hash
             WHERE version = 2""";
    private static final String LOG = """
            INSERT INTO directory.change (space, position, at, actor, client, account, action, entry, path, folders,
                                          old_path, old_folders, files)
            SELECT space, row_number() OVER () + 1000, file.placed_at, name, '127.0.0.1/32', account, action,
                   file.entry, folder.key || file.key, ARRAY[folder.parent, folder.entry],
                   CASE action WHEN 'move' THEN folder.key || replace(file.key, 'locked', 'txt') END,
                   CASE action WHEN 'move' THEN ARRAY[folder.parent, folder.entry] END, 1
              FROM directory.entry AS file JOIN directory.space USING (space)
              JOIN directory.entry AS folder USING (space), unnest('{write,move}'::text[]) AS action
             WHERE file.version = 2 AND folder.entry = file.parent""";
    private static final String QUOTA = """
            UPDATE directory.space SET quota = 100000000000 WHERE name = 'ada';
            TRUNCATE directory.ledger, directory.ledger_difference;
            INSERT INTO directory.ledger SELECT * FROM directory.recount()""";

    @Override
    public List<String> names() {
        return List.of("files: rewind");
    }

    @Override
    public String measure() throws Exception {
        SpaceClient client = new SpaceClient(testbed.jetty("rewind", DATABASE, "--registration=true").get());
        testbed.databases().execute(DATABASE, ENTRIES, PLACES, CONTENTS, VERSIONS, LOG, QUOTA,
                "VACUUM ANALYZE", "CHECKPOINT");
        Markdown table = new Markdown("the rewind", "steps", "preview, s", "rewind, s", "target",
                "slowest listing meanwhile, ms");
        Document last = addRow(table, client, "undoes the person's 200,000 changes", hoursAgo(36) + "&by=ada");
        addRow(table, client, "undoes that undo", undoTo(last) + "&by=" + last.text("Id").orElseThrow());
        last = addRow(table, client, "gives each file its name and content back", hoursAgo(36));
        addRow(table, client, "undoes that", undoTo(last));
        last = addRow(table, client, "moves each file to the trash", hoursAgo(60));
        addRow(table, client, "takes each file out of the trash", undoTo(last));
        return Markdown.format("### A rewind of %,d files\n\n", FILES) + table;
    }

    /** Runs one rewind, and returns its last status. {@code query} begins with the moment. */
    private static Document addRow(Markdown table, SpaceClient client, String what, String query) throws Exception {
        double preview = Seconds.of(() -> call(client, "GET", "?rewind=" + query));
        long start = System.nanoTime();
        Document status = call(client, "POST", "?rewind=" + query);
        double slowest = 0;
        while (!status.get("IsFinished", Boolean.class).orElseThrow()
                && System.nanoTime() - start < MAX_WAIT.toNanos()) {
            slowest = Math.max(slowest, Seconds.of(() -> call(client, "GET", "1/")));
            Thread.sleep(POLL.toMillis());
            status = call(client, "GET", "?rewind");
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        long done = status.number("Done").orElseThrow() - status.number("Skipped").orElseThrow();
        if (done < FILES || done != status.number("Steps").orElseThrow()) {
            throw new IOException("the rewind is incomplete: " + status);
        }
        table.row(what, Markdown.format("%,d", done), Markdown.format("%.1f", preview),
                Markdown.format("%.1f", seconds), Markdown.atMost(TARGET_SECONDS, seconds, "%.0f"),
                Markdown.format("%.0f", 1e3 * slowest));
        return status;
    }

    private static String undoTo(Document status) {
        return status.text("UndoTo").orElseThrow();
    }

    private static Document call(SpaceClient client, String method, String path) throws IOException {
        try (HttpConnection connection = new HttpConnection(client.node().port())) {
            connection.exchange(client.request(Protocol.NATIVE, method, path));
            return Format.JSON.readDocument(connection.body());
        }
    }

    private static String hoursAgo(int hours) {
        return Instant.now().minus(Duration.ofHours(hours)).toString();
    }
}
