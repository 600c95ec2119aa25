package apidrive.directory.protocols.s3;

import static java.time.temporal.ChronoUnit.DAYS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.cluster.release.DeletionPause;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.sql.Database;
import apidrive.common.tree.Label;
import apidrive.directory.Directories;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.rewind.Rewinds;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.multipart.MultipartsTest;
import apidrive.directory.protocols.s3.KeyDeletions.Deletion;
import apidrive.directory.protocols.s3.LifecycleRule.Current;
import apidrive.directory.protocols.s3.LifecycleRule.Filter;
import apidrive.directory.protocols.s3.LifecycleRule.Noncurrent;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the job deletes, and when. Runs without a node. */
class LifecycleTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    private static final Caller CALLER =
            new Caller("test", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());
    private static final String BUCKET = "bucket";

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private Instant now = NOON;
    private final Directory directory = directory(() -> { });
    private final Buckets buckets = new Buckets(directory, runner);
    private final Keys keys = new Keys(directory, runner);
    private final Lifecycles lifecycles = new Lifecycles(directory, runner);
    /** Each runs before one transaction of the job, after the job has read the version. */
    private final Deque<Runnable> rivals = new ArrayDeque<>();
    private final LifecycleJob job =
            new LifecycleJob(directory(() -> Optional.ofNullable(rivals.poll()).ifPresent(Runnable::run)), runner);

    @BeforeEach
    void createBucket() {
        createSpace("ada");
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void moves_files_to_the_trash_at_the_midnight_after_their_days() {
        put("logs/old", "logs/2026/old", "logs/", "logs.txt");
        directory.createFolder(path("logs/empty/"), CALLER);
        set(afterDays("logs/", 2));
        passDays(1);
        put("logs/young");

        passDays(1);
        assertThat(versions()).hasSize(6);
        passDays(1);

        assertThat(versions()).containsExactly("logs.txt", "logs/empty/", "logs/young");
        assertThat(database.texts("SELECT concat_ws(', ', actor, path, detail) FROM directory.change "
                + "WHERE detail IS NOT NULL")).contains("lifecycle rule, bucket/logs/old, rule test").hasSize(3);
        assertThat(database.number("SELECT count(*) FROM directory.pending_release")).isZero();
        assertThat(used()).isEqualTo(2);
        new Rewinds(directory, runner).start(path(""), NOON.plus(Duration.ofHours(30)), CALLER);
        assertThat(versions()).hasSize(6);
    }

    @Test
    void deletes_only_what_meets_all_conditions_of_an_enabled_rule() {
        Map<String, String> tags = Map.of("keep", "no");
        put(key("a/match"), 11, Map.of("keep", "no", "other", "tag"));
        put(key("a/small"), 10, tags);
        put(key("a/large"), 20, tags);
        put(key("a/tag"), 11, Map.of("keep", "yes"));
        put(key("b/prefix"), 11, tags);
        put("c/date", "d/later", "e/disabled");
        set(rule(new Filter(Optional.of("a/"), false, tags, Optional.of(10L), Optional.of(20L)), days(1)),
                rule(prefix("c/"), on("2026-01-03")), rule(prefix("d/"), on("2026-01-04")),
                new LifecycleRule("off", false, prefix(""), days(1), Noncurrent.NEVER, Optional.empty()));

        passDays(2);

        assertThat(versions()).containsExactly("a/large", "a/small", "a/tag", "b/prefix", "d/later", "e/disabled");
    }

    @Test
    void with_versioning_adds_a_marker_then_deletes_the_version_then_the_marker() {
        buckets.setVersioning("ada", BUCKET, CALLER, true);
        put("a", "a");
        set(afterDays("", 4), noncurrent(Optional.of(1), Optional.empty()));

        passDays(2);
        assertThat(versions()).containsExactly("a");
        passDays(3);
        assertThat(versions()).containsExactly("a marker", "a");
        passDays(1);
        assertThat(versions()).containsExactly("a marker", "a");
        passDays(3);
        assertThat(versions()).containsExactly("a marker");
        passDays(1);

        assertThat(versions()).isEmpty();
        assertThat(used()).isZero();
        assertThat(database.number("SELECT count(*) FROM directory.version")).isEqualTo(2);
    }

    @Test
    void keeps_the_newest_noncurrent_versions_and_the_markers_that_hide_them() {
        buckets.setVersioning("ada", BUCKET, CALLER, true);
        for (int size = 1; size <= LifecycleScan.VERSIONS + 5; size++) {
            put(key("many"), size, Map.of());
        }
        put("hidden", "hidden", "hidden");
        delete("hidden", "hidden", "never there");
        set(noncurrent(Optional.empty(), Optional.of(2)),
                rule(prefix(""), new Current(Optional.empty(), Optional.empty(), Optional.of(true))));

        passDays(1);

        assertThat(versions()).containsExactly("hidden marker", "hidden marker", "hidden", "hidden", "many", "many",
                "many");
        assertThat(used()).isEqualTo(2 + 3 * (LifecycleScan.VERSIONS + 4));
    }

    @Test
    void deletes_nothing_that_changed_after_it_was_read() {
        put(key("a"), 1, Map.of("keep", "no"));
        put("b", "c", "d");
        set(afterDays("", 1));
        passDays(1);
        rivals.addAll(List.of(() -> keys.setTags(key("a"), KeyVersion.NULL_ID, CALLER, Map.of()), () -> put("b"),
                () -> { }, this::set));

        passDays(1);

        assertThat(versions()).containsExactly("a", "b", "d");
    }

    @Test
    void keeps_a_noncurrent_version_that_has_become_current_again() {
        buckets.setVersioning("ada", BUCKET, CALLER, true);
        put("a");
        String newer = put(key("a"), 2, Map.of()).id();
        set(noncurrent(Optional.of(1), Optional.empty()));
        passDays(1);
        rivals.add(() -> delete(new Deletion(key("a"), Optional.of(newer), Optional.empty())));

        passDays(1);

        assertThat(versions()).containsExactly("a");
    }

    @Test
    void passes_over_locked_versions_until_their_lock_ends() {
        VersionLocks locks = new VersionLocks(directory, runner);
        UUID account = UUID.fromString(database.texts("SELECT account::text FROM directory.account").get(0));
        Caller ada = new Caller("ada", CALLER.client(), false, Optional.of(account), Optional.empty(), List.of());
        buckets.setVersioning("ada", BUCKET, ada, true);
        new BucketLocks(directory, runner).set("ada", BUCKET, ada, new BucketLocks.Configuration(Optional.empty()));
        put("b");
        for (int count = 0; count <= LifecycleScan.VERSIONS; count++) {
            locks.setLegalHold(key("b"), put(key("b"), 1, Map.of()).id(), ada, true);
        }
        String lockedLate = put(key("a"), 1, Map.of()).id();
        put("a");
        set(afterDays("b", 1), noncurrent(Optional.of(1), Optional.empty()));
        passDays(1);
        rivals.add(() -> locks.setLegalHold(key("a"), lockedLate, ada, true));

        passDays(1);
        assertThat(versions()).startsWith("a", "a", "b marker").hasSize(3 + LifecycleScan.VERSIONS + 1);
        locks.setLegalHold(key("a"), lockedLate, ada, false);
        passDays(1);

        assertThat(versions()).startsWith("a", "b marker");
    }

    @Test
    void a_clock_that_jumps_ahead_costs_a_day_each_hour_and_stops_no_later_scan() {
        put("day", "week");
        set(rule(prefix("day"), on("2026-01-02")), afterDays("week", 7));
        passDays(0);
        GuardedClock clock = new GuardedClock(runner, () -> now);
        clock.advance(Duration.ZERO);

        now = NOON.plus(365, DAYS);
        clock.advance(Duration.ofHours(1));
        run();
        assertThat(versions()).containsExactly("week");
        now = NOON;
        clock.confirm(Instant.now());
        passDays(8);

        assertThat(versions()).isEmpty();
    }

    @Test
    void waits_while_deletions_pause_and_while_the_folder_is_no_bucket() {
        put("a");
        set(rule(prefix(""), on("2020-01-01")));
        runner.run(connection -> DeletionPause.afterRestore(connection, Duration.ofDays(2)));
        passDays(0);
        FilePath below = FilePath.parse("ada", "archive/" + BUCKET + "/");
        directory.move(path(""), below, CALLER, Precondition.NONE, false);
        buckets.create("ada", BUCKET, CALLER);
        put("of a namesake");
        new DeletionPause(runner).endAfterRestore();
        passDays(0);
        assertThat(database.number("SELECT count(*) FROM directory.trash")).isZero();

        directory.move(below, FilePath.parse("ada", "renamed/"), CALLER, Precondition.NONE, false);
        passDays(0);

        assertThat(database.texts("SELECT path FROM directory.trash")).containsExactly("renamed/a");
    }

    @Test
    void a_large_bucket_takes_turns_and_is_read_to_its_end() {
        createSpace("bob");
        put(new ObjectKey("bob", BUCKET, "a"), 1, Map.of());
        buckets.setVersioning("ada", BUCKET, CALLER, true);
        put("z");
        database.execute("""
                INSERT INTO directory.deleted_key (space, bucket, key, number, marker, deleted_at)
                SELECT space, entry, 'key ' || name, number, gen_random_uuid(), now()
                  FROM directory.entry, generate_series(1, %d) AS name, generate_series(1, 2) AS number
                 WHERE versioning IS NOT NULL""".formatted(2 * LifecycleScan.KEYS + 1));
        set(rule(prefix(""), on("2020-01-01")));
        lifecycles.set("bob", BUCKET, CALLER, lifecycles.get("ada", BUCKET, CALLER));
        now = now.plusSeconds(60);

        job.step(now);
        job.step(now);
        assertThat(database.texts("SELECT path FROM directory.trash")).containsExactly("bucket/a");
        run();

        assertThat(database.texts("SELECT path FROM directory.trash")).containsOnly("bucket/a", "bucket/z");
    }

    @Test
    void ends_old_uploads_although_they_still_get_parts() {
        Multiparts uploads = new Multiparts(directory, runner);
        Multipart.Settings settings = new Multipart.Settings(Label.NONE, Map.of(), Map.of(), Optional.empty(), false);
        Multipart old = uploads.start(key("tmp/old"), CALLER, settings);
        uploads.start(key("other"), CALLER, settings);
        set(new LifecycleRule("test", true, prefix("tmp/"), Current.NEVER, Noncurrent.NEVER, Optional.of(1)));
        passDays(1);
        uploads.start(key("tmp/young"), CALLER, settings);
        database.execute("UPDATE directory.multipart_upload SET ends_at = '2027-01-01'");

        passDays(1);

        assertThat(uploads.unfinished("ada", CALLER).map(upload -> upload.key().key()))
                .containsOnly("other", "tmp/young");
        assertThat(lifecycles.expiryOf(old, CALLER))
                .contains(new LifecycleRule.Expiry(Instant.parse("2026-01-03T00:00:00Z"), "test"));
    }

    /** Runs the job a minute from now, and then once on each following day. */
    private void passDays(int days) {
        now = now.plusSeconds(60);
        run();
        for (int day = 0; day < days; day++) {
            now = now.plus(1, DAYS);
            run();
        }
    }

    private void run() {
        while (!job.step(now).equals(LifecycleJob.IDLE)) {
            Thread.onSpinWait();
        }
    }

    private Directory directory(Runnable beforeChange) {
        return Directories.unlimited(runner, () -> SmallNetwork.SELF, () -> now, Duration.ofDays(2), beforeChange);
    }

    private void createSpace(String name) {
        UUID account = UUID.randomUUID();
        database.execute("""
                INSERT INTO directory.account (account, name, display_name, is_group, is_administrator)
                VALUES ('%s', '%s', 'Name', false, false)""".formatted(account, name));
        runner.run(connection -> Spaces.create(connection, name, account));
        new Spaces(runner).setQuota(name, Optional.of(1_000_000L), CALLER.actor());
        buckets.create(name, BUCKET, CALLER);
    }

    private void set(LifecycleRule... rules) {
        lifecycles.set("ada", BUCKET, CALLER, List.of(rules));
    }

    private static LifecycleRule afterDays(String prefix, int days) {
        return rule(prefix(prefix), days(days));
    }

    private static LifecycleRule rule(Filter filter, Current current) {
        return new LifecycleRule("test", true, filter, current, Noncurrent.NEVER, Optional.empty());
    }

    private static LifecycleRule noncurrent(Optional<Integer> days, Optional<Integer> kept) {
        return new LifecycleRule("old", true, prefix(""), Current.NEVER, new Noncurrent(days, kept), Optional.empty());
    }

    private static Filter prefix(String prefix) {
        return new Filter(Optional.of(prefix), false, Map.of(), Optional.empty(), Optional.empty());
    }

    private static Current days(int days) {
        return new Current(Optional.of(days), Optional.empty(), Optional.empty());
    }

    private static Current on(String date) {
        return new Current(Optional.empty(), Optional.of(Instant.parse(date + "T00:00:00Z")), Optional.empty());
    }

    private static ObjectKey key(String key) {
        return new ObjectKey("ada", BUCKET, key);
    }

    private static FilePath path(String key) {
        return FilePath.parse("ada", BUCKET + "/" + key);
    }

    private void put(String... names) {
        Stream.of(names).forEach(name -> put(key(name), 1, Map.of()));
    }

    private KeyVersion put(ObjectKey key, long size, Map<String, String> tags) {
        return keys.put(key, CALLER, MultipartsTest.draft(directory, size, Optional.empty()),
                new KeyAttributes(tags, Map.of()), Precondition.NONE);
    }

    private void delete(String... names) {
        Stream.of(names).forEach(name -> delete(new Deletion(key(name), Optional.empty(), Optional.empty())));
    }

    private void delete(Deletion deletion) {
        new KeyDeletions(directory).delete(List.of(deletion), CALLER);
    }

    private List<String> versions() {
        return new KeyListing(runner).versions("ada", BUCKET, CALLER, new KeyQuery("", "", "", 1_000),
                Optional.empty()).items().stream()
                .map(line -> line.name() + (line.value().orElseThrow().isDeleteMarker() ? " marker" : "")).toList();
    }

    /** Returns the counter of the quota, after comparing it with the sum of all rows. */
    private long used() {
        database.assertExactLedger();
        return database.usedBytes("ada");
    }
}
