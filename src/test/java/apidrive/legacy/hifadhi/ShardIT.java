package apidrive.legacy.hifadhi;

import static apidrive.legacy.hifadhi.TestInstance.API;
import static apidrive.legacy.hifadhi.TestInstance.KEY;
import static apidrive.legacy.hifadhi.TestInstance.eventually;
import static apidrive.legacy.hifadhi.TestInstance.summary;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.client.hifadhi.HifadhiAdapter;
import apidrive.client.hifadhi.HifadhiAdapter.Access;
import apidrive.client.hifadhi.HifadhiAdapter.Algorithm;
import apidrive.client.hifadhi.HifadhiAdapter.Mode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Instances with separate directories in one shard. Sahara has 4 MiB, so its cache has 1 MiB. */
class ShardIT {
    @TempDir
    private static Path folder;
    private static TestInstance kalahari;
    private static TestInstance sahara;

    @BeforeAll
    static void start() {
        kalahari = TestInstance.start("Kalahari");
        sahara = TestInstance.start("Sahara", "GOSSIP_INSTANCE", kalahari.address(), "slots", "64",
                "trusted-proxies", "127.0.0.1").awaitRegistration();
    }

    @AfterAll
    static void stop() {
        sahara.close();
        kalahari.close();
    }

    @AfterEach
    void forgetCopiesAndFurtherInstances() {
        for (TestInstance instance : List.of(kalahari, sahara)) {
            instance.cached().forEach(copy -> instance.post("delete_cache", "query_string=" + copy));
            instance.node().database()
                    .execute("DELETE FROM directory.hifadhi_instance WHERE name NOT IN ('Kalahari', 'Sahara')");
        }
    }

    @Test
    void registers_and_lists_instances() {
        assertThat(sahara.get("health")).contains("\"Kalahari\": {\"ipv4\": \"" + kalahari.address());
        assertThat(summary(kalahari.web().call("GET", API + "shard_instance", "instance_name=Sahara".getBytes(UTF_8),
                "SHARD-KEY", KEY))).isEqualTo("200 " + sahara.address());
        assertThat(kalahari.post("shard_instance", "instance_name=XX")).isEqualTo("404 Instance XX not found");
        assertThat(kalahari.post("register", "{}")).startsWith("400 ");
        assertThat(kalahari.register("Gobi", "127.0.0.1/x?")).startsWith("400 ");
        assertThat(sahara.register("Gobi", "127.0.0.1:1")).startsWith("""
                200 {"Gobi": {"ipv4": "127.0.0.1:1", "total_memory": 2, "used_memory": 1, "stored_files_size": 3, \
                "cached_files_size": 4, "instance_name": "Gobi", "stored_files_count": 5, "cached_files_count": 6, \
                "uptime": 7, "healthy": true}, "Kalahari": {""");
    }

    @Test
    void reads_the_files_of_other_instances_in_both_directions() {
        kalahari.store("from Kalahari", "filename=same name");
        sahara.store("from Sahara", "filename=same name");

        assertThat(sahara.get("stream/Kalahari@same%20name", "Range", "bytes=5-")).isEqualTo("206 Kalahari");
        assertThat(kalahari.get("download/Sahara@same%20name")).isEqualTo("200 from Sahara");
        assertThat(sahara.cached()).containsExactly("Kalahari@same name");
        assertThat(sahara.get("stream/Kalahari@no")).isEqualTo("404 Does not exist no on instance Kalahari");
        assertThat(sahara.get("stream/Nope@no")).isEqualTo("404 Instance Not In Shard");
    }

