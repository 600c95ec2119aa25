package apidrive.legacy.cloudstrype.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.api.accounts.Person;
import apidrive.api.objects.Web;

/** A client of Cloudstrype that sends forms and asks for JSON. Names and values alternate in {@code fields}. */
public record FormClient(Person person) {

    public HttpResponse<byte[]> send(String method, String path, String... fields) {
        return person.with("Accept", "application/json").with("Content-Type", "application/x-www-form-urlencoded")
                .call(method, path, fields.length == 0 ? null : encode(fields).getBytes(UTF_8));
    }

    /** Asserts the status of the answer, and returns its members as text. {@code request} is a method and a path. */
    public Map<String, String> expect(int status, String request, String... fields) {
        HttpResponse<byte[]> answer = send(request.split(" ")[0], request.split(" ")[1], fields);
        assertThat(answer.statusCode()).as("%s: %s", request, Web.text(answer)).isEqualTo(status);
        Map<String, String> members = new HashMap<>();
        if (Web.text(answer).startsWith("{")) {
            Web.document(answer).members().forEach((name, value) -> members.put(name, String.valueOf(value)));
        }
        return members;
    }

    public FormClient with(String header, String value) {
        return new FormClient(person.with(header, value));
    }

    public FormClient bearer(String token) {
        return new FormClient(person.signedOut().bearer(token));
    }

    /** As an administrator, creates a user with an address at example.org; returns a client with its JWT. */
    public FormClient createUser(String name) {
        expect(201, "PUT /api/auth/user/", "email", name + "@example.org", "password", Person.PASSWORD);
        return bearer(expect(200, "POST /api/auth/login", "username", name, "password", Person.PASSWORD).get("token"));
    }

    private static String encode(String... fields) {
        return IntStream.range(0, fields.length / 2)
                .mapToObj(i -> fields[2 * i] + "=" + URLEncoder.encode(fields[2 * i + 1], UTF_8))
                .collect(Collectors.joining("&"));
    }
}
