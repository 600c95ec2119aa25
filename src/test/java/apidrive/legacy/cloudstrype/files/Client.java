package apidrive.legacy.cloudstrype.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;

import apidrive.api.accounts.Person;
import apidrive.api.objects.Web;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** A Cloudstrype client with a JWT. Paths without a leading slash are relative to {@code /api/v1/me/}. */
record Client(Person person) {
    /** An answer, with its JSON. */
    record Reply(HttpResponse<byte[]> http) {
        Reply is(int status) {
            assertThat(http.statusCode()).as("%s %s", http, status == http.statusCode() ? "" : body())
                    .isEqualTo(status);
            return this;
        }

        String body() {
            return Web.text(http);
        }

        String header(String name) {
            return Web.header(http, name);
        }

        /** Returns the values at a path such as {@code dirs.name}, flattening any arrays along the path. */
        List<String> all(String path) {
            assertThat(http.statusCode()).as(body()).isBetween(200, 201);
            Stream<?> values = Format.JSON.readDocuments(http.body()).stream();
            for (String name : path.split("\\.")) {
                values = values.flatMap(value -> ((Document) value).get(name).stream())
                        .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value));
            }
            return values.map(Object::toString).toList();
        }

        String one(String path) {
            assertThat(all(path)).as("%s in %s", path, body()).hasSize(1);
            return all(path).get(0);
        }
    }

    static Client create(TestNode node, String name) {
        Person stranger = Person.administrator(node).invite(name).signedOut();
        String jwt = stranger.ok("POST", "/api/drive/jwt", "Name", name, "Password", Person.PASSWORD)
                .text("AccessToken").orElseThrow();
        return new Client(stranger.bearer(jwt).with("Accept", Format.JSON_TYPE));
    }

    Client with(String header, String value) {
        return new Client(person.with(header, value));
    }

    Reply call(String method, String path, byte[] body) {
        return new Reply(person.call(method, path.startsWith("/") ? path : "/api/v1/me/" + path, body));
    }

    Reply get(String path) {
        return call("GET", path, null);
    }

    Reply delete(String path) {
        return call("DELETE", path, null);
    }

    /** Sends JSON that is written with single quotes. */
    Reply json(String method, String path, String json) {
        return with("Content-Type", Format.JSON_TYPE).call(method, path, json.replace('\'', '"').getBytes(UTF_8));
    }

    Reply post(String path, String json) {
        return json("POST", path, json);
    }

    /** Posts a multipart form. Each part is a string {@code name=value}, or the bytes of the file. */
    Reply form(String path, Object... parts) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (Object part : parts) {
            String[] field = part instanceof String text ? text.split("=", 2) : new String[] {"file"};
            body.writeBytes(("--limit\r\nContent-Disposition: form-data; name=\"" + field[0] + "\"\r\n\r\n")
                    .getBytes(UTF_8));
            body.writeBytes(part instanceof byte[] bytes ? bytes : field[1].getBytes(UTF_8));
            body.writeBytes("\r\n".getBytes(UTF_8));
        }
        body.writeBytes("--limit--\r\n".getBytes(UTF_8));
        return with("Content-Type", "multipart/form-data; boundary=limit").call("POST", path, body.toByteArray());
    }

    Reply upload(String path, String text) {
        return form("files/by-path:" + path + ":/data/", text.getBytes(UTF_8));
    }
}
