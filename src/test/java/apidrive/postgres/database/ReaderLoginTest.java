package apidrive.postgres.database;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.Settings;
import apidrive.common.sql.Sql;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import com.google.common.hash.Hashing;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;

/** The queries of the documentation, through the login that {@code sql} finds for the database of a DBA. */
class ReaderLoginTest {
    private static final Path PAGE = Path.of("src/site/markdown/operate/sql.md");
    private static final Pattern QUERY = Pattern.compile("(?s)```sql\n(.*?);\n```");
    private static final String TIME = "\\d{4}-\\d\\d-\\d\\d [\\d:.+-]+";
    private static final String ROLE = "sql_reader";
    private static final String SALARIES = FILES + "finance/2026/salaries.ods";
    private static final String STORED_SECRETS = """
            SELECT unnest(ARRAY[hash, encrypted_secret]) FROM directory.credential
             UNION SELECT hash FROM directory.session
             UNION SELECT unnest(ARRAY[substr(subject, 6), secret, password]) FROM directory.share
                    WHERE secret IS NOT NULL
             UNION SELECT encode(unnest(ARRAY[aes_key, root]), 'hex') FROM directory.content""";

    @TempDir
    private static Path data;
    private static TestNode node;
    private static TestClient bob;
    private static final List<String> SECRETS = new ArrayList<>();

    @BeforeAll
    static void start() {
        node = TestNode.start();
        createRole(ROLE);
        TestClient admin = administrator(node);
        appoint(admin, "root");
        bob = invite(admin, "bob");
        invite(admin, "eve");
        try (TestS3 ada = TestS3.on(node, "ada")) {
            createGroup(admin, "finance", "ada:manager", "bob:viewer");
            createGroup(admin, "sales", "eve:manager", "ada:editor");
            admin.ok("PUT", "/api/admin/accounts/eve", "IsDisabled", true);
            ada.client().createBucket(create -> create.bucket("lab"));
            ada.client().putObject(put -> put.bucket("lab").key("run").tagging("project=apollo"),
                    RequestBody.fromString("measured"));
            SECRETS.add(ada.key().secretAccessKey());
            work(ada.person());
        }
        // Real downloads would be logged a little later.
        node.directory().execute("""
                INSERT INTO directory.file_read (read_at, entry, space, account, client, actor, credential_name, path)
                SELECT now(), entry, space, account, '192.0.2.7', 'bob', 'Phone', 'earlier name'
                  FROM directory.entry, directory.account WHERE key IN ('salaries.ods', 'run') AND name = 'bob'""");
        await().until(() -> node.directory().number("SELECT count(*) FROM directory.change WHERE position = 0") == 0);
    }

    private static void work(TestClient ada) {
        List.of("first", "second", "third").forEach(text -> ada.write(SALARIES, text));
        List.of("ada/plans/a", "finance/2026/salaries", "finance/old/a", "finance/old/b")
                .forEach(path -> ada.write(FILES + path, path));
        String laptop = credential(ada, "token", "Name", "Laptop");
        ada.signedOut().bearer(laptop).delete(FILES + "finance/old/?recursive").is(204);
        share(ada, "ada/plans/", "With", "bob");
        share(ada, "finance/2026/salaries", "Kind", "address", "With", "192.0.2.1");
        SECRETS.addAll(List.of(laptop, "the password of a link",
                createLink(ada, "finance/2026/", "Password", "the password of a link").substring("/s/".length()),
                createLink(ada, "ada/plans/", "EndsAt", Instant.now().plusSeconds(86_400)).substring("/s/".length())));
        bob.put(FILES + "bob/notes", "notes", "Apidrive-Meta-Project", "apollo").is(201);
        // A single byte can encrypt to itself. The id of its chunk would then be its hash, which the views show.
        List.of("a", "b", "c").forEach(name -> bob.write(FILES + "bob/" + name, "the contents of " + name));
        bob.write(FILES + "bob/copy", "third");
    }

    @AfterAll
    static void stop() {
        dropRole(ROLE);
        node.close();
    }

