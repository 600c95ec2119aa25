package apidrive.postgres.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.job.Background;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.tls.ServerCertificate;
import apidrive.postgres.embedded.EmbeddedDirectory;
import apidrive.postgres.embedded.PageScan;
import apidrive.postgres.embedded.Passwords;
import apidrive.postgres.embedded.ReplicatedServer;
import apidrive.postgres.embedded.ServerPlan;
import apidrive.postgres.embedded.UnpackedPrograms;
import apidrive.postgres.failover.rules.LocalServer;
import apidrive.postgres.failover.rules.Pages;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.Server.Duty;
import apidrive.postgres.failover.rules.ServerAddress;
import apidrive.testing.PageFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two real servers, driven by hand: PostgreSQL does what the supervisor's simulation assumes. */
class LocalPostgresIT {
    private static final String WAITING = "SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

    @TempDir
    Path folder;
    private Machine first;
    private Machine second;
    private Map<String, String> passwords;

    @BeforeEach
    void startPrimary() throws Exception {
        Path home = home("first");
        try (EmbeddedDirectory lone = new EmbeddedDirectory(home)) {
            lone.start();
            passwords = lone.allowStandbys();
        }
        first = new Machine(home);
        second = new Machine(home("second"));
        GroupRecord alone = record(1, first, second, Roster.Protection.ALONE);
        first.restart(alone);
        first.local.promote(alone.roster());
        first.database().update("CREATE TABLE name (number integer PRIMARY KEY)");
        first.database().run(PageScan::prepare);
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    @Test
    void a_standby_cloned_during_writes_fences_its_primary_and_has_every_confirmed_row() throws Exception {
        GroupRecord open = record(1, first, second, Roster.Protection.FULL);
        AtomicInteger confirmed = new AtomicInteger();
        CompletableFuture<Void> writer = Background.run(() -> first.database().autocommit(connection -> {
            while (confirmed.get() < 1_000_000) {
                Sql.run(connection, "INSERT INTO name SELECT ? FROM pg_sleep(0.005)", confirmed.get());
                confirmed.incrementAndGet();
            }
            return null;
        }));
        second.cloneAndFollow(open);
        await().until(() -> ((LocalServer.Primary) first.local.observe(open)).standbys().containsKey(second.id));
        first.local.setConfirmers(open.roster());
        int beforeStandby = confirmed.get();
        await().until(() -> confirmed.get() > beforeStandby + 10);

        long report = second.report(open);
        await().until(() -> ((LocalServer.Primary) first.local.observe(open)).position() > report
                && first.database().first(WAITING, _ -> true).isPresent());
        second.local.promote(record(2, second, first, Roster.Protection.FULL).roster());
        first.restart(open);

        assertThat(writer).failsWithin(Duration.ofMinutes(1));
        assertThat(second.database().first("SELECT count(*) FROM name", row -> row.getInt(1)).orElseThrow())
                .isGreaterThanOrEqualTo(confirmed.get());
        assertThat(first.report(open)).as("the old primary, now a standby, has diverged").isGreaterThan(report);
    }

    @Test
    void a_standby_accepts_no_primary_with_another_certificate() throws Exception {
        GroupRecord real = record(1, first, second, Roster.Protection.ALONE);
        second.cloneAndFollow(real);
        first.certificate = second.certificate;
        GroupRecord forged = record(2, first, second, Roster.Protection.ALONE);

        second.local.follow(forged);

        await().until(() -> second.server.lastError().orElse("").contains("certificate verify failed"));
        assertThatThrownBy(() -> forged.primaryForStandbys(Duration.ofMinutes(1)).getConnection())
                .isInstanceOf(SQLException.class);
    }

    @Test
    void a_primary_with_a_damaged_page_cannot_be_cloned() throws Exception {
        first.local.checkpoint();
        PageFiles.flipBit(first.database(), "name_pkey");

        assertThatThrownBy(() -> second.cloneAndFollow(record(1, first, second, Roster.Protection.ALONE)))
                .matches(thrown -> thrown instanceof SQLException failure && PageScan.isDamage(failure));
        assertThat(second.server.hasData()).isFalse();
    }

    @Test
    void a_standby_keeps_its_own_tuning_and_no_other_setting_through_a_clone_and_a_failover() throws Exception {
        GroupRecord open = record(1, first, second, Roster.Protection.ALONE);
        first.alterSystem("max_wal_size = '3GB'");
        second.cloneAndFollow(open);
        second.alterSystem("shared_buffers = '96MB'", "wal_keep_size = '5GB'", "recovery_min_apply_delay = '1h'");

        second.cloneAndFollow(open);
        second.restart(open);
        assertThat(second.show("primary_conninfo")).isEmpty();
        assertThat(second.show("synchronous_standby_names")).isEqualTo(ReplicatedServer.NO_STANDBY);
        second.local.promote(record(2, second, first, Roster.Protection.ALONE).roster());

        assertThat(second.show("shared_buffers")).isEqualTo("96MB");
        assertThat(second.show("wal_keep_size")).isEqualTo("5GB");
        assertThat(second.show("recovery_min_apply_delay")).isEqualTo("0");
        assertThat(second.show("max_wal_size")).isNotEqualTo("3GB");
    }

    private Path home(String name) throws IOException {
        Path home = folder.resolve(name);
        UnpackedPrograms.copyInto(home);
        return home;
    }

    private GroupRecord record(long epoch, Machine primary, Machine standby, Roster.Protection protection) {
        return new GroupRecord(new Roster(epoch, Roster.Phase.OPEN, protection,
                List.of(primary.entry(Duty.PRIMARY), standby.entry(Duty.STANDBY)), false, Optional.empty(), List.of()),
                passwords);
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der)
                + "\n-----END " + label + "-----\n";
    }

