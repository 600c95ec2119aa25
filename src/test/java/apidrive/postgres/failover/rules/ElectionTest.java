package apidrive.postgres.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Roster.Protection;
import apidrive.postgres.failover.rules.Server.Duty;
import org.junit.jupiter.api.Test;

/** What {@link FailoverSimulationIT} cannot show: its disks never lose flushed WAL, and it accepts any safe winner. */
class ElectionTest {
    private static final Roster.Ending RESTART = new Roster.Ending(Cause.RESTART, Optional.empty());

    private final Server old = server(Duty.PRIMARY, 100);
    private final Roster open =
            Roster.found(old.id(), old.address()).with(old).withProtection(Protection.FULL).opened();

    @Test
    void a_restarted_primary_with_one_standby_stays_the_primary() {
        Roster next = decide(open.with(server(Duty.STANDBY, 90)).closed(RESTART)).orElseThrow();

        assertThat(next.primary().id()).isEqualTo(old.id());
        assertThat(next.failovers()).isEmpty();
    }

    @Test
    void a_primary_that_has_lost_wal_yields_to_its_standby() {
        Server ahead = server(Duty.STANDBY, 110);

        assertThat(decide(open.with(ahead).closed(RESTART)).orElseThrow().primary().id()).isEqualTo(ahead.id());
    }

    @Test
    void a_primary_that_has_lost_wal_waits_for_all_standbys() {
        Server silent = server(Duty.STANDBY, 0).withReport(OptionalLong.empty());

        assertThat(decide(open.with(server(Duty.STANDBY, 110)).with(silent).closed(RESTART))).isEmpty();
    }

    @Test
    void a_planned_switch_chooses_its_successor_without_a_wait_or_clone() {
        Server chosen = server(Duty.STANDBY, 100);
        Roster closed = open.with(server(Duty.STANDBY, 100)).with(chosen)
                .closed(new Roster.Ending(Cause.SWITCH, Optional.of(chosen.id())));

        Roster next = decide(closed).orElseThrow();

        assertThat(next.primary().id()).isEqualTo(chosen.id());
        assertThat(next.waitsForLeases()).isFalse();
        assertThat(next.recordedStandbys()).hasSize(2).allMatch(Server::canFollow).allMatch(next::confirms);
    }

    @Test
    void a_damaged_standby_wins_only_if_it_is_ahead() {
        Server damaged = server(Duty.STANDBY, 100).withPages(Pages.DAMAGED);
        Roster closed = open.with(damaged).closed(RESTART);

        assertThat(decide(closed.with(server(Duty.STANDBY, 100))).orElseThrow().primary().isDamaged()).isFalse();
        assertThat(decide(closed.with(server(Duty.STANDBY, 99))).orElseThrow().primary().isDamaged()).isTrue();
    }

    private static Optional<Roster> decide(Roster closed) {
        return new Election(closed).decide(Duration.ofMinutes(1), Instant.EPOCH);
    }

    private static Server server(Duty duty, long position) {
        UUID id = UUID.randomUUID();
        ServerAddress address = new ServerAddress(new NodeId(id), URI.create("http://" + id), "", "host", 5432, "");
        return new Server(id, address, duty, 1, true, false, false, OptionalLong.of(position), Pages.VERIFIED);
    }
}
