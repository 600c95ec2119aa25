package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import apidrive.testing.Rounds;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL crashes and restarts while sixteen clients store chunks on its node. */
class PostgresCrashIT {
    private static final int ROUNDS = Rounds.of(1, 3);
    private static final int WRITES_PER_ROUND = 200;

    @TempDir
    private Path folder;

    @Test
    void answers_503_loses_no_acknowledged_chunk_and_stops_cleanly() throws Exception {
        try (CrashablePostgres postgres = new CrashablePostgres(folder.resolve("pgdata"));
             Clients clients = new Clients();
             WarProcess node = begin(postgres)) {
            URI url = node.awaitUrl();
            for (int round = 1; round <= ROUNDS; round++) {
                int before = clients.acknowledged();
                long refused = clients.count(503);
                clients.start(url);
                soon().until(() -> clients.acknowledged() >= before + WRITES_PER_ROUND);
                postgres.crash();
                soon().until(() -> clients.count(503) > refused);
                assertThat(ready(url)).isEqualTo(503);
                int during = clients.acknowledged();
                postgres.start();
                soon().until(() -> clients.acknowledged() > during);
                clients.stop();
                soon().until(() -> ready(url) == 200);
                assertThat(clients.missing(url)).as("after round %s", round).isEmpty();
            }
            assertThat(clients.count(500)).as("unexpected errors").isZero();
            assertThat(clients.count(0)).as("connections that broke").isZero();

            postgres.crash();
            assertThat(node.stop()).as("a stop while the database is down").isEqualTo(143);
            assertThat(node.output()).doesNotContain("Exception in thread");
        }
    }

    @Test
    void restarts_its_killed_postgres_even_if_the_first_attempt_fails() throws Exception {
        Path data = folder.resolve("data");
        try (Clients clients = new Clients();
             WarProcess node = WarProcess.start(folder.resolve("log"), "--port", "0", "--data", data.toString(),
                     "--cache-bytes", "0")) {
            URI url = node.awaitUrl();
            clients.start(url);
            soon().until(() -> clients.acknowledged() >= WRITES_PER_ROUND);
            long refused = clients.count(503);
            Path settings = Files.writeString(data.resolve("pgdata-18/postgresql.auto.conf"), "not a valid line");
            ProcessHandle.of(postmaster(data)).orElseThrow().destroyForcibly();
            soon().until(() -> clients.count(503) > refused);
            int during = clients.acknowledged();
            assertThat(node.awaitOutput("did not start; retrying")).contains("contains errors");
            Files.writeString(settings, "");

            soon().until(() -> clients.acknowledged() > during);
            clients.stop();
            soon().until(() -> ready(url) == 200);
            assertThat(clients.missing(url)).isEmpty();
            assertThat(clients.count(500)).as("unexpected errors").isZero();
            assertThat(node.stop()).isEqualTo(143);
            assertThat(node.output()).contains("PostgreSQL has ended", "PostgreSQL runs again")
                    .doesNotContain("Exception in thread");
        }
    }

    private static long postmaster(Path data) throws Exception {
        try (Stream<Path> files = Files.find(data, 2, (path, file) -> path.endsWith("postmaster.pid"))) {
            return Long.parseLong(Files.readAllLines(files.findFirst().orElseThrow()).get(0).strip());
        }
    }

    private WarProcess begin(CrashablePostgres postgres) throws Exception {
        return WarProcess.start(folder.resolve("log"), "--port", "0", "--data", folder.resolve("data").toString(),
                "--jdbc-url", postgres.jdbcUrl(), "--jdbc-user", CrashablePostgres.RUNNER,
                "--jdbc-owner", CrashablePostgres.OWNER, "--cache-bytes", "0");
    }

    private static ConditionFactory soon() {
        return Awaitility.await();
    }

    private static int ready(URI node) {
        return TestClient.of(URI.create(node + "/health/ready")).get("").status();
    }
}