    private final class Machine {
        private final UUID id = UUID.randomUUID();
        private final NodeKey key = NodeKey.generate(new SecureRandom());
        private final ReplicatedServer server;
        private final LocalPostgres local;
        private String certificate;

        Machine(Path home) throws Exception {
            ServerCertificate own = ServerCertificate.derive(key.encoded(), "127.0.0.1");
            certificate = pem("CERTIFICATE", own.chain().get(0).getEncoded());
            server = ReplicatedServer.open(home, new ServerPlan.Exposure("127.0.0.1", List.of(0), certificate,
                    pem("PRIVATE KEY", own.key().getEncoded())));
            local = new LocalPostgres(server, id);
        }

        Server entry(Duty duty) {
            ServerAddress address = new ServerAddress(key.id(), URI.create("http://127.0.0.1"), "", "127.0.0.1",
                    server.port(), certificate);
            return new Server(id, address, duty, 1, true, false, false, OptionalLong.empty(), Pages.VERIFIED);
        }

        Database database() {
            return new Database(server.superuser(passwords.get(Passwords.SUPERUSER)));
        }

        void alterSystem(String... settings) {
            for (String setting : settings) {
                database().autocommit(connection -> Sql.run(connection, "ALTER SYSTEM SET " + setting));
            }
        }

        String show(String setting) {
            return database().first("SELECT current_setting(?)", row -> row.getString(1), setting).orElseThrow();
        }

        void restart(GroupRecord record) throws IOException {
            local.restart();
            await().until(() -> local.observe(record) instanceof LocalServer.Standby);
        }

        void cloneAndFollow(GroupRecord record) throws Exception {
            try (Connection primary = record.primaryForStandbys(Duration.ofMinutes(1)).getConnection()) {
                new BaseBackup(primary, server.newDraft(BaseBackup.size(primary))).copy();
            }
            server.useDraft();
            restart(record);
            local.follow(record);
        }

        long report(GroupRecord record) {
            return await().until(() -> {
                local.detach();
                return local.observe(record) instanceof LocalServer.Standby standby ? standby.finalPosition()
                        : OptionalLong.empty();
            }, OptionalLong::isPresent).orElseThrow();
        }

        void close() {
            local.close();
            server.close();
        }
    }
}
