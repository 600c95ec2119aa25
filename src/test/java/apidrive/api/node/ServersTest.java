package apidrive.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.app.TestNode;
import apidrive.cluster.membership.PeerTable;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Profile;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.testing.OpenApi;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The list of a network of 251 servers, of which this node read 250 from its database. */
class ServersTest {
    private static final int OTHERS = 250;
    private static TestDatabase database;
    private static TestNode node;
    private static TestClient caller;

    @BeforeAll
    static void start() {
        database = TestDatabase.migrated();
        List<Member> saved = new ArrayList<>();
        for (int i = 0; i < OTHERS; i++) {
            Profile profile = new Profile(URI.create("http://server" + i + ".example"), "zone" + i % 5, "group", 100,
                    i, i == 0,
                    AnnouncedState.values()[i % 4], "1.0");
            Announcement announcement = Announcement.sign(NodeKey.generate(new SecureRandom()), "default", profile,
                    i + 1);
            saved.add(new Member(announcement, i % 10 == 0 ? ObservedState.DEAD : ObservedState.ALIVE,
                    Duration.ofSeconds(5),
                    Optional.empty(), Optional.empty(), true));
        }
        new PeerTable(new Database(database.runner())).save("default", saved, List.of());
        node = TestNode.start(database, Map.of("zone", "mine"));
        caller = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
        database.close();
    }

    @Test
    void linked_pages_list_every_server_exactly_once() {
        List<String> ids = new ArrayList<>();
        String query = "?limit=100";
        int pages = 0;
        while (query != null) {
            Reply answer = caller.get("/api/drive/servers" + query);
            OpenApi.check(answer);
            servers(answer).forEach(server -> ids.add(server.text("Id").orElseThrow()));
            String link = answer.header("Link");
            query = link == null ? null : link.replaceAll("<(.*)>; rel=\"next\"", "$1");
            pages++;
        }

        assertThat(pages).isEqualTo(3);
        assertThat(ids).hasSize(OTHERS + 1).doesNotHaveDuplicates().isSorted();
        assertThat(servers(caller.get("/api/drive/servers"))).hasSize(OTHERS + 1);
    }

    @Test
    void filters_apply_to_every_page() {
        Reply first = caller.get("/api/drive/servers?zone=zone3&limit=20");
        String next = first.header("Link").replaceAll("<(.*)>.*", "$1");
        assertThat(next).contains("zone=zone3");
        assertThat(servers(first)).hasSize(20).allMatch(server -> server.text("Zone").orElseThrow().equals("zone3"));
        assertThat(servers(caller.get("/api/drive/servers" + next))).hasSize(20)
                .allMatch(server -> server.text("Zone").orElseThrow().equals("zone3"));
        assertThat(servers(caller.get("/api/drive/servers?state=dead"))).hasSizeBetween(10, 25)
                .allMatch(server -> server.text("State").orElseThrow().equals("dead"));
        assertThat(servers(caller.get("/api/drive/servers?state=read-only&zone=zone1"))).isNotEmpty();
    }

    @Test
    void a_server_never_contacted_has_no_load_figures() {
        Document self = servers(caller.get("/api/drive/servers?zone=mine")).get(0);
        Document other = servers(caller.get("/api/drive/servers?zone=zone0")).get(0);

        assertThat(self.number("LastSeen")).hasValue(0);
        assertThat(self.get("Load")).isPresent();
        assertThat(other.get("Load")).isEmpty();
        assertThat(other.get("Slots", Document.class).orElseThrow().number("Total")).hasValue(100);
        assertThat(other.get("Slots", Document.class).orElseThrow().get("Used")).isEmpty();
    }

    @Test
    void near_returns_a_stable_selection_inside_and_outside_the_zone() {
        Reply near = caller.get("/api/drive/servers?near=zone2");
        OpenApi.check(near);
        List<String> zones = servers(near).stream().map(server -> server.text("Zone").orElseThrow()).toList();

        assertThat(zones.stream().filter("zone2"::equals)).hasSizeGreaterThan(20);
        assertThat(zones.stream().filter(zone -> !zone.equals("zone2"))).hasSize(20)
                .contains("mine", "zone0", "zone1");
        assertThat(servers(near))
                .noneMatch(server -> List.of("dead", "left").contains(server.text("State").orElseThrow()));
        assertThat(ids(caller.get("/api/drive/servers?near=zone2"))).isEqualTo(ids(near));
        assertThat(servers(caller.get("/api/drive/servers?near=")).get(0).text("Zone")).contains("mine");
    }

    @Test
    void honours_the_etag_and_validates_the_query() {
        String tag = caller.get("/api/drive/servers").header("ETag");
        assertThat(tag).startsWith("W/\"");
        Reply again = caller.get("/api/drive/servers", "If-None-Match", tag);
        OpenApi.check(again);
        assertThat(again.status()).isEqualTo(304);
        assertThat(caller.get("/api/drive/servers", "If-None-Match", "W/\"other\"").status()).isEqualTo(200);

        for (String query : List.of("?limit=many", "?after=nonsense", "?state=tired")) {
            Reply refused = caller.get("/api/drive/servers" + query);
            OpenApi.check(refused);
            assertThat(refused.status()).as(query).isEqualTo(400);
        }
        assertThat(servers(caller.get("/api/drive/servers?limit=0"))).hasSize(1);
        assertThat(servers(caller.get("/api/drive/servers?limit=99999999999"))).hasSize(OTHERS + 1);
    }

    private static List<Document> servers(Reply answer) {
        return answer.documents();
    }

    private static List<String> ids(Reply answer) {
        return servers(answer).stream().map(server -> server.text("Id").orElseThrow()).toList();
    }
}
