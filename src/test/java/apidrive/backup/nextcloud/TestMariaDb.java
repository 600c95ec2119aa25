package apidrive.backup.nextcloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.ServiceLoader;

import apidrive.common.sql.Sql;
import apidrive.testing.Ports;
import apidrive.testing.Programs;

/** Debian's MariaDB server and JDBC driver, with one empty database as Nextcloud creates it. */
final class TestMariaDb {
    private static final Path SERVER = Path.of("/usr/sbin/mariadbd");
    private static final Path DRIVER = Path.of("/usr/share/java/mariadb-java-client.jar");

    private TestMariaDb() {
    }

    /** Starts a server in an empty folder. Dropping its database stops it. */
    static TestNextcloud.Server start(Path folder) throws IOException, InterruptedException, SQLException {
        assumeTrue(Files.isExecutable(SERVER) && Files.exists(DRIVER), "MariaDB is missing: see .ci/run");
        int port = Ports.next();
        assertThat(run(folder, "mariadb-install-db", "--skip-test-db", "--auth-root-authentication-method=normal")
                .waitFor()).as(Files.readString(folder.resolve("log"))).isZero();
        Process server = run(folder, SERVER.toString(), "--bind-address=127.0.0.1", "--port=" + port,
                "--socket=" + folder.resolve("socket"));
        Driver driver = ServiceLoader.load(Driver.class, new URLClassLoader(new URL[] {DRIVER.toUri().toURL()},
                ClassLoader.getPlatformClassLoader())).findFirst().orElseThrow();
        Connection connection = await().ignoreExceptions().until(
                () -> driver.connect("jdbc:mariadb://127.0.0.1:" + port + "/?user=root", new Properties()),
                Objects::nonNull);
        for (String sql : List.of("CREATE DATABASE cloud CHARACTER SET utf8mb4 COLLATE utf8mb4_bin", "USE cloud",
                "GRANT SELECT ON cloud.* TO reader@localhost IDENTIFIED BY 'a password'",
                "SET SESSION sql_mode = 'ANSI_QUOTES'")) {
            Sql.run(connection, sql);
        }
        return new TestNextcloud.Server(connection, Map.of("dbtype", "mysql", "dbname", "cloud", "dbhost",
                "127.0.0.1:" + port, "dbuser", "reader", "dbpassword", "a password"),
                List.of("--driver", DRIVER.toString()), () -> server.destroyForcibly().onExit().join());
    }

    private static Process run(Path folder, String program, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(program, "--no-defaults", "--datadir=" + folder.resolve("data"),
                "--user=" + System.getProperty("user.name"), "--innodb-log-file-size=4M"));
        command.addAll(List.of(options));
        return Programs.start(new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile()));
    }
}
