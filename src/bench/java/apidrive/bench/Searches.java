package apidrive.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.SpaceClient;
import apidrive.bench.client.SpaceClient.Protocol;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.measure.Statistics;
import apidrive.bench.server.Databases;
import apidrive.bench.server.Testbed;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.files.index.words.Lexemes;

/**
 * Searches a million names and 100,000 documents. Their words follow Zipf's law, as in real text. The entries are
 * inserted by SQL and have no bytes, so the texts go to the index without a parser.
 */
record Searches(Testbed testbed) implements Section {
    private static final String DATABASE = "bench_search";
    private static final int VOCABULARY = 100_000;
    private static final int WORDS_PER_DOCUMENT = 500;
    private static final int WARM_UP = 10;
    private static final int SAMPLES = 20;
    private static final int NEW_DOCUMENTS = 5;
    private static final double TARGET_MILLIS = 200;
    private static final double NEW_TARGET_MILLIS = 10_000;
    private static final List<String> WORDS = IntStream.rangeClosed(0, VOCABULARY).mapToObj(Searches::word).toList();
    /** 10,000 folders of 100 files, of which every tenth is a document. */
    private static final String ENTRIES = """
            WITH folder AS (
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, generate_series(1, 10000) || '/', now() FROM directory.entry WHERE key = 'all/'
                RETURNING space, entry),
            word AS (SELECT * FROM unnest(?::text[]) WITH ORDINALITY AS given (text, rank)),
            drawn AS (
                SELECT *, ceil(? ^ random())::bigint AS first, ceil(? ^ random())::bigint AS second
                  FROM folder, generate_series(1, 100) AS number)
            INSERT INTO directory.entry (space, parent, key, version, stored_at)
            SELECT space, entry, concat(initcap(a.text), ' ', b.text, '_', number,
                                        CASE number % 10 WHEN 0 THEN '.pdf' ELSE '.jpg' END), 1, now()
              FROM drawn JOIN word AS a ON a.rank = first JOIN word AS b ON b.rank = second ORDER BY entry""";
    private static final String TURN_ON = """
            WITH policy AS (UPDATE directory.policy SET search_in_contents = true)
            INSERT INTO directory.text_space (space, queued_up_to)
            SELECT space, NULL FROM directory.searchable_space""";
    private static final String INSERT_TEXT = """
            INSERT INTO directory.text_file (space, entry, bytes, tag, format, text, words)
            SELECT space, entry, 0, encode(sha256(int8send(entry)), 'hex'), 'PLAIN', ?, ?::tsvector
              FROM directory.entry WHERE entry = ?""";

    @Override
    public List<String> names() {
        return List.of("files: search");
    }

    @Override
    public String measure() throws Exception {
        SpaceClient client = new SpaceClient(testbed.jetty("search", DATABASE, "--registration=true").get());
        fill(client);
        Markdown table = new Markdown("what", "ms", "target");
        addNames(table, client, "names");
        add(table, client, "contents: a rare word", () -> rare() + "&in=contents");
        add(table, client, "contents: two frequent words", () -> frequent() + "+" + frequent() + "&in=contents");
        add(table, client, "contents: the same as a phrase",
                () -> "%22" + frequent() + "+" + frequent() + "%22&in=contents");
        add(table, client, "contents: a word of all documents", () -> WORDS.get(1) + "&in=contents");
        add(table, client, "names and contents: a rare word", Searches::rare);
        addRow(table, "until a new document is found", NEW_TARGET_MILLIS, timeNewDocuments(client));
        testbed.databases().execute(DATABASE, "DROP EXTENSION pg_trgm CASCADE");
        addNames(table, client, "names without pg_trgm");
        return "### A search in 1,000,000 names and 100,000 documents\n\n" + table;
    }

