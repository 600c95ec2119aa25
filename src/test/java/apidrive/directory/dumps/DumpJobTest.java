package apidrive.directory.dumps;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.wire.Digest;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.features.store.PieceDeletions;
import apidrive.directory.features.store.StoreStates;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a lone node dumps its directory, and which dumps it keeps and believes. */
class DumpJobTest {
    private static final MasterKey MASTER = new MasterKey(new byte[32]);
    private static final NodeKey KEY = NodeKey.generate(new SecureRandom());
    private static final Duration WINDOW = Duration.ofDays(2);
    private static final Instant NOON = Instant.parse("2026-01-31T12:00:00Z");

    private final TestDatabase database = TestDatabase.migrated();
    private final Database directory = new Database(database.runner());
    private final LocalDumps local = new LocalDumps(directory);
    private final DumpWriter writer = new DumpWriter(directory, MASTER, local);
    private final DumpJob job = newJob();

    @BeforeEach
    void createDirectory() {
        directory.update("INSERT INTO directory.identity (id, encrypted_key) VALUES (?, ?)", KEY.id().uuid(),
                MASTER.encrypt(HexFormat.of().formatHex(KEY.encoded())));
        database.execute("INSERT INTO directory.credential (id, kind, name, hash, administers) "
                + "VALUES (gen_random_uuid(), 'token', 'old', '', false)");
    }

    @AfterEach
    void dropDatabase() {
        database.close();
    }

    @Test
    void dumps_a_change_long_before_the_hour_is_over() {
        assertThat(job.step(NOON)).isLessThan(Duration.ofMinutes(1));
        database.execute("UPDATE directory.credential SET name = 'new'");

        AtomicReference<Instant> now = new AtomicReference<>(NOON);
        await().until(() -> {
            job.step(now.updateAndGet(time -> time.plus(DumpJob.POLL)));
            return dumps().size() == 2;
        });

        assertThat(now.get()).isBefore(NOON.plus(Duration.ofHours(1)));
        assertThat(DumpStatus.read(directory).changedAt()).isEmpty();
    }

    @Test
    void a_lack_of_room_stays_visible_until_the_next_attempt() {
        database.execute("""
                CREATE FUNCTION apidrive.refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
                CREATE TRIGGER refuse BEFORE INSERT ON apidrive.directory_dump_part
                    EXECUTE FUNCTION apidrive.refuse()""");
        assertThatThrownBy(() -> job.step(NOON)).matches(NO_FREE_SLOT::matches);
        database.execute("DROP FUNCTION apidrive.refuse CASCADE");

        assertThatThrownBy(() -> job.step(NOON)).matches(NO_FREE_SLOT::matches);

        job.step(NOON.plus(Duration.ofHours(1)));
        assertThat(local.list().dumps()).containsValue(true);
    }

    @Test
    void a_larger_dump_waits_longer_up_to_a_day() {
        assertThat(new DumpPace(20_000_000, Duration.ZERO, WINDOW).remaining()).hasMinutes(1);
        assertThat(new DumpPace(DumpPace.LARGE_BYTES, Duration.ofMinutes(10), WINDOW).remaining()).hasMinutes(40);
        assertThat(new DumpPace(2 * DumpPace.LARGE_BYTES, Duration.ZERO, WINDOW).remaining()).hasMinutes(200);
        assertThat(new DumpPace(200 * DumpPace.LARGE_BYTES, Duration.ZERO, WINDOW).remaining()).hasDays(1);
        assertThat(new DumpPace(DumpPace.LARGE_BYTES, Duration.ofDays(-365), WINDOW).remaining()).isZero();
    }

    @Test
    void a_large_dump_waits_at_most_half_the_restore_window() {
        assertThat(new DumpPace(9 * DumpPace.LARGE_BYTES, Duration.ZERO, Duration.ofHours(6)).interval()).hasHours(3);
    }

