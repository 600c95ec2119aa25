package apidrive.postgres.failover;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

import apidrive.common.config.NodeConfig;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.postgres.database.DirectoryAddress;
import apidrive.postgres.database.DirectoryPort;
import apidrive.postgres.embedded.EmbeddedDatabase;
import apidrive.postgres.embedded.Passwords;
import apidrive.postgres.failover.rules.Failover;
import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Pages;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.ServerAddress;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * The value that Raft keeps for an embedded directory.
 *
 * @param passwords     of the database roles, by role. A clone copies the roles, so all servers have the same
 * @param nextPasswords those that the primary is asked to set
 */
public record GroupRecord(Roster roster, Map<String, String> passwords, Optional<Map<String, String>> nextPasswords) {
    /** A record without next passwords. */
    public GroupRecord(Roster roster, Map<String, String> passwords) {
        this(roster, passwords, Optional.empty());
    }

    /** Reads the output of {@link #bytes}, and ignores members that a later version adds. */
    public static GroupRecord parse(byte[] bytes) {
        Document all = Format.BSON.readDocument(bytes);
        Optional<Roster.Ending> ending = all.text("Cause").map(cause ->
                new Roster.Ending(Cause.valueOf(cause), all.text("Successor").map(UUID::fromString)));
        Roster roster = new Roster(number(all, "Epoch"), Roster.Phase.valueOf(text(all, "Phase")),
                Roster.Protection.valueOf(text(all, "Protection")), list(all, "Servers", GroupRecord::server),
                flag(all, "WaitsForLeases"), ending, list(all, "Failovers", GroupRecord::failover));
        return new GroupRecord(roster, passwords(all, "Passwords").orElseThrow(), passwords(all, "NextPasswords"));
    }

    /** Returns the record as BSON. */
    public byte[] bytes() {
        return Format.BSON.write(new Document().with("Epoch", roster.epoch()).with("Phase", roster.phase().name())
                .with("Protection", roster.protection().name()).with("WaitsForLeases", roster.waitsForLeases())
                .with("Cause", roster.ending().map(ending -> ending.cause().name()).orElse(null))
                .with("Successor", roster.ending().flatMap(Roster.Ending::successor).map(UUID::toString).orElse(null))
                .with("Servers", roster.servers().stream().map(GroupRecord::document).toList())
                .with("Failovers", roster.failovers().stream().map(GroupRecord::document).toList())
                .with("Passwords", document(passwords))
                .with("NextPasswords", nextPasswords.map(GroupRecord::document).orElse(null)));
    }

    GroupRecord withRoster(Roster next) {
        return new GroupRecord(next, passwords, nextPasswords);
    }

    /** Returns how a node of the group with this id reaches the primary. */
    DirectoryAddress address(UUID group) {
        ServerAddress primary = roster.primary().address();
        return new DirectoryAddress(new NodeConfig.Jdbc(DirectoryPort.jdbcUrl(primary, EmbeddedDatabase.NAME),
                role(Passwords.RUNNER), role(Passwords.OWNER)), Optional.of(primary.node().uuid()),
                Optional.of(new DirectoryAddress.Group(group, roster.epoch())));
    }

    /** Returns the connections with which a standby clones and watches the primary. */
    PGSimpleDataSource primaryForStandbys(Duration timeout) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(DirectoryPort.jdbcUrl(roster.primary().address(), "postgres"));
        source.setUser(Passwords.REPLICATION);
        source.setPassword(passwords.get(Passwords.REPLICATION));
        source.setConnectTimeout((int) timeout.toSeconds());
        source.setSocketTimeout((int) timeout.toSeconds());
        source.setPrepareThreshold(-1);  // bytes in binary from the first execution on
        return source;
    }

    /** Omits the passwords. */
    @Override
    public String toString() {
        return roster.toString();
    }

    private NodeConfig.Role role(String name) {
        return new NodeConfig.Role(name, passwords.get(name));
    }

    private static Document document(Map<String, String> passwords) {
        Document byRole = new Document();
        passwords.forEach(byRole::with);
        return byRole;
    }

    private static Optional<Map<String, String>> passwords(Document from, String name) {
        return from.get(name, Document.class).map(byRole -> byRole.members().keySet().stream()
                .collect(Collectors.toUnmodifiableMap(role -> role, role -> text(byRole, role))));
    }

    private static Document document(Server server) {
        ServerAddress address = server.address();
        return new Document().with("Id", server.id().toString()).with("Node", address.node().toString())
                .with("Url", address.url().toString()).with("Zone", address.zone()).with("Host", address.host())
                .with("Port", address.port()).with("Certificate", address.certificate())
                .with("Duty", server.duty().name()).with("CaughtUp", server.caughtUp())
                .with("CanFollow", server.canFollow()).with("IsLeaving", server.isLeaving())
                .with("SuspectsPrimary", server.suspectsPrimary()).with("Pages", server.pages().name())
                .with("Report", server.report().isPresent() ? server.report().getAsLong() : null);
    }

    private static Server server(Document from) {
        ServerAddress address = new ServerAddress(new NodeId(UUID.fromString(text(from, "Node"))),
                URI.create(text(from, "Url")), text(from, "Zone"), text(from, "Host"), (int) number(from, "Port"),
                text(from, "Certificate"));
        return new Server(UUID.fromString(text(from, "Id")), address, Server.Duty.valueOf(text(from, "Duty")),
                number(from, "CaughtUp"), flag(from, "CanFollow"), flag(from, "IsLeaving"),
                flag(from, "SuspectsPrimary"), from.number("Report"),
                from.text("Pages").map(Pages::valueOf).orElse(Pages.UNVERIFIED));
    }

    private static Document document(Failover failover) {
        return new Document().with("At", failover.at().toEpochMilli()).with("Epoch", failover.epoch())
                .with("From", failover.from().toString()).with("To", failover.to().toString())
                .with("Cause", failover.cause().name());
    }

    private static Failover failover(Document from) {
        return new Failover(Instant.ofEpochMilli(number(from, "At")), number(from, "Epoch"),
                URI.create(text(from, "From")), URI.create(text(from, "To")), Cause.valueOf(text(from, "Cause")));
    }

    private static <T> List<T> list(Document from, String name, Function<Document, T> reader) {
        List<?> items = from.get(name, List.class).orElseThrow();
        return items.stream().map(Document.class::cast).map(reader).toList();
    }

    private static String text(Document from, String name) {
        return from.text(name).orElseThrow();
    }

    private static long number(Document from, String name) {
        return from.number(name).orElseThrow();
    }

    private static boolean flag(Document from, String name) {
        return from.get(name, Boolean.class).orElseThrow();
    }
}
