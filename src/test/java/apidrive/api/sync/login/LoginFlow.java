package apidrive.api.sync.login;

import java.net.URI;

import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;

/** A sign-in that an app has started. {@code page} is what the app opens in the browser. */
public record LoginFlow(TestClient app, URI page, URI endpoint, String token) {
    /** Starts a sign-in as the desktop app on the computer {@code ada-laptop} does. */
    public static LoginFlow start(TestClient app) {
        Document started = app.post("/index.php/login/v2", "", "User-Agent", "ada-laptop (Desktop Client - Linux)")
                .ok();
        Document poll = started.get("poll", Document.class).orElseThrow();
        return new LoginFlow(app, URI.create(started.text("login").orElseThrow()),
                URI.create(poll.text("endpoint").orElseThrow()), poll.text("token").orElseThrow());
    }

    public String request() {
        return page.getFragment().substring("connect/".length());
    }

    /** Does what the button of the page does. */
    public Reply allow(TestClient browser) {
        return browser.json("POST", "/api/drive/account/devices", "Request", request());
    }

    public Reply poll() {
        return app.post("/index.php/login/v2/poll", "token=" + token, "Content-Type",
                "application/x-www-form-urlencoded");
    }
}