    private void fill(SpaceClient client) throws Exception {
        exchange(client, client.request(Protocol.S3, "PUT", "all"));
        Databases databases = testbed.databases();
        Database database = Database.of(() -> databases.superuser(DATABASE));
        database.run(connection -> {
            Sql.run(connection, "SET session_replication_role = replica");  // skips the checks of foreign keys
            Sql.run(connection, ENTRIES, WORDS.toArray(String[]::new), VOCABULARY, VOCABULARY);
            Sql.run(connection, ManyKeys.CONTENTS);
            Sql.run(connection, ManyKeys.VERSIONS);
            Sql.run(connection, "INSERT INTO directory.changed_entry SELECT space, entry FROM directory.entry");
        });
        await().atMost(Duration.ofHours(1)).pollInterval(Duration.ofSeconds(1))
                .until(() -> database.first("SELECT FROM directory.changed_entry LIMIT 1", _ -> true).isEmpty());
        database.update(TURN_ON);
        List<Long> documents =
                database.rows("SELECT entry FROM directory.entry WHERE key LIKE '%.pdf'", row -> row.getLong(1));
        database.run(connection -> {
            for (long entry : documents) {
                String text = new Random(entry).doubles(WORDS_PER_DOCUMENT)
                        .mapToObj(draw -> WORDS.get((int) Math.pow(VOCABULARY, draw)))
                        .collect(Collectors.joining(" "));
                Sql.run(connection, INSERT_TEXT, text, Lexemes.vector(text), entry);
            }
        });
        testbed.databases().execute(DATABASE, "VACUUM ANALYZE", "CHECKPOINT");
    }

    private static void addNames(Markdown table, SpaceClient client, String label) throws Exception {
        add(table, client, label + ": a rare word", () -> rare() + "&in=names");
        add(table, client, label + ": two words", () -> WORDS.get(1) + "+" + frequent() + "&in=names");
        add(table, client, label + ": `*.pdf`, 100,000 matches", () -> "*.pdf");
        add(table, client, label + ": `jpg`, 900,000 matches", () -> "jpg");
    }

    private static void add(Markdown table, SpaceClient client, String what, Supplier<String> query) throws Exception {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < WARM_UP + SAMPLES; i++) {
            millis.add(1e3 * Seconds.of(() -> {
                if (!finds(client, query.get())) {
                    throw new IOException("no match for " + what);
                }
            }));
        }
        addRow(table, what, TARGET_MILLIS, millis.subList(WARM_UP, millis.size()));
    }

    private static List<Double> timeNewDocuments(SpaceClient client) throws Exception {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < NEW_DOCUMENTS; i++) {
            String word = "newcomer" + i;
            exchange(client, client.request("PUT", Protocol.NATIVE.root + i + ".txt", client.basic(), "text/plain",
                    word.getBytes(UTF_8)));
            millis.add(1e3 * Seconds.of(() -> await().atMost(Duration.ofMinutes(1)).until(() -> finds(client, word))));
        }
        return millis;
    }

    private static boolean finds(SpaceClient client, String query) throws IOException {
        return exchange(client, client.search(query)).contains("\"Path\"");
    }

    private static String exchange(SpaceClient client, byte[] request) throws IOException {
        try (HttpConnection connection = new HttpConnection(client.node().port())) {
            connection.exchange(request);
            return new String(connection.body(), UTF_8);
        }
    }

    private static void addRow(Markdown table, String what, double target, List<Double> millis) {
        table.row(what, Markdown.spread(millis, "%.0f"), Markdown.atMost(target, Statistics.median(millis), "%.0f"));
    }

    /** In about 30 names and 700 documents. */
    private static String rare() {
        return WORDS.get(new Random().nextInt(5_000, 7_000));
    }

    /** In about 2,000 names and 40,000 documents. */
    private static String frequent() {
        return WORDS.get(new Random().nextInt(70, 100));
    }

    private static String word(int rank) {
        Random random = new Random(rank);
        return random.ints(random.nextInt(5, 10), 'a', 'z' + 1).mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
