package apidrive.bench.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.bench.client.HttpConnection;

/** A child process that runs a server and writes its output to a file. */
public final class ServerProcess implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 10;

    private final Process process;
    private final Path log;
    private final long began = System.nanoTime();

    public ServerProcess(Path log, Map<String, String> environment, List<String> command) throws IOException {
        this.log = log;
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        process = builder.start();
    }

    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    public long pid() {
        return process.pid();
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** Waits until the output matches {@code line}, and returns its first group as the port. */
    int awaitPort(Pattern line) throws Exception {
        return await(() -> {
            Matcher found = line.matcher(Files.readString(log));
            return found.find() ? Optional.of(Integer.parseInt(found.group(1))) : Optional.empty();
        });
    }

    /** Returns when something at {@code port} answers {@code request} with 2xx. */
    public void awaitAnswer(int port, byte[] request) throws Exception {
        await(() -> {
            try (HttpConnection connection = new HttpConnection(port)) {
                connection.exchange(request);
                return Optional.of(port);
            } catch (IOException _) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }

    private interface Probe<T> {
        Optional<T> poll() throws Exception;
    }

    private <T> T await(Probe<T> probe) throws Exception {
        long until = began + START_TIMEOUT.toNanos();
        while (process.isAlive() && System.nanoTime() < until) {
            Optional<T> seen = probe.poll();
            if (seen.isPresent()) {
                return seen.get();
            }
            Thread.sleep(POLL_MILLIS);
        }
        close();
        throw new IllegalStateException("a server did not start:\n" + Files.readString(log));
    }
}
