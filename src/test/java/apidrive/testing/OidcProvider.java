package apidrive.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * The npm package oidc-provider, with the client {@code drive}. Its host is localhost, so for a browser it is another
 * site than a node. Tests that use it are skipped if {@code .ci/run} has not installed it.
 */
public final class OidcProvider implements AutoCloseable {
    public static final String SECRET = "the secret of the drive: 100% +/=";
    private static final Path FOLDER = Path.of("target", "oidc-provider").toAbsolutePath();
    private static final Map<String, String> MEMBERS = Map.of("state", "State", "code", "Code", "iss", "Issuer",
            "error", "Error", "error_description", "ErrorDescription");

    private final int port = Ports.next();
    private final TestClient client = TestClient.of(URI.create(issuer()));
    private final List<String> redirectUris;
    private final Process process;

    public OidcProvider(URI... redirectUris) {
        assumeTrue(Files.isDirectory(FOLDER.resolve("node_modules")), "oidc-provider is missing: see .ci/run");
        this.redirectUris = List.of(redirectUris).stream().map(URI::toString).toList();
        List<String> command = new ArrayList<>(List.of("node", "src/test/resources/oidc-provider.mjs",
                FOLDER.toString(), Integer.toString(port)));
        command.addAll(this.redirectUris);
        try {
            process = new ProcessBuilder(command).redirectError(FOLDER.resolve("errors.txt").toFile()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(process.inputReader().lines().anyMatch("ready"::equals)).as("see errors.txt in " + FOLDER).isTrue();
    }

    public String issuer() {
        return "http://localhost:" + port;
    }

    /** Returns settings that work, for {@code PUT /api/admin/oidc}. */
    public Document settings() {
        return new Document().with("Name", "Example").with("Issuer", issuer()).with("ClientId", "drive")
                .with("ClientSecret", SECRET).with("RedirectUris", redirectUris).with("AdministratorGroup", "admins");
    }

    /** Adds or replaces a person, whose address is {@code name@example.org}. */
    public void put(String subject, String name, String... groups) {
        set("people", new Document().with(subject, new Document().with("preferred_username", name)
                .with("name", Character.toUpperCase(name.charAt(0)) + name.substring(1))
                .with("email", name + "@example.org").with("groups", List.of(groups))));
    }

    /** Sets a member of {@code test} in oidc-provider.mjs; null removes a fault. */
    public void set(String member, Object value) {
        client.put("/test", Format.JSON.write(new Document().with(member, value))).is(200);
    }

    /** Signs in on the provider's page as a new browser does, and returns the answer for the drive. */
    public Document signIn(String page, String subject) {
        Map<String, String> cookies = new LinkedHashMap<>();
        String url = page;
        while (!url.contains("/account/?")) {
            TestClient browser = client.with("Cookie", String.join("; ", cookies.values()));
            String path = url.replace(issuer(), "");
            Reply reply =
                    path.startsWith("/interaction/") ? browser.post(path, "login=" + subject) : browser.get(path);
            reply.headers().allValues("Set-Cookie")
                    .forEach(text -> cookies.put(text.split("=")[0], text.split(";")[0]));
            url = reply.is(303).header("Location");
        }
        Document answer = new Document();
        for (String parameter : URI.create(url).getRawQuery().split("&")) {
            String[] parts = parameter.split("=");
            answer.with(MEMBERS.get(parts[0]), URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return answer;
    }

    @Override
    public void close() {
        process.destroy();
    }
}