    @Test
    void finds_an_original_instance_and_refetches_on_changed_timestamps() throws IOException {
        AtomicReference<List<String>> stampAndText = new AtomicReference<>(List.of("20200101000005", "one"));
        HttpServer original = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        original.createContext(API + "shard_download/", exchange -> {
            exchange.getResponseHeaders().add("Last-Updated", stampAndText.get().get(0));
            exchange.sendResponseHeaders(200, 3);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write(stampAndText.get().get(1).getBytes(UTF_8));
                body.flush();
            }
        });
        original.start();
        try {
            kalahari.register("Gobi", "127.0.0.1:" + original.getAddress().getPort());
            assertThat(sahara.get("stream/Gobi@f")).isEqualTo("200 one");
            stampAndText.set(List.of("20200101000005", "two"));
            assertThat(sahara.get("stream/Gobi@f")).isEqualTo("200 one");
            stampAndText.set(List.of("20200101000001", "two"));
            assertThat(sahara.get("stream/Gobi@f")).isEqualTo("200 two");
            stampAndText.set(List.of("20200101000001", "t"));
            assertThat(sahara.get("stream/Gobi@incomplete")).isEqualTo("502 Connection to instance Gobi failed");
            assertThat(sahara.cached()).containsExactly("Gobi@f");
        } finally {
            original.stop(0);
        }
    }

    @Test
    void notices_a_change_in_the_same_second() {
        kalahari.store("one", "filename=changed");
        sahara.get("stream/Kalahari@changed");

        administrator(kalahari.node()).write(FILES + "hifadhi/Kalahari/changed", "two");

        assertThat(sahara.get("stream/Kalahari@changed")).isEqualTo("200 two");
        kalahari.store("six", "filename=changed", "override=true");
        assertThat(sahara.cached()).isEmpty();
    }

    @Test
    void the_owner_checks_the_signature_and_the_address_behind_a_proxy() {
        kalahari.store("secret", "filename=p", "mode=private");
        String signed = sahara.presign("Kalahari@p", 60);
        sahara.call("GET", "ipv4access/Kalahari@p?duration=60&ipv4=10.0.0.7");

        assertThat(sahara.get("stream/" + signed)).isEqualTo("200 secret");
        assertThat(sahara.get("stream/Kalahari@p", "X-Forwarded-For", "10.0.0.7")).isEqualTo("200 secret");
        assertThat(sahara.get("stream/Kalahari@p?internal=true&signature=x%26internal=true",
                "HTTP-X-FORWARDED-FOR", "10.0.0.7")).isEqualTo("401 Access denied for file p from instance Kalahari");
        assertThat(TestClient.of(sahara.node()).status("GET", FILES + "hifadhi/@cache/Kalahari@p")).isEqualTo(401);
        sahara.call("DELETE", "presign?" + signed.split("\\?")[1]);
        assertThat(sahara.get("stream/" + signed)).startsWith("401 ");
    }

    @Test
    void fills_and_empties_the_caches() {
        String form = "priority=1&query_string=Kalahari@c";
        String statuses = "200 [{\"Sahara\": {\"ipv4\": \"" + sahara.address() + "\", \"status\": 200}}]";
        kalahari.store("x", "filename=c", "mode=private");

        assertThat(sahara.post("cache", "priority=1&query_string=No@c")).isEqualTo("404 Could not find instance No");
        assertThat(sahara.post("cache", form)).isEqualTo("200 Cached file Kalahari@c on instance Sahara");
        assertThat(sahara.post("delete_cache", form)).isEqualTo("200 Kalahari@c");
        assertThat(sahara.cached()).isEmpty();
        assertThat(kalahari.post("shard_cache", form)).isEqualTo(statuses);
        assertThat(sahara.cached()).containsExactly("Kalahari@c");
        assertThat(sahara.post("delete", form)).isEqualTo(statuses);
        assertThat(sahara.cached()).isEmpty();
        assertThat(sahara.post("shard_cache", form)).isEqualTo("404 Does not exist c on instance Kalahari");
    }

    @Test
    void evicts_by_reads_and_priority_and_resets_the_reads() {
        Stream.of("a", "b", "c", "d", "e").forEach(name -> kalahari.store("x".repeat(270_000), "filename=e" + name));
        sahara.post("cache", "priority=9&query_string=Kalahari@ea");

        Stream.of("b", "b", "c", "d").forEach(name -> sahara.get("stream/Kalahari@e" + name));
        assertThat(sahara.cached()).containsExactly("Kalahari@ea", "Kalahari@eb", "Kalahari@ed");
        sahara.runJob("hifadhi-cleanup");
        sahara.get("stream/Kalahari@ee");
        assertThat(sahara.cached()).containsExactly("Kalahari@ea", "Kalahari@ed", "Kalahari@ee");
    }

    @Test
    void passes_on_a_file_that_is_larger_than_the_cache() {
        String large = "x".repeat(1_100_000) + "end";
        kalahari.store(large, "filename=large");

        assertThat(sahara.get("stream/Kalahari@large").equals("200 " + large)).isTrue();
        assertThat(sahara.get("stream/Kalahari@large", "Range", "bytes=1099999-")).isEqualTo("206 xend");
        assertThat(sahara.cached()).isEmpty();
    }

    @Test
    void redirects_a_store_once_to_protect_the_cache_reserve() {
        try (TestInstance small = TestInstance.start("Small", "slots", "8")) {
            String content = "x".repeat(450_000);
            assertThat(small.store(content, "filename=x")).isEqualTo("409 Will consume the cache ");
            small.register("Kalahari", kalahari.address());

            Reply answer = small.upload("store", content, "filename=x");

            assertThat(answer.status()).isEqualTo(307);
            assertThat(answer.header("Location")).isEqualTo(kalahari.node().uri(API) + "store?redirected");
            assertThat(small.upload("store?redirected", content, "filename=x").status()).isEqualTo(409);
        }
    }

    @Test
    void survives_the_loss_of_the_gossip_instance() throws IOException {
        List<String> warnings = new ArrayList<>();
        HifadhiAdapter adapter;
        String signed;
        try (TestInstance namib = TestInstance.start("Namib", "GOSSIP_INSTANCE", kalahari.address())) {
            assertThat(namib.awaitRegistration().post("fail-over", "")).startsWith("200 ");
            assertThat(sahara.call("GET", "information")).contains("[true, \"" + namib.node().uri(""));
            adapter = adapter(namib, KEY, Algorithm.BALANCED, warnings);
            namib.store("open", "filename=open");
            namib.store("secret", "filename=secret", "mode=private");
            signed = namib.presign("Namib@secret", 60);
            sahara.post("cache", "priority=1&query_string=Namib@open");
            assertThat(sahara.get("stream/" + signed)).isEqualTo("200 secret");
        }
        assertThat(sahara.call("DELETE", "presign?" + signed.split("\\?")[1])).startsWith("502 ");

        kalahari.runJob("hifadhi-shard");
        eventually(() -> assertThat(kalahari.call("GET", "registered_instances?health"))
                .contains("\"healthy\": false, \"last_health_check\": "));
        assertThat(adapter.getInstances()).hasSize(3);
        assertThat(warnings).contains("instance Namib is not healthy");
        assertThat(sahara.call("GET", "information")).contains("[true, \"" + kalahari.node().uri(""));
        assertThat(sahara.get("stream/Namib@open", "Range", "bytes=1-")).isEqualTo("206 pen");
        assertThat(sahara.get("stream/" + signed)).isEqualTo("502 Connection to instance Namib failed");
    }

    @Test
    void the_adapter_stores_shares_caches_and_deletes() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "text");
        HifadhiAdapter inTurn = adapter(kalahari, KEY, Algorithm.ROUND_ROBIN, new ArrayList<>());
        HifadhiAdapter adapter = adapter(kalahari, KEY, Algorithm.BALANCED, new ArrayList<>());

        assertThatThrownBy(() -> adapter(kalahari, "wrong", Algorithm.BALANCED, List.of())).hasMessage("Denied");
        assertThat(inTurn.uploadFile(file, "t", Access.PUBLIC, Mode.NORMAL)).isEqualTo("Kalahari@t");
        assertThat(inTurn.uploadFile(file, "t", Access.PUBLIC, Mode.NORMAL)).isEqualTo("Sahara@t");
        String name = adapter.uploadFile(file, "u", Access.PRIVATE, Mode.HIGH_AVAILABILITY);
        assertThat(sahara.cached()).containsExactly("Kalahari@u");
        String signed = adapter.signFile(name, Duration.ofMinutes(1));
        assertThat(sahara.get("stream/" + signed)).isEqualTo("200 text");
        String grant = adapter.ipv4Access(name, "127.0.0.1", Duration.ofMinutes(1));
        assertThat(sahara.get("stream/" + name)).isEqualTo("200 text");
        adapter.deleteSignature(signed);
        adapter.deleteIpv4Access(grant);
        assertThat(sahara.get("stream/" + signed)).startsWith("401 ");
        adapter.setHighlyAvailable(name, false);
        assertThat(sahara.cached()).isEmpty();
        assertThat(adapter.setHighAvailabilityInMemory(name, true)).containsExactly("Kalahari", "Sahara");
        adapter.deleteFile(name);
        assertThat(sahara.cached()).isEmpty();
    }

    @Test
    void other_instances_cache_a_file_that_is_read_often() {
        kalahari.store("x", "filename=popular");

        IntStream.range(0, 100).forEach(_ -> kalahari.get("stream/Kalahari@popular"));

        eventually(() -> assertThat(sahara.cached()).containsExactly("Kalahari@popular"));
    }

    @Test
    void each_node_of_a_drive_is_an_instance() throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "a key that the nodes of this test share");
        kalahari.store("far", "filename=far");
        try (TestInstance first = TestInstance.start("First", "network-key-file", key.toString(),
                "public-access", "write", "allow-private-peers", "true", "GOSSIP_INSTANCE", kalahari.address());
                TestInstance second = TestInstance.start("Second", "network-key-file", key.toString(),
                        "directory-jdbc-url", first.node().database().jdbcUrl(), "directory-jdbc-user",
                        TestDatabase.RUNNER, "public-access", "none", "allow-private-peers", "true",
                        "join", first.node().uri("").toString())) {
            eventually(() -> assertThat(Stream.of(first, second)).allMatch(instance ->
                    instance.node().database().number("SELECT count(*) FROM apidrive.peer") == 2));
            assertThat(first.store("one", "filename=n")).isEqualTo("200 First@n");
            assertThat(second.store("two", "filename=n")).isEqualTo("200 Second@n");
            first.runJob("hifadhi-shard");

            eventually(() -> assertThat(sahara.get("stream/Second@n")).isEqualTo("200 two"));
            assertThat(first.get("stream/Second@n")).isEqualTo("200 two");
            assertThat(second.post("shard_instance", "instance_name=Second")).isEqualTo("200 " + second.address());
            assertThat(second.get("health", "SHARD-KEY", KEY)).contains("\"instance\": \"Second\"");
            assertThat(Stream.of("First@n", "Second@no", "Kalahari@far?signature=" + "0".repeat(144)))
                    .allSatisfy(file -> assertThat(second.get("stream/" + file)).startsWith("401 "));
            assertThat(second.get("stream/" + second.presign("First@n", 60), "Range", "bytes=1-")).isEqualTo("206 ne");
        }
    }

    private static HifadhiAdapter adapter(TestInstance gossip, String key, Algorithm algorithm, List<String> warnings)
            throws IOException {
        return new HifadhiAdapter("127.0.0.1", gossip.node().uri("").getPort(), key, algorithm, warnings::add);
    }
}
