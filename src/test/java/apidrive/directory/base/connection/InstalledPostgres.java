package apidrive.directory.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

import apidrive.common.sql.Database;
import apidrive.testing.Ports;
import org.postgresql.ds.PGSimpleDataSource;

/** A server of Debian's package postgresql, which unlike the embedded one has pg_dump and pg_basebackup. */
final class InstalledPostgres {
    static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    private static final String ENVIRONMENT = "PATH=$(ls -d %s/*/bin | sort -V | tail -n 1):$PATH; "
            + "export PGHOST=127.0.0.1 PGPORT=%d PGUSER=postgres PGDATABASE=drive PGDATA=data; set -e; ";

    private final Path folder;
    private final int port = Ports.next();

    /** Starts a server in an empty folder, with the roles "owner" and "runner" and the empty database "drive". */
    InstalledPostgres(Path folder) throws Exception {
        this.folder = Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        run("initdb --no-sync --auth trust --username postgres --encoding UTF8");
        start();
        run("createuser owner; createuser runner; createdb --owner owner");
    }

    /** Returns when the server accepts writes. */
    void start() throws Exception {
        run("pg_ctl start --log log --options '-c fsync=off -c wal_keep_size=64 -c unix_socket_directories='");
        Database postgres = new Database(source("postgres", "postgres"));
        await().until(() -> postgres.first("SELECT WHERE NOT pg_is_in_recovery()", _ -> true).isPresent());
    }

    void stop() throws Exception {
        run("pg_ctl stop");
    }

    PGSimpleDataSource as(String role) {
        return source(role, "drive");
    }

    /** Runs shell commands in the server's folder, whose subfolder "data" has its files. They must succeed. */
    void run(String commands) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(System.getProperty("user.name").equals("root")
                ? List.of("runuser", "-u", "postgres", "--") : List.of());
        line.addAll(List.of("bash", "-c", ENVIRONMENT.formatted(VERSIONS, port) + commands));
        Path output = folder.resolve("output");
        int status = new ProcessBuilder(line).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start().waitFor();
        assertThat(status).as(commands + ": " + Files.readString(output)).isZero();
    }

    private PGSimpleDataSource source(String role, String database) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl("jdbc:postgresql://127.0.0.1:" + port + "/" + database);
        source.setUser(role);
        return source;
    }
}
