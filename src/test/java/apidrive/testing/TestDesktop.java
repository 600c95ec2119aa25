package apidrive.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.client.ApiDriveCommand;
import org.awaitility.Awaitility;

/** The real {@code apidrive member}, on a thread of this JVM. */
public final class TestDesktop implements AutoCloseable {
    private final StringWriter output = new StringWriter();
    private final Thread thread;

    private TestDesktop(String[] arguments) {
        PrintWriter out = new PrintWriter(output, true);
        thread = new Thread(() -> ApiDriveCommand.commandLine().setOut(out).setErr(out).execute(arguments));
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the settings of a node that accepts members on a free TLS port, together with {@code others}. */
    public static Map<String, String> nodeSettings(Map<String, String> others) {
        Map<String, String> settings =
                new HashMap<>(Map.of("member-host", "127.0.0.1", "member-tls-port", Integer.toString(Ports.next())));
        settings.putAll(others);
        return settings;
    }

    /**
     * Registers a member of 1 GB with the name of its folder, and waits until it is connected.
     *
     * @param node    a node with {@link #nodeSettings}
     * @param owner   the browser session of an account
     * @param options such as {@code "--zone", "home"}, or {@code "--size", "2MB"}
     */
    public static TestDesktop register(TestNode node, TestClient owner, Path folder, Object... options) {
        return register(node, TestAccounts.jwt(owner), folder, options);
    }

    /** Registers a member of 1 GB with a JWT, or with an administrator's token, which allows {@code --shared}. */
    public static TestDesktop register(TestNode node, String token, Path folder, Object... options) {
        try {
            Path tokenFile = Files.writeString(Files.createDirectories(folder).resolve("token"), token);
            TestDesktop member = restart(folder, Stream.concat(Stream.of(options), Stream.of("--server", node.uri(""),
                    "--name", folder.getFileName(), "--token-file", tokenFile)).toArray());
            Files.delete(tokenFile);
            return member;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the member that is registered in this folder, and waits until it is connected. */
    public static TestDesktop restart(Path folder, Object... options) {
        Stream<Object> size = List.of(options).contains("--size") ? Stream.of() : Stream.of("--size", "1GB");
        return start(Stream.concat(Stream.concat(size, Stream.of("--path", folder)), Stream.of(options)).toArray())
                .await("connected to ", 1);
    }

    /** Starts a member with exactly these options, and returns at once. */
    public static TestDesktop start(Object... options) {
        return new TestDesktop(Stream.concat(Stream.of("member"), Stream.of(options)).map(Object::toString)
                .toArray(String[]::new));
    }

    /** Returns the files of the pieces of the member in this folder. */
    public static List<Path> pieces(Path folder) {
        try (Stream<Path> files = Files.walk(folder.resolve("pieces"), 3)) {
            return files.filter(file -> folder.relativize(file).getNameCount() == 4).toList();
        } catch (IOException | UncheckedIOException _) {
            assertThat(folder.resolve("pieces")).isDirectory();
            return pieces(folder);  // a file was deleted meanwhile
        }
    }

    /** Waits until the member has printed this number of lines that contain the text. */
    public TestDesktop await(String text, int lines) {
        Awaitility.await().pollInterval(Duration.ofMillis(20))
                .failFast(() -> assertThat(thread.isAlive()).as(output()).isTrue())
                .untilAsserted(() -> assertThat(output().lines().filter(line -> line.contains(text)).count())
                        .as(output()).isGreaterThanOrEqualTo(lines));
        return this;
    }

    public String output() {
        return output.toString();
    }

    /** Stops the member; its folder stays. Further calls do nothing. */
    @Override
    public void close() {
        thread.interrupt();
        Awaitility.await().pollInterval(Duration.ofMillis(10)).until(() -> !thread.isAlive());
    }
}
