package apidrive.legacy.cloudstrype;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.common.wire.Format;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;

/** Builds Cloudstrype's requests. Names and values alternate in {@code fields}. */
public final class CloudstrypeRequests {
    private CloudstrypeRequests() {
    }

    /** Invites a person; returns a client with a JWT that asks for JSON. Its paths are below {@code /api/v1/me/}. */
    public static TestClient inviteWithJwt(TestNode node, String name) {
        TestClient stranger = TestAccounts.invite(TestAccounts.administrator(node), name).signedOut();
        String jwt = stranger.ok("POST", "/api/drive/jwt", "Name", name, "Password", TestAccounts.PASSWORD)
                .text("AccessToken").orElseThrow();
        return stranger.bearer(jwt).with("Accept", Format.JSON_TYPE).under("/api/v1/me/");
    }

    /** Creates a user through Cloudstrype's API, with an address at example.org; returns a client with its JWT. */
    public static TestClient createUser(TestClient admin, String name) {
        expect(admin, 201, "PUT /api/auth/user/", "email", name + "@example.org", "password", TestAccounts.PASSWORD);
        return admin.signedOut().bearer(expect(admin, 200, "POST /api/auth/login", "username", name,
                "password", TestAccounts.PASSWORD).get("token"));
    }

    /** Sends a form, and asks for JSON. */
    public static Reply sendForm(TestClient client, String method, String path, String... fields) {
        String form = IntStream.range(0, fields.length / 2)
                .mapToObj(i -> fields[2 * i] + "=" + URLEncoder.encode(fields[2 * i + 1], UTF_8))
                .collect(Collectors.joining("&"));
        return client.call(method, path, form.isEmpty() ? null : form.getBytes(UTF_8),
                "Accept", Format.JSON_TYPE, "Content-Type", "application/x-www-form-urlencoded");
    }

    /** Sends a form, asserts the status, and returns the reply's members. {@code request} is a method and a path. */
    public static Map<String, String> expect(TestClient client, int status, String request, String... fields) {
        Reply reply = sendForm(client, request.split(" ")[0], request.split(" ")[1], fields).is(status);
        Map<String, String> members = new HashMap<>();
        if (reply.text().startsWith("{")) {
            reply.document().members().forEach((name, value) -> members.put(name, String.valueOf(value)));
        }
        return members;
    }

    /** Sends JSON that is written with single quotes. */
    public static Reply sendJson(TestClient client, String method, String path, String json) {
        return client.call(method, path, json.replace('\'', '"').getBytes(UTF_8), "Content-Type", Format.JSON_TYPE);
    }

    /** Posts JSON that is written with single quotes. */
    public static Reply post(TestClient client, String path, String json) {
        return sendJson(client, "POST", path, json);
    }

    /** Posts a multipart form. Each part is a string {@code name=value}, or the bytes of the file. */
    public static Reply postParts(TestClient client, String path, Object... parts) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (Object part : parts) {
            String[] field = part instanceof String text ? text.split("=", 2) : new String[] {"file"};
            body.writeBytes(("--limit\r\nContent-Disposition: form-data; name=\"" + field[0] + "\"\r\n\r\n")
                    .getBytes(UTF_8));
            body.writeBytes(part instanceof byte[] bytes ? bytes : field[1].getBytes(UTF_8));
            body.writeBytes("\r\n".getBytes(UTF_8));
        }
        body.writeBytes("--limit--\r\n".getBytes(UTF_8));
        return client.post(path, body.toByteArray(), "Content-Type", "multipart/form-data; boundary=limit");
    }

    public static Reply upload(TestClient client, String path, String text) {
        return postParts(client, "files/by-path:" + path + ":/data/", text.getBytes(UTF_8));
    }
}
