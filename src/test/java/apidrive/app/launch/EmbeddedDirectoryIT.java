package apidrive.app.launch;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Reader;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.sql.Sql;
import apidrive.common.tls.ServerCertificate;
import apidrive.testing.Ports;
import apidrive.testing.Programs;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The directory of a node without a database, as a second full node with only the key files uses it. */
class EmbeddedDirectoryIT {
    private static final String FILES = "/api/drive/files/public/";
    private static final String PATHS = "SELECT path FROM apidrive_view.files";

    @TempDir
    private Path folder;

    @Test
    void a_second_node_uses_it_over_tls_and_follows_new_passwords() throws Exception {
        Path data = folder.resolve("a");
        Path joinerData = folder.resolve("b");
        int port = Ports.next();
        try (WarProcess host = WarProcess.start(folder.resolve("a.log"), "--data", data.toString(), "--port",
                Integer.toString(port), "--url", "http://127.0.0.1:" + port)) {
            URI url = host.awaitUrl();
            TestClient.of(url).put(FILES + "a.txt", "a").is(201);
            assertThat(sql(data, PATHS + ";")).isEqualTo("path\na.txt\n");
            assertReadsOnlyViews(sql(data, "--print").strip());

            try (TestNode joiner = TestNode.start(Map.of("data", joinerData.toString(), "join", url.toString(),
                    "allow-private-peers", "true", "network-key-file", data.resolve("network.key").toString(),
                    "master-key-file", data.resolve("master.key").toString()))) {
                TestClient client = TestClient.of(joiner);
                await().until(() -> client.get(FILES + "a.txt").status() == 200);
                Properties old = address(joinerData);
                try (Connection connection = connect(old, old.getProperty("url"))) {
                    assertThat(Sql.rows(connection, "SHOW temp_file_limit", row -> row.getString(1)))
                            .doesNotContain("-1");
                }
                String otherCertificate = URLEncoder.encode("-----BEGIN CERTIFICATE-----\n" + Base64.getEncoder()
                        .encodeToString(ServerCertificate.derive(new byte[32], "127.0.0.1").chain().get(0)
                        .getEncoded())
                        + "\n-----END CERTIFICATE-----", US_ASCII);
                assertThatThrownBy(() -> connect(old, old.getProperty("url").replaceFirst("(?<=sslfactoryarg=).*",
                        otherCertificate))).as("expecting another certificate").hasMessageContaining("SSL error");
                String reader = sql(joinerData, "--print", "--jdbc-url", joiner.database().jdbcUrl(), "--jdbc-user",
                        TestDatabase.RUNNER).strip();
                assertThat(reader).endsWith("?sslmode=require&channel_binding=require");
                assertReadsOnlyViews(reader);

                try (WarProcess command = WarProcess.command(folder.resolve("command.log"), "directory",
                        "new-passwords", "--data", data.toString())) {
                    assertThat(command.awaitExit()).as(command.output()).isZero();
                }

                assertThatThrownBy(() -> connect(old, old.getProperty("url"))).hasMessageContaining("password");
                assertThat(psql(reader, PATHS)).contains("password authentication failed");
                assertThat(sql(data, PATHS)).isEqualTo("path\na.txt\n");
                await().until(() -> client.put(FILES + "b.txt", "b").status() / 100 == 2);
                assertThat(TestClient.of(url).read(FILES + "b.txt")).isEqualTo("b");

                host.stop();

                assertThat(joiner.database().number("SELECT count(*) FROM apidrive.directory_dump WHERE is_complete"))
                        .isPositive();
                assertThat(host.output()).contains("directory dumped before the stop copies=2");
            }
        }
    }

    @Test
    void refuses_the_data_of_another_major_version_without_a_stack_trace() throws Exception {
        Path data = folder.resolve("data");
        Files.createDirectories(data.resolve("directory/pgdata-15"));

        try (WarProcess node = WarProcess.command(folder.resolve("log"), "serve", "--port", "0", "--data",
                data.toString())) {
            assertThat(node.awaitExit()).isEqualTo(1);
            assertThat(node.output()).containsOnlyOnce("pgdata-15").doesNotContain("Exception");
        }
    }

    private String sql(Path data, String... arguments) throws Exception {
        try (WarProcess command = WarProcess.command(Files.createTempFile(folder, "sql", ".log"), Stream.concat(
                Stream.of("sql", "--data", data.toString()), Stream.of(arguments)).toArray(String[]::new))) {
            assertThat(command.awaitExit()).as(command.output()).isZero();
            return command.output();
        }
    }

    private static void assertReadsOnlyViews(String url) throws Exception {
        assertThat(psql(url, PATHS)).contains("a.txt");
        assertThat(psql(url, "SELECT kind FROM apidrive_view.rights")).contains("everybody");
        for (String statement : List.of("SELECT aes_key FROM directory.content", "SELECT hash FROM directory.session",
                "DELETE FROM apidrive_view.audit", "CREATE TABLE public.mine ()", "SET ROLE apidrive",
                "SELECT directory.delete_old_audit_rows()", "SELECT rolpassword FROM pg_authid")) {
            assertThat(psql(url, "SET transaction_read_only = off; " + statement)).contains("permission denied");
        }
    }

    private static String psql(String url, String statements) throws Exception {
        Process psql = Programs.start(new ProcessBuilder("psql", url, "-c", statements).redirectErrorStream(true));
        return new String(psql.getInputStream().readAllBytes(), US_ASCII);
    }

    private static Properties address(Path data) throws Exception {
        Properties address = new Properties();
        try (Reader reader = Files.newBufferedReader(data.resolve("directory.address"))) {
            address.load(reader);
        }
        return address;
    }

    private static Connection connect(Properties address, String url) throws SQLException {
        return DriverManager.getConnection(url, address.getProperty("user"), address.getProperty("user-password"));
    }
}
