package apidrive.app.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import apidrive.app.TestNode;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Guards speed without a clock: limits the work that a node does for each kind of request. A change that saves work
 * lowers the limit. With {@code -Dcosts=REGEX}, prints counts and statements of the requests whose names match.
 *
 * <p>Statements are all but BEGIN and COMMIT. Commits are transactions that write. Hash passes are the hashed bytes
 * divided by the size of the file; for an S3 upload they include one for the signature. For a file of 64 KiB or more
 * only transactions on the directory count, because timing decides how many chunks share a statement.
 */
class RequestCostTest {
    private static final String LIMITS = """
            # request           |  KiB | statements | round trips | commits | hash passes
            S3 PUT              |    4 |          7 |           8 |       1 |           4
            S3 PUT              |   16 |         12 |          12 |       2 |           4
            S3 PUT              |   64 |          8 |           9 |       1 |           4
            S3 PUT              | 3072 |         11 |          12 |       1 |           4
            S3 overwrite        |    4 |          9 |          10 |       1 |           4
            S3 upload part      | 1024 |         19 |          20 |       1 |           4
            S3 complete upload  | 1024 |         25 |          26 |       1 |           0
            S3 DELETE           |    4 |          9 |          10 |       1 |           0
            WebDAV PUT          |    4 |          9 |          10 |       1 |           3
            WebDAV DELETE       |    4 |          9 |          10 |       1 |           0
            native PUT          |    4 |          8 |           9 |       1 |           3
            native PUT, quota   |    4 |          9 |          10 |       1 |           3
            native DELETE       |    4 |          8 |           9 |       1 |           0
            link batch of 3     |    4 |         34 |          38 |       4 |           9

            S3 GET              |    4 |          1 |           1 |       0 |           1
            S3 GET              |   16 |          3 |           3 |       0 |           1
            S3 GET              | 3072 |          1 |           1 |       0 |           1
            S3 HEAD             |    4 |          1 |           1 |       0 |           0
            S3 list folder      |   16 |          6 |           6 |       0 |           0
            S3 list bucket      |   16 |          5 |           5 |       0 |           0
            WebDAV GET          |    4 |          1 |           1 |       0 |           1
            WebDAV PROPFIND 0   |    4 |          1 |           1 |       0 |           0
            WebDAV PROPFIND 1   |   16 |          5 |           6 |       0 |           0
            sync poll           |    4 |          3 |           3 |       0 |           0
            sync user           |    4 |          2 |           2 |       0 |           0
            native GET          |    4 |          1 |           1 |       0 |           1
            native GET, session |    4 |          2 |           2 |       0 |           1
            native HEAD         |    4 |          1 |           1 |       0 |           1
            native list         |   16 |          5 |           5 |       0 |           0
            link GET            |    4 |          4 |           5 |       1 |           1
            """;
    private static final int CHUNK_KIB = 64;
    /** A request that fills a cache, or is the first on a connection, costs more. So the cheapest attempt counts. */
    private static final int ATTEMPTS = 5;
    private static final String PRINTED = System.getProperty("costs", "");

    private static TestDatabase database;
    private static TestNode node;
    private static Requests requests;

    private record Cost(long statements, long roundTrips, long commits, long hashPasses) {
        boolean isWithin(Cost limit) {
            return statements <= limit.statements && roundTrips <= limit.roundTrips && commits <= limit.commits
                    && hashPasses <= limit.hashPasses;
        }
    }

    private record Attempt(Cost cost, String report) {
    }

    @BeforeAll
    static void start() {
        Security.insertProviderAt(new HashRecorder(), 1);
        database = TestDatabase.withPartitions();
        node = TestNode.start(database, Map.of("jdbc-url", database.jdbcUrl() + SqlRecorder.URL_OPTIONS));
        requests = new Requests(node);
    }

    @AfterAll
    static void stop() {
        Security.removeProvider(HashRecorder.NAME);
        requests.close();
        node.close();
        database.close();
    }

    @ParameterizedTest(name = "{0}, {1} KiB")
    @CsvSource(delimiter = '|', textBlock = LIMITS)
    void a_request_does_no_more_work_than_its_limit(String name, int kib, int statements, int roundTrips, int commits,
            int hashPasses) {
        Cost limit = new Cost(statements, roundTrips, commits, hashPasses);
        measure(name, kib);  // fills the caches

        Attempt attempt = measure(name, kib);
        for (int i = 1; i < ATTEMPTS && !attempt.cost().isWithin(limit); i++) {
            attempt = measure(name, kib);
        }

        if (name.matches(PRINTED)) {
            System.out.print(attempt.report());
        }
        assertThat(attempt.cost().statements()).as("the recorder sees the node's statements").isPositive();
        assertThat(attempt.cost().isWithin(limit)).withFailMessage("above %s:%n%s", limit, attempt.report()).isTrue();
    }

    private static Attempt measure(String name, int kib) {
        int size = kib * 1024;
        Runnable request = requests.prepare(name, size);
        requests.useCredentials();
        Recording recording = Recording.of(request);
        List<Transaction> counted = recording.transactions().stream()
                .filter(transaction -> kib < CHUNK_KIB || transaction.usesDirectory()).toList();
        Cost cost = new Cost(counted.stream().mapToLong(Transaction::statements).sum(),
                counted.stream().mapToLong(Transaction::roundTrips).sum(),
                counted.stream().filter(Transaction::commitsWrite).count(),
                recording.hashedBytes().values().stream().mapToLong(bytes -> bytes / size).sum());
        return new Attempt(cost, "%s, %d KiB: %s, hashed bytes %s%n%s".formatted(name, kib, cost,
                recording.hashedBytes(), counted.stream().map(Transaction::toString).collect(Collectors.joining())));
    }
}
