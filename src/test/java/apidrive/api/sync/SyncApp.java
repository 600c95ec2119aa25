package apidrive.api.sync;

import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;

/**
 * A person with a browser and a sync app.
 *
 * @param client has an app password; its paths begin at the drive's address
 */
public record SyncApp(String name, TestClient browser, TestClient client) {
    /** Invites a person whose name begins with {@code prefix}, and is unique on the node. */
    public static SyncApp invite(TestClient administrator, String prefix) {
        String name = prefix + "-" + UUID.randomUUID().toString().substring(0, 8);
        TestClient browser = TestAccounts.invite(administrator, name);
        return new SyncApp(name, browser, browser.signedOut().basic(TestAccounts.appPassword(browser)));
    }

    /** Returns {@code data} of an OCS route in JSON. {@code path} follows {@code /ocs/v2.php/}. */
    public Document ocs(String path) {
        return client.get("/ocs/v2.php/" + path, "Accept", "application/json").ok()
                .get("ocs", Document.class).orElseThrow().get("data", Document.class).orElseThrow();
    }
}
