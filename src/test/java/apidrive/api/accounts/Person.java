package apidrive.api.accounts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.api.objects.Web;
import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.account.Credential;
import apidrive.directory.account.Credentials;
import apidrive.testing.OpenApi;

/** A client of a node, with the header fields that authenticate it. */
public final class Person {
    public static final String PASSWORD = "correct horse battery";
    public static final String FILES = "/api/drive/files/";

    private final Web web;
    private final List<String> headers;

    private Person(Web web, List<String> headers) {
        this.web = web;
        this.headers = headers;
    }

    /** A client that is not signed in. */
    public static Person stranger(TestNode node) {
        return new Person(new Web(node), List.of());
    }

    /** A client with an administrator's token of the node. */
    public static Person administrator(TestNode node) {
        return stranger(node).bearer(new Database(node.database().runner()).inTransaction(connection ->
                Credentials.create(connection, Credential.Draft.nodeToken("test", true)).text()));
    }

    /** As an administrator, invites a person; returns their browser after they have chosen {@link #PASSWORD}. */
    public Person invite(String name) {
        String token = token(ok("POST", "/api/admin/accounts", "Name", name));
        return session(signedOut().json("POST", "/api/drive/password-link", "Token", token, "Password", PASSWORD));
    }

    /** The token in an invitation or reset link. */
    public static String token(Document link) {
        return link.text("Url").orElseThrow().split("#")[1];
    }

    /** Returns a client with the browser session from this sign-in response. */
    public Person session(HttpResponse<byte[]> answer) {
        String csrf = document(answer).text("Csrf").orElseThrow();
        return signedOut().with("Cookie", Web.header(answer, "Set-Cookie").split(";")[0]).with("X-CSRF-Token", csrf);
    }

    public Person signedOut() {
        return new Person(web, List.of());
    }

    /** The same credentials at another node. */
    public Person at(TestNode node) {
        return new Person(new Web(node), headers);
    }

    public Person bearer(String token) {
        return with("Authorization", "Bearer " + token);
    }

    public Person basic(String password) {
        return with("Authorization", "Basic " + Base64.getEncoder().encodeToString(("x:" + password).getBytes(UTF_8)));
    }

    public Person with(String header, String value) {
        return new Person(web, Stream.concat(headers.stream(), Stream.of(header, value)).toList());
    }

    /** {@code body} may be null. */
    public HttpResponse<byte[]> call(String method, String path, byte[] body) {
        return web.call(method, path, body, headers.toArray(String[]::new));
    }

    /** Sends a body without Content-Length. */
    public HttpResponse<byte[]> stream(String path, byte[] body) {
        return web.stream("PUT", path, new ByteArrayInputStream(body), headers.toArray(String[]::new));
    }

    public int status(String method, String path) {
        return call(method, path, null).statusCode();
    }

    public String read(String path) {
        return Web.text(call("GET", path, null));
    }

    /** Returns the status. */
    public int write(String path, String text) {
        return call("PUT", path, text.getBytes(UTF_8)).statusCode();
    }

    /**
     * Sends a JSON object whose names and values alternate in {@code members}. The answer must be a documented one.
     */
    public HttpResponse<byte[]> json(String method, String path, Object... members) {
        Document body = new Document();
        for (int i = 0; i < members.length; i += 2) {
            body.with((String) members[i], members[i + 1]);
        }
        HttpResponse<byte[]> answer = members.length == 0 ? call(method, path, null)
                : with("Content-Type", Format.JSON_TYPE).call(method, path, Format.JSON.write(body));
        OpenApi.check(answer);
        return answer;
    }

    /** Like {@link #json}, for a request that must succeed. */
    public Document ok(String method, String path, Object... members) {
        return document(json(method, path, members));
    }

    /** Shares {@code space/path}; {@code members} are further names and values of the request. */
    public Document share(String spaceAndPath, Object... members) {
        String[] parts = spaceAndPath.split("/", 2);
        return ok("POST", "/api/drive/shares",
                Stream.concat(Stream.of("Space", parts[0], "Path", parts[1]), Stream.of(members)).toArray());
    }

    /** Creates a link like {@link #share}; returns its path, {@code /s/SECRET}. */
    public String link(String spaceAndPath, Object... members) {
        return URI.create(share(spaceAndPath, members).text("Url").orElseThrow()).getPath();
    }

    /** Sends requests at the same time; returns their statuses. */
    public static List<Integer> concurrently(int count, IntUnaryOperator request) {
        List<CompletableFuture<Integer>> all = IntStream.range(0, count).mapToObj(number -> CompletableFuture
                .supplyAsync(() -> request.applyAsInt(number), task -> new Thread(task).start())).toList();
        return all.stream().map(CompletableFuture::join).toList();
    }

    private static Document document(HttpResponse<byte[]> answer) {
        assertThat(answer.statusCode()).as("%s %s", answer, Web.text(answer)).isBetween(200, 204);
        return answer.body().length == 0 ? new Document() : Web.document(answer);
    }
}
