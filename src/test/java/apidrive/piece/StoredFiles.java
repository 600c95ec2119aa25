package apidrive.piece;

import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.testing.TestClient;

/** The files that a test has stored in one space of a running node. */
final class StoredFiles {
    private static final String PINS = """
            SELECT content FROM directory.content JOIN directory.space USING (space) WHERE name = '%1$s'
             UNION ALL SELECT pin FROM directory.part JOIN directory.space USING (space) WHERE name = '%1$s'""";

    private final TestClient owner;
    private final String space;
    private final Map<String, byte[]> files = new LinkedHashMap<>();

    StoredFiles(TestClient owner, String space) {
        this.owner = owner;
        this.space = space;
    }

    void setPolicy(Object... members) {
        owner.ok("PUT", "/api/drive/storage/spaces/" + space + "/policy", members);
    }

    void put(String path, byte[] data) {
        assertThat(owner.put(url(path), data).status()).isEqualTo(201);
        expect(path, data);
    }

    /** Adds a file that the test has stored in another way. */
    void expect(String path, byte[] data) {
        files.put(path, data);
    }

    /** Waits until none of the nodes has a chunk of the space. */
    void awaitNoChunks(TestNode... nodes) {
        String pins = "'" + String.join("', '", nodes[0].directory().texts(PINS.formatted(space))) + "'";
        await().until(() -> Arrays.stream(nodes).allMatch(node ->
                node.database().number("SELECT count(*) FROM apidrive.pin WHERE pin IN (" + pins + ")") == 0));
    }

    /** Reads each file as a whole, and its second half as a range. */
    void assertAllReadable() {
        files.forEach((path, data) -> {
            assertThat(owner.get(url(path)).bytes()).as(path).isEqualTo(data);
            assertThat(owner.with("Range", "bytes=" + data.length / 2 + "-").get(url(path)).bytes())
                    .as(path).isEqualTo(Arrays.copyOfRange(data, data.length / 2, data.length));
        });
    }

    String url(String path) {
        return FILES + space + "/" + path;
    }
}
