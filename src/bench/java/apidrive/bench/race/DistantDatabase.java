package apidrive.bench.race;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import apidrive.bench.server.Databases;
import apidrive.bench.server.DelayProxy;
import apidrive.postgres.embedded.EmbeddedDatabase;

/** A node whose PostgreSQL is a round trip of 1 ms away, as on another machine in the same data centre. */
final class DistantDatabase extends ApiDrive {
    private static final Duration ROUND_TRIP = Duration.ofMillis(1);
    private static final Pattern WORKLOADS = Pattern.compile("(PUT|GET) 4 KiB(, 1 client)?");

    private Databases databases;
    private DelayProxy proxy;

    DistantDatabase(Path parent, Path war, RaceOptions options) {
        super(NAME + ", PostgreSQL 1 ms away", parent, war, options);
    }

    @Override
    List<String> databaseSettings() throws Exception {
        databases = new Databases(postgresFolder());
        String url = databases.jdbcUrl(EmbeddedDatabase.NAME);
        int port = URI.create(url.substring("jdbc:".length())).getPort();
        proxy = new DelayProxy(port, ROUND_TRIP);
        return List.of("--jdbc-url=" + url.replace(":" + port, ":" + proxy.port()),
                "--jdbc-password-file=" + databases.passwordFile(EmbeddedDatabase.RUNNER),
                "--jdbc-owner=" + EmbeddedDatabase.OWNER,
                "--jdbc-owner-password-file=" + databases.passwordFile(EmbeddedDatabase.OWNER));
    }

    @Override
    Path postgresFolder() {
        return folder.resolve("postgresql");
    }

    @Override
    Path directoryFolder() {
        return postgresFolder();
    }

    @Override
    boolean supports(Workload workload) {
        return WORKLOADS.matcher(workload.name()).matches();
    }

    @Override
    public void close() throws Exception {
        try (Databases stopped = databases; DelayProxy closed = proxy) {
            super.close();
        }
    }
}