    @Test
    void a_node_without_the_last_large_dump_makes_a_new_one() {
        changeAfterLargeDump("1 minute");
        database.execute("TRUNCATE apidrive.directory_dump CASCADE");

        newJob().step(NOON);

        assertThat(dumps()).hasSize(1);
    }

    @Test
    void a_drain_keeps_moved_pieces_until_the_next_dump() {
        changeAfterLargeDump("1 minute");
        newJob().step(NOON);
        UUID server = UUID.randomUUID();
        new StoreStates(directory).saveServer(server, "http://127.0.0.1:1", "default", true);
        database.update("INSERT INTO directory.piece_deletion (store, key, due_at) VALUES (?, gen_random_uuid(), ?)",
                server, NOON.plus(WINDOW));

        new PieceDeletions(directory).expedite(server, NOON, Duration.ofHours(2));

        assertThat(database.number("SELECT extract(epoch FROM due_at)::bigint FROM directory.piece_deletion"))
                .isBetween(NOON.plus(Duration.ofHours(24)).getEpochSecond(),
                        NOON.plus(Duration.ofHours(26)).getEpochSecond());
    }

    @Test
    void neither_a_stop_nor_a_start_makes_a_large_dump_early() {
        changeAfterLargeDump("23 hours");
        database.execute("UPDATE directory.dump_status SET copies = 0, next_dump_at = NULL");

        assertThat(job.dumpBeforeStop()).isEmpty();
        DumpJob restarted = newJob();
        restarted.step(NOON);

        assertThat(dumps()).hasSize(1);
        assertThat(DumpStatus.read(directory).copies()).as("the last dump is still sent").isOne();
        assertThat(database.number("SELECT count(*) FROM directory.dump_status "
                + "WHERE next_dump_at > checked_at + interval '24:30'")).as("it is not late while it runs").isOne();

        database.execute("UPDATE directory.dump_status SET checked_at = now() - interval '24 hours'");
        restarted.step(NOON.plus(DumpJob.POLL));
        assertThat(dumps()).hasSize(2);
    }

    @Test
    void an_administrator_gets_a_large_dump_at_once() {
        changeAfterLargeDump("1 minute");

        job.step(NOON.plusSeconds(1));

        assertThat(dumps()).hasSize(2);
    }

    @Test
    void a_failed_large_dump_is_repeated_after_an_hour() {
        changeAfterLargeDump("24 hours");
        database.execute("REVOKE INSERT ON apidrive.directory_dump FROM " + TestDatabase.RUNNER);
        DumpJob restarted = newJob();
        assertThatThrownBy(() -> restarted.step(NOON)).hasMessageContaining("permission denied");
        database.execute("GRANT INSERT ON apidrive.directory_dump TO " + TestDatabase.RUNNER);

        restarted.step(NOON.plus(Duration.ofMinutes(59)));
        assertThat(dumps()).hasSize(1);
        restarted.step(NOON.plus(Duration.ofHours(1)));
        assertThat(dumps()).hasSize(2);
    }

    @Test
    void finds_values_that_two_rows_have_swapped() {
        database.execute("INSERT INTO directory.credential (id, kind, name, hash, administers) "
                + "VALUES (gen_random_uuid(), 'token', 'new', 'other', false)");
        SignedDump first = writer.dumpIfChanged();
        database.execute("UPDATE directory.credential SET name = name WHERE name = 'old'");  // moves the row
        assertThat(writer.dumpIfChanged()).isEqualTo(first);

        database.execute("UPDATE directory.credential SET name = CASE name WHEN 'old' THEN 'new' ELSE 'old' END");

        assertThat(writer.dumpIfChanged()).isNotEqualTo(first);
    }

    @Test
    void keeps_large_dumps_for_a_week_and_one_a_day() {
        Map<SignedDump, Boolean> all = new HashMap<>();
        IntStream.range(0, 10 * 24).forEach(hour -> all.put(SignedDump.sign(
                new Dump.Summary(KEY.id().uuid(), 1, NOON.plus(Duration.ofHours(hour)), 0), hour,
                new SignedDump.File(Digest.of(new byte[hour]), DumpPace.LARGE_BYTES + 1), KEY, MASTER), true));

        int newest = 3;
        int furtherDays = 6;
        assertThat(DumpRetention.kept(all, Long.MAX_VALUE)).hasSize(newest + furtherDays);
    }

