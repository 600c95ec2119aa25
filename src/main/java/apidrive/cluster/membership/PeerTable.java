package apidrive.cluster.membership;

import java.net.URI;
import java.security.SecureRandom;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Profile;
import apidrive.cluster.membership.member.ServerState;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.common.wire.NodeId;

/** Stores this node's key and state, and the member list, so that membership survives a restart. */
public final class PeerTable {
    private static final String OWN = "SELECT key, sequence, declared FROM apidrive.node";
    private static final String INIT_KEY = "SELECT apidrive.init_node_key(?, ?)";
    private static final String SAVE_SEQUENCE = "UPDATE apidrive.node SET sequence = ? WHERE sequence < ?";
    private static final String DECLARE = "UPDATE apidrive.node SET declared = ?";
    private static final String START = """
            UPDATE apidrive.node
            SET started_at = greatest(clock_timestamp(), started_at + interval '1 microsecond')""";
    private static final String STARTED =
            "SELECT (extract(epoch FROM started_at) * 1000000)::bigint FROM apidrive.node";
    private static final String LEAVE_OTHER_NETWORKS = "DELETE FROM apidrive.peer WHERE network <> ?";
    private static final String ALL_PEERS = """
            SELECT id, announcement, observed, greatest(0, extract(epoch FROM now() - since))::float8
            FROM apidrive.peer""";
    private static final String SOME_URLS = """
            SELECT url FROM apidrive.peer
             WHERE network = ? AND declared <> 'left' AND id <> (SELECT node.id FROM apidrive.node)
             ORDER BY observed = 'dead', random() LIMIT ?""";
    private static final String SAVE = """
            INSERT INTO apidrive.peer AS old
                   (id, network, announcement, sequence, observed, since, url, zone, group_name,
                    declared, slots, weight, preferred, version, directory)
            VALUES (?, ?, ?, ?, ?, now() - ? * interval '1 microsecond', ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (id) DO UPDATE
               SET announcement = excluded.announcement, sequence = excluded.sequence, observed = excluded.observed,
                   since = excluded.since, url = excluded.url, zone = excluded.zone, group_name = excluded.group_name,
                   declared = excluded.declared, slots = excluded.slots, weight = excluded.weight,
                   preferred = excluded.preferred, version = excluded.version, directory = excluded.directory,
                   is_lost = old.is_lost AND excluded.sequence = old.sequence
             WHERE excluded.sequence >= old.sequence""";
    private static final String MARK_LOST = """
            UPDATE apidrive.peer SET is_lost = true
             WHERE url = ANY (?) AND id <> (SELECT node.id FROM apidrive.node)""";
    private static final String LOST = "SELECT id FROM apidrive.peer WHERE is_lost";
    private static final String FORGET = "DELETE FROM apidrive.peer WHERE id = ANY (?)";

    /** This node's row. */
    public record Own(NodeKey key, long sequence, AnnouncedState declared) {
        /** Omits the key, which must never be logged. */
        @Override
        public String toString() {
            return "Own[" + key.id() + " " + sequence + " " + declared + "]";
        }
    }

    /** Receives one saved member: its packed announcement, its observed state and the age of that state. */
    @FunctionalInterface
    public interface Reader {
        void accept(NodeId id, byte[] announcement, ObservedState observed, Duration since);
    }

    private final Database database;

    public PeerTable(Database database) {
        this.database = database;
    }

    /** Returns this node's row, creating the key if needed. WARs that start concurrently get the same key. */
    public Own own() {
        return database.inTransaction(connection -> {
            if (Sql.first(connection, OWN, row -> row.getBytes(1) == null).orElseThrow()) {
                NodeKey fresh = NodeKey.generate(new SecureRandom());
                Sql.run(connection, INIT_KEY, fresh.encoded(), fresh.id().uuid());
            }
            return Sql.first(connection, OWN, row ->
                    new Own(NodeKey.ofEncoded(row.getBytes(1)), row.getLong(2), declared(row))).orElseThrow();
        });
    }

    /** The state that an administrator set for this node, through any of its WARs. */
    public AnnouncedState declared() {
        return database.autocommit(connection -> Sql.first(connection, OWN, PeerTable::declared).orElseThrow());
    }

    /** Stores the sequence of this node's newest announcement, unless a higher one is already stored. */
    public void saveSequence(long sequence) {
        database.update(SAVE_SEQUENCE, sequence, sequence);
    }

    /** Records that one of this node's processes is starting. */
    void recordStart() {
        database.update(START);
    }

    /** The latest start of any of this node's processes, in microseconds since 1970. */
    long startedAt() {
        return database.autocommit(connection -> Sql.first(connection, STARTED, row -> row.getLong(1)).orElseThrow());
    }

    public void declare(AnnouncedState declared) {
        database.update(DECLARE, text(declared));
    }

    /** Streams the saved members of this network. Deletes those of any network that this node was in before. */
    public void forEach(String network, Reader reader) {
        database.run(connection -> {
            Sql.run(connection, LEAVE_OTHER_NETWORKS, network);
            Sql.eachInBatches(connection, ALL_PEERS, row -> reader.accept(new NodeId(Sql.uuid(row)), row.getBytes(2),
                    ObservedState.valueOf(UpperCase.of(row.getString(3))),
                    Duration.ofMillis((long) (row.getDouble(4) * 1_000))));
        });
    }

    /** The URLs of at most {@code limit} random peers of this network, dead ones last. */
    public List<URI> randomUrls(String network, int limit) {
        return database.rows(SOME_URLS, row -> URI.create(row.getString(1)), network, limit);
    }

    /** Makes the node forget the peers at these URLs as soon as it finds them dead. It may be running or not. */
    public void markLost(Collection<URI> urls) {
        database.update(MARK_LOST, (Object) urls.stream().map(URI::toString).toArray(String[]::new));
    }

    /** The peers of {@link #markLost} that are not yet forgotten, and have not announced themselves since. */
    List<NodeId> lost() {
        return database.rows(LOST, row -> new NodeId(row.getObject(1, UUID.class)));
    }

    /**
     * Saves {@code members} and deletes {@code gone} in one transaction. Ids must ascend, which avoids deadlocks
     * between WARs.
     */
    public void save(String network, List<Member> members, Collection<NodeId> gone) {
        database.run(connection -> {
            try (PreparedStatement statement = connection.prepareStatement(SAVE)) {
                for (Member member : members) {
                    Sql.bind(statement, values(network, member));
                    statement.addBatch();
                }
                statement.executeBatch();
            }
            Sql.run(connection, FORGET, connection.createArrayOf("uuid", gone.stream().map(NodeId::uuid).toArray()));
        });
    }

    private static AnnouncedState declared(ResultSet row) throws SQLException {
        return ServerState.parse(row.getString(3)).flatMap(ServerState::declared).orElseThrow();
    }

    private static Object[] values(String network, Member member) {
        Profile profile = member.profile();
        return new Object[] {member.id().uuid(), network, member.announcement().toBytes(), member.sequence(),
                LowerCase.of(member.observed().name()),
                TimeUnit.MILLISECONDS.toMicros(member.since().toMillis()), profile.url().toString(), profile.zone(),
                profile.group(), text(profile.declared()), profile.slots(), profile.weight(), profile.preferred(),
                profile.version(), profile.directory().map(NodeId::uuid).orElse(null)};
    }

    private static String text(AnnouncedState declared) {
        return ServerState.of(declared).text();
    }
}
