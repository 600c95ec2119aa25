package apidrive.directory.features.search;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;

/** An account of a test that writes files into its space and searches. */
record Searcher(String name, TestClient client) {
    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final int MAX_PAGES = 100;

    static Searcher on(TestNode node) {
        String name = "searcher" + COUNT.incrementAndGet();
        return new Searcher(name, invite(administrator(node), name));
    }

    String url(String path) {
        return FILES + name + "/" + URLEncoder.encode(path, UTF_8).replace("+", "%20").replace("%2F", "/");
    }

    void write(String path, String text, String... headers) {
        assertThat(client.put(url(path), text, headers).status()).isIn(200, 201);
    }

    void create(String... paths) {
        Stream.of(paths).forEach(path -> write(path, "."));
    }

    /** Returns the address at which the share is deleted. */
    String share(String path, Searcher with, String right) {
        return "/api/drive/shares/" + TestFiles.share(client, name + "/" + path, "With", with.name, "Rights",
                List.of(right)).text("Id").orElseThrow();
    }

    /** Each parameter is {@code name=value}. */
    Reply search(String text, String... parameters) {
        return client.get(
                "/api/drive/search?q=" + URLEncoder.encode(text, UTF_8) + "&" + String.join("&", parameters));
    }

    /** Returns the paths of the matches on all pages. */
    List<String> find(String text, String... parameters) {
        List<String> paths = new ArrayList<>();
        Optional<String> after = Optional.of("");
        for (int page = 0; page < MAX_PAGES && after.isPresent(); page++) {
            Document answer = search(text, "after=" + after.get(), String.join("&", parameters)).ok();
            List<?> entries = answer.get("Entries", List.class).orElseThrow();
            entries.forEach(entry -> paths.add(((Document) entry).text("Path").orElseThrow()));
            after = answer.text("Next");
        }
        return paths;
    }
}
