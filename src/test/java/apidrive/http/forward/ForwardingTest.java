package apidrive.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.app.TestNetwork;
import apidrive.http.route.Route;
import apidrive.http.route.RouteTable;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without the directory follows the table of routes. */
class ForwardingTest {
    @Test
    void forwards_exactly_the_routes_that_need_the_directory(@TempDir Path folder) throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "a key that both nodes of this test share");
        List<String> all = RouteTable.rows().stream().map(ForwardingTest::example)
                .filter(path -> !path.equals("/api/drive/servers")).toList();  // TestNetwork calls it on both nodes
        List<String> forwarded = RouteTable.rows().stream().filter(row -> row.has(Route.Flag.DIRECTORY))
                .map(ForwardingTest::example).toList();
        try (TestNetwork network = TestNetwork.startWithDirectory(2, key)) {
            TestClient client = TestClient.of(network.node(1));

            all.forEach(path -> client.status("GET", path));

            Awaitility.await().untilAsserted(() -> assertThat(all)
                    .filteredOn(path -> network.node(0).requests(path) > 0).isEqualTo(forwarded));
        }
    }

    private static String example(Route row) {
        return row.path().replace("*", "example");
    }
}
