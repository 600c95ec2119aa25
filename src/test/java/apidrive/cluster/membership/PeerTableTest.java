package apidrive.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Profile;
import apidrive.common.job.Background;
import apidrive.common.sql.Database;
import apidrive.common.wire.NodeId;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerTableTest {
    private final TestDatabase database = TestDatabase.migrated();
    private final PeerTable store = new PeerTable(new Database(database.runner()));

    private record Saved(byte[] announcement, ObservedState observed, Duration since) {
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void concurrent_starts_all_get_the_same_key() {
        List<CompletableFuture<PeerTable.Own>> all = IntStream.range(0, 4)
                .mapToObj(_ -> Background.supply(store::own)).toList();
        List<NodeId> ids = all.stream().map(one -> one.join().key().id()).distinct().toList();

        assertThat(ids).hasSize(1);
        assertThat(store.own().key().id()).isEqualTo(ids.get(0));
        assertThat(database.number("SELECT count(*) FROM apidrive.node WHERE id = '" + ids.get(0) + "'")).isEqualTo(1);
    }

    @Test
    void the_sequence_only_grows_and_the_declared_state_is_kept() {
        store.own();
        store.saveSequence(7);
        store.saveSequence(3);
        store.declare(AnnouncedState.READ_ONLY);

        assertThat(store.own().sequence()).isEqualTo(7);
        assertThat(store.own().declared()).isEqualTo(AnnouncedState.READ_ONLY);
        assertThat(store.declared()).isEqualTo(AnnouncedState.READ_ONLY);
    }

    @Test
    void a_peer_stays_lost_until_it_announces_itself_again() {
        Member dead = member(1, ObservedState.DEAD, AnnouncedState.ACTIVE);
        store.own();
        store.save("net", List.of(dead), List.of());

        store.markLost(List.of(dead.profile().url()));
        store.save("net", List.of(dead), List.of());
        assertThat(store.lost()).containsExactly(dead.id());

        database.execute("UPDATE apidrive.peer SET sequence = sequence - 1");
        store.save("net", List.of(dead), List.of());
        assertThat(store.lost()).isEmpty();
    }

    @Test
    void restored_members_have_aged_by_the_downtime() {
        Member alive = member(1, ObservedState.ALIVE, AnnouncedState.ACTIVE);
        Member dead = member(2, ObservedState.DEAD, AnnouncedState.DRAINING);
        store.save("net", List.of(alive, dead), List.of());
        database.execute("UPDATE apidrive.peer SET since = since - interval '1 hour' WHERE observed = 'dead'");

        Map<NodeId, Saved> read = read("net");
        assertThat(read).containsOnlyKeys(alive.id(), dead.id());
        assertThat(read.get(alive.id()).announcement()).isEqualTo(alive.announcement().toBytes());
        assertThat(read.get(alive.id()).observed()).isEqualTo(ObservedState.ALIVE);
        assertThat(read.get(alive.id()).since()).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(120));
        assertThat(read.get(dead.id()).since()).isBetween(Duration.ofSeconds(3_660), Duration.ofSeconds(3_720));
        assertThat(store.randomUrls("net", 5)).startsWith(alive.profile().url()).contains(dead.profile().url());
    }

    @Test
    void ignores_older_sequences_and_deletes_removed_and_foreign_members() {
        Member first = member(1, ObservedState.ALIVE, AnnouncedState.ACTIVE);
        store.save("net", List.of(first), List.of());
        Member older = new Member(first.announcement(), ObservedState.DEAD, Duration.ZERO, Optional.empty(),
                Optional.empty(), false);
        database.execute("UPDATE apidrive.peer SET sequence = 99");
        store.save("net", List.of(older), List.of());
        assertThat(read("net").get(first.id()).observed()).isEqualTo(ObservedState.ALIVE);

        store.save("net", List.of(), List.of(first.id()));
        assertThat(read("net")).isEmpty();
        store.save("net", List.of(first), List.of());
        assertThat(read("other")).isEmpty();
        assertThat(read("net")).isEmpty();
    }

    private Map<NodeId, Saved> read(String network) {
        Map<NodeId, Saved> read = new HashMap<>();
        store.forEach(network,
                (id, announcement, observed, since) -> read.put(id, new Saved(announcement, observed, since)));
        return read;
    }

    private static Member member(int number, ObservedState observed, AnnouncedState declared) {
        Profile profile = new Profile(URI.create("http://server" + number + ".example"), "zone", "group", 10, 10, true,
                declared, "1.0");
        return new Member(Announcement.sign(NodeKey.generate(new SecureRandom()), "net", profile, 5), observed,
                Duration.ofSeconds(60), Optional.empty(), Optional.empty(), true);
    }
}
