package apidrive.postgres.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.Failover;
import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Pages;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.Server.Duty;
import apidrive.postgres.failover.rules.ServerAddress;
import org.junit.jupiter.api.Test;

class GroupRecordTest {
    private static final Map<String, String> PASSWORDS = Map.of("postgres", "secret 1", "apidrive", "secret 2");
    private static final GroupRecord FIRST =
            new GroupRecord(Roster.found(UUID.randomUUID(), address(1, "")), PASSWORDS);

    @Test
    void reads_the_first_record_as_it_was_written() {
        assertThat(GroupRecord.parse(FIRST.bytes())).isEqualTo(FIRST);
    }

    @Test
    void reads_every_member_of_a_closed_epoch() {
        List<Server> servers = List.of(
                new Server(UUID.randomUUID(), address(1, "Zürich"), Duty.PRIMARY, 6, true, false, false,
                        OptionalLong.of(Long.MAX_VALUE), Pages.VERIFIED),
                new Server(UUID.randomUUID(), address(2, "b"), Duty.STANDBY, 7, false, true, false,
                        OptionalLong.of(0), Pages.VERIFIED),
                new Server(UUID.randomUUID(), address(3, ""), Duty.RETIRING, 0, false, false, true,
                        OptionalLong.empty(), Pages.VERIFIED));
        Failover past = new Failover(Instant.parse("2030-01-02T03:04:05.678Z"), 7, servers.get(1).address().url(),
                servers.get(0).address().url(), Cause.FAILURE);
        for (Optional<UUID> successor : List.of(Optional.of(servers.get(1).id()), Optional.<UUID>empty())) {
            GroupRecord written = new GroupRecord(new Roster(7, Roster.Phase.CLOSED, Roster.Protection.FULL, servers,
                    true, Optional.of(new Roster.Ending(Cause.SWITCH, successor)), List.of(past)), PASSWORDS);

            assertThat(GroupRecord.parse(written.bytes())).isEqualTo(written);
        }
    }

    @Test
    void ignores_members_that_a_later_version_adds() {
        byte[] later = Format.BSON.write(Format.BSON.readDocument(FIRST.bytes()).with("Later", true));

        assertThat(GroupRecord.parse(later)).isEqualTo(FIRST);
    }

    @Test
    void shows_no_password_in_its_text() {
        assertThat(FIRST.toString()).doesNotContain("secret");
    }

    private static ServerAddress address(int number, String zone) {
        return new ServerAddress(new NodeId(UUID.randomUUID()), URI.create("https://node" + number + ".example:8443/"),
                zone, "192.0.2." + number, 5432 + number, "certificate\n" + number);
    }
}
