package apidrive.legacy.hifadhi;

import static apidrive.testing.TestAccounts.administrator;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;

/** A node with Hifadhi's environment variables, and a client that returns answers as {@code "STATUS BODY"}. */
record TestInstance(TestNode node, TestClient web) implements AutoCloseable {
    static final String KEY = "BasicPassword";
    static final String API = "/api/v1/";

    /** Starts an instance; {@code more} alternates the names and values of extra settings. */
    static TestInstance start(String name, String... more) {
        Map<String, String> settings = new HashMap<>(
                Map.of("INSTANCE_NAME", name, "SHARD_KEY", KEY, "port", Integer.toString(Ports.next())));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        TestNode node = TestNode.start(settings);
        return new TestInstance(node, TestClient.of(node));
    }

    static String summary(Reply answer) {
        return answer.status() + " " + answer.text();
    }

    static void eventually(Runnable assertion) {
        Awaitility.await().pollDelay(Duration.ZERO).untilAsserted(assertion::run);
    }

    String address() {
        return node.uri("").getAuthority();
    }

    /** Sends no key. */
    String get(String target, String... headers) {
        return summary(web.get(API + target, headers));
    }

    String header(String target, String name) {
        return web.get(API + target, "SHARD-KEY", KEY).header(name);
    }

    String call(String method, String target) {
        return summary(web.call(method, API + target, null, "SHARD-KEY", KEY));
    }

    String post(String target, String form) {
        return summary(web.post(API + target, form, "SHARD-KEY", KEY));
    }

    /** Returns the signed query string. */
    String presign(String queryString, int seconds) {
        return call("GET", "presign/" + queryString + "?duration=" + seconds).substring("200 ".length());
    }

    /** Fields are {@code name=value}, and follow the file. */
    String store(String content, String... fields) {
        return summary(upload("store", content, fields));
    }

    Reply upload(String target, String content, String... fields) {
        String part = "--b\r\nContent-Disposition: form-data; name=\"";
        String body = part + "file\"; filename=\"x\"\r\n\r\n" + content + "\r\n" + Stream.of(fields)
                .map(field -> part + field.replaceFirst("=", "\"\r\n\r\n") + "\r\n").collect(Collectors.joining());
        return web.post(API + target, body + "--b--\r\n", "SHARD-KEY", KEY,
                "Content-Type", "multipart/form-data; boundary=b");
    }

    String register(String name, String address) {
        String figures = """
                {"total_memory": 2.5, "used_memory": 1.5, "stored_files_size": 3, "cached_files_size": 4,
                 "instance_name": "%s", "stored_files_count": 5, "cached_files_count": 6, "uptime": 7.5}""";
        return summary(web.post(API + "register", figures.formatted(name), "SHARD-KEY", KEY,
                "X-Forwarded-For", address));
    }

    List<String> cached() {
        return Pattern.compile("file_query_name\": \"([^\"]+)").matcher(call("GET", "information")).results()
                .map(match -> match.group(1)).toList();
    }

    TestInstance awaitRegistration() {
        eventually(() -> assertThat(call("GET", "information")).contains("\"shard_status\": [true"));
        return this;
    }

    /** Runs a job, and waits until a step has ended. */
    void runJob(String name) {
        Supplier<List<String>> steps = () -> web.get("/metrics").text().lines()
                .filter(line -> line.startsWith("apidrive_job_steps") && line.contains(name)).toList();
        List<String> before = steps.get();
        assertThat(administrator(node).status("POST", "/api/admin/jobs/" + name + "/run")).isLessThan(300);
        eventually(() -> assertThat(steps.get()).isNotEqualTo(before));
    }

    @Override
    public void close() {
        node.close();
    }
}