    @Test
    void deletes_a_dump_in_statements_of_64_parts() {
        local.announce(dump(KEY, 1, 1, NOON));
        database.execute("""
                INSERT INTO apidrive.directory_dump_part
                SELECT sha256, generate_series(0, 199), '' FROM apidrive.directory_dump;
                CREATE FUNCTION apidrive.refuse() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN ASSERT (SELECT count(*) FROM gone) <= 64; RETURN NULL; END';
                CREATE TRIGGER refuse AFTER DELETE ON apidrive.directory_dump_part REFERENCING OLD TABLE AS gone
                    EXECUTE FUNCTION apidrive.refuse()""");

        local.announce(dump(KEY, 1, 2, NOON.plus(Duration.ofMinutes(10))));

        assertThat(database.number("SELECT count(*) FROM apidrive.directory_dump_part")).isZero();
    }

    @Test
    void an_idle_directory_is_not_late_while_the_job_runs() {
        DumpCheck check = new DumpCheck(directory, () -> 1);
        job.step(NOON);
        database.execute("UPDATE directory.dump_status SET next_dump_at = now() - interval '1 hour'");
        assertThat(check.check().isOk()).isFalse();

        job.step(NOON.plus(Duration.ofMinutes(59)));

        assertThat(check.check().isOk()).isTrue();
    }

    @Test
    void makes_no_dump_for_heartbeats_and_times_of_use() {
        job.step(NOON);
        database.execute("""
                UPDATE directory.credential SET used_at = now(); UPDATE directory.job_lock SET ends_at = now();
                INSERT INTO directory.heartbeat VALUES (gen_random_uuid(), 1)""");

        job.step(NOON.plus(Duration.ofHours(2)));
        job.dumpBeforeStop();

        assertThat(dumps()).hasSize(1);
        assertThat(DumpStatus.read(directory).changedAt()).isEmpty();
    }

    @Test
    void thins_out_old_dumps_but_keeps_an_earlier_epoch() {
        SignedDump earlierEpoch = dump(KEY, 1, 7, NOON.minus(Duration.ofDays(20)));
        local.announce(earlierEpoch);
        for (int halfHours = 9 * 48; halfHours >= 0; halfHours -= halfHours > 48 ? 24 : 1) {
            local.announce(dump(KEY, 2, 1_000 - halfHours, NOON.minus(Duration.ofMinutes(30L * halfHours))));
        }
        local.announce(dump(KEY, 2, 1_001, NOON.plusSeconds(10)));

        int lastMinutes = 2;
        int furtherHours = 11;
        int furtherDays = 6;
        assertThat(dumps()).contains(earlierEpoch).hasSize(lastMinutes + furtherHours + furtherDays + 1);
    }

    @Test
    void dumps_with_a_wrong_date_do_not_end_an_earlier_epoch() {
        SignedDump earlierEpoch = dump(KEY, 1, 1, NOON);
        local.announce(earlierEpoch);
        IntStream.concat(IntStream.rangeClosed(1, 14), IntStream.of(50))
                .forEach(day -> local.announce(dump(KEY, 2, day, NOON.plus(Duration.ofDays(day)))));
        assertThat(dumps()).contains(earlierEpoch);

        local.announce(dump(KEY, 2, 52, NOON.plus(Duration.ofDays(52))));

        assertThat(dumps()).doesNotContain(earlierEpoch);
    }