    @Test
    void the_ten_queries_of_the_page_give_the_right_answers() throws IOException {
        List<List<String>> answers =
                QUERY.matcher(Files.readString(PAGE)).results().map(query -> rows(query.group(1))).toList();

        assertThat(answers).containsExactly(
                List.of("finance|2026/|ada|t"),
                List.of("ada|plans/|share|null", "bob||space|null", "finance||space|finance", "public||space|null"),
                List.of("link|null|share|f", "person|ada|space|t", "person|bob|space|f",
                        "person|root|administrator|t"),
                List.of("sales"),
                List.of("bob|Phone|192.0.2.7/32|TIME"),
                List.of("old/|2|ada|Laptop|TIME"),
                List.of("4|write|c|null", "5|write|copy|null"),
                List.of("ada|lab/run|ada", "bob|notes|bob"),
                List.of("5 bytes|bob/copy finance/2026/salaries.ods"),
                List.of("finance|2026/salaries.ods|2|11 bytes"));
    }

    @Test
    void a_file_has_the_id_of_the_api_its_hash_and_its_tags() {
        String id = bob.ok("GET", FILES + "bob/notes?info").text("Id").orElseThrow();
        node.directory().execute("""
                WITH added AS (INSERT INTO directory.tag SELECT space, unnest('{red,blue}'::text[])
                                 FROM directory.entry WHERE key = 'notes' RETURNING space, tag)
                INSERT INTO directory.entry_tag SELECT space, %s, tag FROM added""".formatted(id));
        String hash = Hashing.sha256().hashString("notes", UTF_8).toString();

        assertThat(rows("""
                SELECT id, files.sha256, versions.sha256, tags FROM apidrive_view.files
                  JOIN apidrive_view.versions ON file_id = id JOIN apidrive_view.changes USING (file_id)
                 WHERE files.path = 'notes'""")).containsExactly(String.join("|", id, hash, hash, "{blue,red}"));
    }

    @Test
    void no_view_shows_a_secret() {
        List<String> secrets = new ArrayList<>(SECRETS);
        node.directory().texts(STORED_SECRETS).stream().filter(text -> text != null).forEach(secrets::add);

        String shown = rows("SELECT viewname FROM pg_views WHERE schemaname = 'apidrive_view'").stream()
                .map(view -> rows("SELECT * FROM apidrive_view." + view)).toList().toString();

        assertThat(secrets).hasSizeGreaterThan(20).noneMatch(shown::contains);
        assertThat(shown).contains("Laptop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pg_read_all_data TO %s", TestDatabase.RUNNER + " TO %s",
        "SELECT (aes_key) ON directory.content TO %s", "DELETE ON apidrive_view.audit TO %s"})
    void a_role_that_can_do_more_than_read_the_views_is_refused(String grant) {
        String role = "sql_too_strong";
        createRole(role);
        try {
            node.directory().execute("GRANT " + grant.formatted(role));

            assertThatThrownBy(() -> login(role)).hasMessageContaining("reader.sql");
        } finally {
            dropRole(role);
        }
    }

    @Test
    void a_missing_role_is_refused() {
        assertThatThrownBy(() -> login("missing")).hasMessageContaining("reader.sql");
    }

    @Test
    void the_role_in_the_url_of_the_node_is_not_used() {
        assertThat(login(ROLE).url(true)).isEqualTo(
                node.directory().jdbcUrl().replace("jdbc:", "").replace("//", "//" + ROLE + "@") + "?sslmode=disable");
        assertThat(rows("SELECT current_user")).containsExactly(ROLE);
    }

    private static void createRole(String role) {
        node.directory().execute("""
                CREATE ROLE %1$s LOGIN NOINHERIT; GRANT USAGE ON SCHEMA apidrive_view TO %1$s;
                GRANT SELECT ON ALL TABLES IN SCHEMA apidrive_view TO %1$s""".formatted(role));
    }

    private static void dropRole(String role) {
        node.directory().execute("DROP OWNED BY " + role + "; DROP ROLE " + role);
    }

    private static ReaderLogin login(String role) {
        return ReaderLogin.of(ConfigReader.read(Settings.of(new Properties(), Map.of("APIDRIVE_JDBC_URL",
                node.directory().jdbcUrl() + "?user=" + TestDatabase.RUNNER + "&sslmode=disable",
                "APIDRIVE_JDBC_USER", TestDatabase.RUNNER, "APIDRIVE_DATA", data.toString()))), role);
    }

    private static List<String> rows(String query) {
        try (Connection connection = login(ROLE).connect()) {
            return Sql.rows(connection, query, row -> {
                List<String> values = new ArrayList<>();
                for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                    values.add(row.getString(column));
                }
                return String.join("|", values).replaceAll(TIME, "TIME");
            });
        } catch (SQLException e) {
            throw new AssertionError(query, e);
        }
    }
}
