package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminSession;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests of the admin page in a network of real nodes, each with its own database. */
abstract class NetworkPageFixture {
    static final int CHUNKS = 60;
    /** The nodes in berlin (whose page is shown), oslo and porto, followed by nodes that joined later. */
    static final List<TestNode> NODES = new ArrayList<>();
    static AdminBrowser browser;
    static TestNode firstNode;
    /** The heal delay is long enough to see the copies queued for a dead server before they are made elsewhere. */
    private static final Map<String, String> SETTINGS = Map.of("allow-private-peers", "true", "gossip-period",
            "PT0.5S", "heal-delay", "PT40S", "pool", "6");

    @TempDir
    private static Path folder;

    @BeforeAll
    static void openBrowser() {
        browser = new AdminBrowser(folder);
    }

    @AfterAll
    static void closeBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    /** Starts three nodes, waits until they form a network, and stores chunks. */
    static void startNetwork() {
        firstNode = node("berlin");
        startAndJoin("oslo");
        startAndJoin("porto");
        TestClient admin = adminSession(firstNode);
        browser.await("three servers",
                () -> admin.get("network").document().get("Members", Document.class).orElseThrow()
                .number("Alive").orElseThrow() == 3);
        store(0, CHUNKS);
    }

    static void stopNetwork() {
        NODES.forEach(TestNode::close);
        NODES.clear();
    }

    /** Signs in to the first node and opens its network view. */
    static void signIn() {
        browser.colours("light");
        browser.signIn(firstNode);
        browser.show("servers");
    }

    static TestNode node(String zone) {
        return node(Map.of("zone", zone));
    }

    static TestNode startAndJoin(String zone) {
        return node(Map.of("zone", zone, "join", firstNode.uri("").toString()));
    }

    private static TestNode node(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(SETTINGS);
        all.putAll(settings);
        TestNode node = TestNode.startDurable(all);
        NODES.add(node);
        return node;
    }

    static void close(TestNode node) {
        NODES.remove(node);
        node.close();
    }

    static void store(int from, int to) {
        for (int i = from; i < to; i++) {
            byte[] bytes = ("a chunk of the network page's test, number " + i).getBytes(StandardCharsets.UTF_8);
            TestClient.of(firstNode).put("/api/drive/chunk", bytes).is(200);
        }
    }

    static String row(TestNode node) {
        return row(node.uri("").toString());
    }

    /** The row of a server in the table, empty if it has none. */
    static String row(String url) {
        return (String) browser.driver.executeScript("return [...document.querySelectorAll('tr[data-key]')]"
                + ".find((row) => row.querySelector('a')?.href === arguments[0])?.innerText ?? ''", url + "/");
    }
}
