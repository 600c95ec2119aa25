package apidrive.bench.office;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.bench.SyncApps;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.Signer;
import apidrive.bench.client.SpaceClient;
import apidrive.bench.contender.FileStore;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.google.common.primitives.Bytes;

/** An account of the {@link Office}, with a browser and a sync app, and the requests that these send. */
final class Employee {
    private static final String API = "/api/drive/";
    private static final Pattern COOKIE = Pattern.compile("(?i)\r\nSet-Cookie: ([^;]+)");
    private static final int DOCUMENT_BYTES = 30_000;

    private final SpaceClient requests;
    private final String name;
    private final Map<String, String> browser;
    private final Map<String, String> app;

    /** Registers the account, and stores a photo. {@code requests} only formats requests. */
    Employee(SpaceClient requests, int number, byte[] photo) throws IOException {
        this.requests = requests;
        this.name = name(number);
        try (HttpConnection connection = new HttpConnection(requests.node().port())) {
            // Each registers from home, so that builds which allow an address few registrations can be measured.
            connection.exchange(withPassword("registration", Map.of("X-Forwarded-For", "192.0.2." + number)));
            String cookies = COOKIE.matcher(connection.head()).results().map(cookie -> cookie.group(1))
                    .collect(Collectors.joining("; "));
            browser = Map.of("Cookie", cookies,
                    "X-CSRF-Token", Format.JSON.readDocument(connection.body()).text("Csrf").orElseThrow());
            String login = name + ":" + credential("app-password").text("Secret").orElseThrow();
            app = Map.of("Depth", "0",
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(US_ASCII)));
            connection.send(upload("photo.jpg", photo.length));
            connection.exchange(photo);
            connection.exchange(thumbnail());
        }
    }

    static String name(int number) {
        return "employee" + number;
    }

    /** Creates an access key. */
    Signer createKey() throws IOException {
        Document key = credential("access-key");
        return new Signer(key.text("User").orElseThrow(), key.text("Secret").orElseThrow());
    }

    /** Stores a file, and returns the path of a link to it. */
    String share(String file, byte[] content) throws IOException {
        try (HttpConnection connection = new HttpConnection(requests.node().port())) {
            connection.send(upload(file, content.length));
            connection.exchange(content);
        }
        Document link = requests.post("shares", browser, new Document().with("Space", name).with("Path", file));
        return URI.create(link.text("Url").orElseThrow()).getPath();
    }

    byte[] signIn() {
        return withPassword("session", browser);
    }

    byte[] poll() {
        return requests.request("PROPFIND", SyncApps.FILES + name, app, "text/xml", SyncApps.ONLY_TAG);
    }

    byte[] save() {
        return Bytes.concat(upload(UUID.randomUUID() + ".odt", DOCUMENT_BYTES), FloodedRoutes.random(DOCUMENT_BYTES));
    }

    /** Returns the start of a request; the bytes of the file must follow. */
    byte[] upload(String file, long length) {
        return requests.head("PUT", SyncApps.FILES + name + "/" + file, app, FileStore.TYPE, length);
    }

    byte[] listing() {
        return get("files/" + name + "/?limit=200");
    }

    byte[] thumbnail() {
        return get("files/" + name + "/photo.jpg?thumbnail=96");
    }

    /** Returns the browser's request for a route below {@code /api/drive/}. */
    byte[] get(String route) {
        return requests.head("GET", API + route, browser, FileStore.TYPE, 0);
    }

    private byte[] withPassword(String route, Map<String, String> headers) {
        return requests.request("POST", API + route, headers, Format.JSON_TYPE,
                Format.JSON.write(new Document().with("Name", name).with("Password", SpaceClient.PASSWORD)));
    }

    private Document credential(String kind) throws IOException {
        return requests.post("account/credentials", browser, new Document().with("Kind", kind).with("Name", kind));
    }
}
