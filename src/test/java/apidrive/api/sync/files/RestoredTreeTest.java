package apidrive.api.sync.files;

import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.app.TestNode;
import apidrive.common.job.Background;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a sync app is told when the directory goes back in time or fails. ops/test/sync-restore runs a real app. */
class RestoredTreeTest {
    private static final String FINGERPRINT = "oc:data-fingerprint";
    private static final String TAG = "d:getetag";
    private static final String DIE = "pg_terminate_backend(pg_backend_pid())";

    private static TestNode node;
    private static TestClient admin;

    private final SyncApp ada = SyncApp.invite(admin, "ada");

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = TestAccounts.administrator(node);
        node.directory().execute("""
                CREATE POLICY fault ON directory.entry USING (true);
                ALTER TABLE directory.entry ENABLE ROW LEVEL SECURITY""");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void write() {
        Stream.of("a", "docs/b", "last").forEach(path -> ada.browser().write(FILES + ada.name() + "/" + path, "one"));
        ada.property("", TAG);  // leaves nothing for the job that folds changes
    }

    @AfterEach
    void endFault() {
        node.directory().execute("ALTER POLICY fault ON directory.entry USING (true)");
    }

    @Test
    void the_first_listing_after_a_restore_has_a_new_fingerprint() {
        String before = ada.property("", FINGERPRINT);

        restore();

        assertThat(ada.property("docs/", FINGERPRINT)).isNotEqualTo(before).isEqualTo(ada.property("", FINGERPRINT));
    }

    @Test
    void a_restore_gives_new_tags_to_folders_but_not_to_files() {
        List<String> before = tags();

        restore();

        assertThat(tags()).filteredOn(before::contains).containsExactly(ada.property("docs/b", TAG));
    }

    @Test
    void a_listing_fails_if_the_directory_is_restored_meanwhile() throws SQLException {
        atRow("last", "pg_advisory_xact_lock_shared(1, 1)::text = ''");
        CompletableFuture<Boolean> isListed;
        try (Connection blocker = node.directory().superuser().getConnection()) {
            Sql.run(blocker, "SELECT pg_advisory_lock(1, 1)");
            isListed = Background.supply(this::isListed);
            await().until(() -> node.directory().number("SELECT count(*) FROM pg_stat_activity "
                    + "WHERE wait_event = 'advisory' AND datname = current_database()") > 0);

            restore();
        }

        assertThat(isListed.join()).isFalse();
        assertThat(isListed()).isTrue();
    }

    @Test
    void a_listing_has_no_end_if_the_directory_dies_meanwhile() {
        atRow("last", DIE);

        assertThat(isListed()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"docs/, docs/", "'', last"})  // at the folder itself, and after its first children
    void the_desktop_app_gets_a_status_at_which_it_skips_no_folder(String folder, String failingRow) {
        atRow(failingRow, DIE);
        TestClient lister = ada.files().with("Depth", "1");

        assertThat(lister.status("PROPFIND", folder)).isEqualTo(503);
        assertThat(lister.with("User-Agent", "Mozilla/5.0 (Linux) mirall/3.7.3").status("PROPFIND", folder))
                .isEqualTo(400);
    }

    @Test
    void a_rewind_changes_the_tags_and_keeps_the_fingerprint() {
        Instant moment = new Database(node.directory().superuser())
                .first("SELECT clock_timestamp()", row -> Instants.instant(row, 1)).orElseThrow();
        ada.files().put("docs/b", "two").is(204);
        String fingerprint = ada.property("", FINGERPRINT);
        List<String> tags = tags();

        ada.browser().post(FILES + ada.name() + "/?rewind=" + moment);

        await().until(() -> ada.files().read("docs/b").equals("one"));
        assertThat(tags()).doesNotContainAnyElementsOf(tags);
        assertThat(ada.property("", FINGERPRINT)).isEqualTo(fingerprint);
    }

    /** Like a restore, gives the row of the fingerprint to another transaction. */
    private static void restore() {
        node.directory().execute("UPDATE directory.data_fingerprint SET value = value");
    }

    /** Has PostgreSQL evaluate a condition whenever a request, but no job, reads the entry with this key. */
    private static void atRow(String key, String condition) {
        node.directory().execute("""
                ALTER POLICY fault ON directory.entry
                USING (CASE WHEN key = '%s' AND current_query() ~ 'find_paths|total_tag' THEN %s ELSE true END)"""
                .formatted(key, condition));
    }

    private boolean isListed() {
        try {
            Reply listing = ada.propfind(ada.base(), "1", FINGERPRINT);
            return listing.status() == 207 && listing.text().contains("</d:multistatus>");
        } catch (UncheckedIOException aborted) {
            return false;
        }
    }

    private List<String> tags() {
        return Stream.of("", "docs/", "docs/b").map(path -> ada.property(path, TAG)).toList();
    }
}