    @Test
    void large_dumps_share_a_limited_room_and_displace_none_of_earlier_days() {
        List<SignedDump> small = IntStream.rangeClosed(2, 6)
                .mapToObj(day -> dump(KEY, 1, 10 - day, NOON.minus(Duration.ofDays(day)))).toList();
        List<SignedDump> large = IntStream.range(0, 14).mapToObj(hour -> SignedDump.sign(
                new Dump.Summary(KEY.id().uuid(), 1, NOON.minus(Duration.ofHours(hour)), 0), 100 - hour,
                new SignedDump.File(Digest.of(new byte[hour]), 100), KEY, MASTER)).toList();
        Map<SignedDump, Boolean> all = new HashMap<>();
        Stream.concat(small.stream(), large.stream()).forEach(dump -> all.put(dump, true));

        SignedDump yesterday = large.get(13);
        assertThat(DumpRetention.kept(all, 200)).containsAll(small).contains(yesterday).hasSize(9);
        assertThat(DumpRetention.kept(all, 100)).containsAll(small).hasSize(8);
        assertThat(DumpRetention.kept(all, 0)).hasSameElementsAs(large.subList(0, 3));

        all.put(large.get(0), false);
        all.put(large.get(4), false);
        assertThat(DumpRetention.kept(all, 300)).containsAll(large.subList(0, 4)).contains(large.get(5)).hasSize(11);
    }

    @Test
    void refused_dumps_take_no_day_from_a_stored_one() {
        Map<SignedDump, Boolean> all = new HashMap<>();
        IntStream.range(0, 17).forEach(day -> all.put(dump(KEY, 1, day, NOON.plus(Duration.ofDays(day))), day < 7));

        assertThat(DumpRetention.kept(all, Long.MAX_VALUE)).filteredOn(all::get).hasSize(7);
    }

    @Test
    void dumps_of_another_directory_hide_none_and_stop_nothing() {
        job.step(NOON);
        SignedDump good = dumps().iterator().next();
        NodeKey newcomer = NodeKey.generate(new SecureRandom());

        for (int day = 1; day < 20; day++) {
            local.announce(dump(newcomer, 9, day, good.at().plus(Duration.ofDays(day))));
        }
        LaterDumps.compare(directory, List.of(local.list()));

        assertThat(local.list().dumps()).containsEntry(good, true);
        assertThat(database.texts("SELECT is_behind FROM directory.identity")).containsExactly("f");
    }

    @Test
    void a_later_dump_of_the_same_epoch_marks_the_directory_behind() {
        job.step(NOON);

        LaterDumps.compare(directory, List.of(new DumpHolder.Memory(1, Map.of(dump(KEY, 1, 2, NOON), false))));

        assertThat(database.texts("SELECT is_behind FROM directory.identity")).containsExactly("t");
    }

    @Test
    void refuses_a_changed_description_and_wrong_bytes() {
        SignedDump dump = dump(KEY, 1, 1, NOON);
        byte[] changed = dump.encoded();
        changed[changed.length / 2]++;
        local.announce(dump);

        assertThatThrownBy(() -> new SignedDump(changed)).isInstanceOf(ProblemException.class);
        assertThatThrownBy(() -> local.store(dump.sha256(), 0, new byte[1])).hasMessageContaining("SHA-256");
        assertThat(local.list().dumps()).containsEntry(dump, false);
    }

    private DumpJob newJob() {
        return new DumpJob(writer, new DumpSender(local, alone(), null, directory), WINDOW);
    }

    /** Makes a dump that counts as large and of this age, and then a change. */
    private void changeAfterLargeDump(String age) {
        job.step(NOON);
        database.update("UPDATE directory.dump_status SET size = 6e9, checked_at = now() - ?::interval", age);
        database.execute("UPDATE directory.credential SET name = 'new'");
    }

    private static SmallNetwork alone() {
        SmallNetwork network = new SmallNetwork();
        network.unreachable.addAll(network.ranking());
        return network;
    }

    private Set<SignedDump> dumps() {
        return local.list().dumps().keySet();
    }

    private static SignedDump dump(NodeKey key, long epoch, long number, Instant at) {
        return SignedDump.sign(new Dump.Summary(key.id().uuid(), epoch, at, 0), number,
                new SignedDump.File(Digest.of((epoch + " " + number).getBytes()), 1), key, MASTER);
    }
}
