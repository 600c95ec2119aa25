package apidrive.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.SpaceClient;
import apidrive.bench.client.SpaceClient.Protocol;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.measure.Statistics;
import apidrive.bench.server.Testbed;

/** Lists 1,000 keys from random places in a bucket of a million. The rows are inserted by SQL, and have no bytes. */
record ManyKeys(Testbed testbed) implements Section {
    private static final String DATABASE = "bench_keys";
    private static final int KEYS = 1_000_000;
    private static final int PAGE = 1_000;
    private static final int WARM_UP = 150;
    private static final int SAMPLES = 50;
    private static final double S3_TARGET_MILLIS = 50;
    private static final double NATIVE_TARGET_MILLIS = 10;

    /** Keys are FOLDER/FILE, both of six digits. A folder has the number of its first file. */
    private static final String FOLDERS = """
            WITH folder AS (
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, to_char(first, 'FM000000/'), now()
                  FROM directory.entry, generate_series(%1$d, %2$d - 1, %3$d) AS first WHERE key = 'bucket/'
                RETURNING space, entry, left(key, 6)::integer AS first)
            INSERT INTO directory.entry (space, parent, key, version, stored_at)
            SELECT space, entry, to_char(number, 'FM000000'), 1, now()
              FROM folder, generate_series(first, first + %3$d - 1) AS number""";
    static final String CONTENTS = """
            INSERT INTO directory.content (space, content, root, size, sha1, sha256, sha512, stored_at, aes_key, md5)
            SELECT space, md5(entry::text)::uuid, hash, 1, substr(hash, 1, 20), hash, hash || hash, now(), hash,
                   substr(hash, 1, 16)
              FROM directory.entry, sha256(int8send(entry)) AS hash WHERE version = 1""";
    static final String VERSIONS = """
            INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at)
            SELECT space, entry, 1, md5(entry::text)::uuid, 'text/plain', '{}', now()
              FROM directory.entry WHERE version = 1""";

    /** The keys numbered {@code from} to below {@code to} are in folders of the same size. */
    private record Range(int from, int to, int filesPerFolder) {
        String folderOf(int number) {
            return Markdown.format("%06d", number - number % filesPerFolder);
        }
    }

    private static final List<Range> RANGES = List.of(new Range(0, 500_000, 500_000), new Range(500_000, 950_000, 100),
            new Range(950_000, KEYS, 1));

    @Override
    public List<String> names() {
        return List.of("protocols: listing");
    }

    @Override
    public String measure() throws Exception {
        SpaceClient client = new SpaceClient(testbed.jetty("keys", DATABASE, "--registration=true").get());
        fill(client);
        Markdown table = new Markdown("what", "ms", "target");
        for (Range range : RANGES) {
            addRow(table, "S3: keys in folders of " + range.filesPerFolder(), S3_TARGET_MILLIS, timeS3(client, range,
                    number -> Markdown.format("list-type=2&start-after=%s%%2F%06d", range.folderOf(number), number)));
        }
        Range last = RANGES.getLast();
        addRow(table, "S3: common prefixes", S3_TARGET_MILLIS,
                timeS3(client, last, number -> "delimiter=%2F&list-type=2&start-after=" + last.folderOf(number)));
        Range first = RANGES.get(0);
        addRow(table, "native API: files in a folder of " + first.filesPerFolder(), NATIVE_TARGET_MILLIS,
                time(client, first, "\"Next\":\"", number -> client.request(Protocol.NATIVE, "GET",
                        Markdown.format("bucket/000000/?limit=%d&after=%06d", PAGE, number))));
        return Markdown.format("### A listing of %,d of %,d keys\n\n", PAGE, KEYS) + table;
    }

    private void fill(SpaceClient client) throws Exception {
        try (HttpConnection connection = new HttpConnection(client.node().port())) {
            connection.exchange(client.request(Protocol.S3, "PUT", "bucket"));
        }
        List<String> statements = new ArrayList<>();
        statements.add("SET session_replication_role = replica");  // skips the checks of foreign keys
        RANGES.forEach(range ->
                statements.add(Markdown.format(FOLDERS, range.from(), range.to(), range.filesPerFolder())));
        statements.addAll(List.of(CONTENTS, VERSIONS, "VACUUM ANALYZE", "CHECKPOINT"));
        testbed.databases().execute(DATABASE, statements.toArray(String[]::new));
    }

    private static List<Double> timeS3(SpaceClient client, Range range, IntFunction<String> query) throws Exception {
        return time(client, range, "<KeyCount>" + PAGE + "<",
                number -> client.request(Protocol.S3, "GET", "bucket?" + query.apply(number)));
    }

    /** Times requests for random keys of the range. Each answer must contain {@code expected}. */
    private static List<Double> time(SpaceClient client, Range range, String expected, IntFunction<byte[]> requests)
            throws Exception {
        List<Double> millis = new ArrayList<>();
        try (HttpConnection connection = new HttpConnection(client.node().port())) {
            for (int number : new Random().ints(WARM_UP + SAMPLES, range.from(), range.to() - PAGE).toArray()) {
                byte[] request = requests.apply(number);
                millis.add(1e3 * Seconds.of(() -> connection.exchange(request)));
                if (!new String(connection.body(), UTF_8).contains(expected)) {
                    throw new IOException("the answer for key " + number + " lacks " + expected);
                }
            }
        }
        return millis.subList(WARM_UP, millis.size());
    }

    private static void addRow(Markdown table, String what, double target, List<Double> millis) {
        table.row(what, Markdown.spread(millis, "%.0f"),
                Markdown.atMost(target, Statistics.median(millis), "%.0f"));
    }
}
