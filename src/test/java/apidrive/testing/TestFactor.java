package apidrive.testing;

import java.time.Duration;
import java.util.List;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Totp;

/** The authenticator app and the recovery codes of a person. */
public record TestFactor(TestNode node, Totp app, List<String> recoveryCodes) {
    public static final String ROUTE = "/api/drive/account/second-factor";

    /** Sets up a factor for the account of this browser. */
    public static TestFactor setUp(TestNode node, TestClient browser) {
        Totp app = new Totp(browser.ok("POST", ROUTE, "Password", TestAccounts.PASSWORD).text("Secret").orElseThrow());
        return new TestFactor(node, app, codesOf(browser.ok("PUT", ROUTE, "Code", app.code(node.now()))));
    }

    public static List<String> codesOf(Document answer) {
        List<?> codes = answer.get("RecoveryCodes", List.class).orElseThrow();
        return codes.stream().map(String::valueOf).toList();
    }

    /** Moves the node's clock to the next code of the app, and returns it. The clock must be movable. */
    public String nextCode() {
        node.advanceClock(Duration.ofSeconds(30));
        return app.code(node.now());
    }
}
