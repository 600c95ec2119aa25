package apidrive.postgres.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

import apidrive.common.health.Check;
import apidrive.common.health.Result;
import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.DirectoryGroup.View;
import apidrive.postgres.failover.rules.Pages;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Roster.Protection;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.Server.Duty;
import apidrive.postgres.failover.rules.ServerAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageReportTest {
    private final PageReport report =
            new PageReport(() -> Optional.of(Instant.EPOCH), () -> Optional.of("that of last night"));

    @Test
    void a_lone_damaged_directory_names_its_dump_and_backup() {
        Check check = report.ofLone(Pages.DAMAGED, Optional.empty());

        assertThat(check.result()).isEqualTo(Result.CRITICAL);
        assertThat(check.advice()).contains("1970-01-01T00:00:00Z", "apidrive directory restore", "last night");
    }

    @ParameterizedTest
    @CsvSource({"VERIFIED, VERIFIED, STANDBY, OK", "VERIFIED, UNVERIFIED, STANDBY, UNKNOWN",
        "VERIFIED, UNVERIFIED, NONE, OK", "VERIFIED, DAMAGED, STANDBY, WARNING",
        "DAMAGED, VERIFIED, STANDBY, WARNING", "DAMAGED, DAMAGED, STANDBY, CRITICAL"})
    void a_group_is_ok_while_the_copies_in_use_are_verified(Pages primary, Pages other, Duty duty, Result expected) {
        Roster roster = new Roster(1, Phase.OPEN, Protection.FULL,
                List.of(server(Duty.PRIMARY, primary), server(duty, other)), false, Optional.empty(), List.of());

        assertThat(report.ofGroup(new View(roster, Set.of(), true, Set.of()), Optional.empty()).result())
                .isEqualTo(expected);
    }

    private static Server server(Duty duty, Pages pages) {
        UUID id = UUID.randomUUID();
        ServerAddress address = new ServerAddress(new NodeId(id), URI.create("http://" + id), "", "", 1, "");
        return new Server(id, address, duty, 1, true, false, false, OptionalLong.empty(), pages);
    }
}
