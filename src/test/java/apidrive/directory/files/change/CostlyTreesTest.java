package apidrive.directory.files.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.Settings;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.Directories;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.policy.Policies;
import apidrive.directory.features.search.Cursor;
import apidrive.directory.features.search.Filter;
import apidrive.directory.features.search.Match;
import apidrive.directory.features.search.Query;
import apidrive.directory.features.search.Search;
import apidrive.directory.files.index.words.Terms;
import apidrive.directory.files.log.Fold;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.protocols.s3.KeyListing;
import apidrive.directory.protocols.s3.KeyQuery;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trees that are cheap to create must not be costly to read. Runs without a node. */
class CostlyTreesTest {
    private static final Caller ADMIN =
            new Caller("test", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());
    private static final String DEEP = "😀".repeat(200) + "/" + "d/".repeat(80);
    private static final int FOLDERS = 5_000;

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private final Directory directory =
            Directories.unlimited(runner, () -> SmallNetwork.SELF, InstantSource.system(), Duration.ZERO, () -> { });

    @AfterEach
    void close() {
        database.close();
    }

    /** With one more step, the statements end at other places. */
    @ParameterizedTest
    @ValueSource(strings = {"", "one-more-step/"})
    void an_s3_listing_finds_keys_among_empty_folders_without_temporary_files(String more) {
        String wide = DEEP + more + "wide/";
        createWideFolder("bucket/" + wide);
        database.execute("UPDATE directory.entry SET is_explicit = key ~ '^report (119..|15000)/'");
        Database limited = Database.of(() -> {
            Connection connection = database.superuser().getConnection();
            Sql.run(connection, "SET temp_file_limit = 0");
            return connection;
        });

        assertThat(new KeyListing(limited).objects("public", "bucket", ADMIN, new KeyQuery("", "", "", 200)).items())
                .map(KeyListing.Line::name).containsExactlyElementsOf(
                        IntStream.concat(IntStream.range(11_900, 12_000), IntStream.of(15_000))
                                .mapToObj(number -> wide + "report " + number + "/").toList());
    }

    @Test
    void a_search_builds_no_paths_for_matches_in_the_trash() {
        createWideFolder("old/" + DEEP + "wide/");
        new Trash(directory, runner).add(path("old/"), ADMIN, Precondition.NONE);
        directory.createFolder(path("new/report/"), ADMIN);
        Fold.catchUp(runner, "public");
        AtomicLong scans = new AtomicLong();
        Database counted = new Database(database.superuser()).withCheckBeforeCommit(connection -> Sql.each(connection,
                "SELECT idx_scan FROM pg_stat_xact_all_tables WHERE relname = 'entry'",
                row -> scans.set(row.getLong(1))));

        assertThat(search(counted).matches()).map(Match::path).containsExactly(path("new/report/"));
        assertThat(scans).hasValueBetween(1, 3 * FOLDERS);
    }

    @Test
    void a_search_that_times_out_returns_its_matches_as_incomplete() {
        directory.createFolder(path("report/"), ADMIN);

        Search.Result found = search(runner.withCheckBeforeCommit(connection -> {
            if (Sql.first(connection, "SHOW transaction_read_only", row -> row.getBoolean(1)).orElseThrow()) {
                TimeLimit.setStatementTimeout(connection, Duration.ofMillis(1));
                Sql.run(connection, "SELECT pg_sleep(60)");
            }
        }));

        assertThat(found.matches()).hasSize(1);
        assertThat(found.isComplete()).isFalse();
    }

    private Search.Result search(Database through) {
        Policies open = new Policies(runner, SmallNetwork.SELF,
                ConfigReader.read(Settings.of(new Properties(), Map.of())), true);
        Query query = new Query(Terms.parse("report"), Set.of(Query.Field.NAMES), Optional.empty(), Filter.NONE);
        return new Search(through, open, _ -> false)
                .find(query, ADMIN.withSubject(Subjects.EVERYBODY), Cursor.FIRST, 50);
    }

    private void createWideFolder(String path) {
        directory.createFolder(path(path), ADMIN);
        runner.update("""
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, 'report ' || 10000 + generate_series(1, ?) || '/', now() FROM directory.entry
                 WHERE key = 'wide/'""", FOLDERS);
        database.execute("ANALYZE directory.entry");
    }

    private static FilePath path(String path) {
        return FilePath.parse("public", path);
    }
}
