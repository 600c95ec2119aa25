package apidrive.app.launch;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.postgres.embedded.UnpackedPrograms;

/** Runs the packaged WAR in a separate process: {@code java -jar apidrive.war serve}. */
public final class WarProcess implements AutoCloseable {
    /** The argument of {@code java} for a process that hashes much data. */
    public static final String OPTIMIZED = "@src/test/resources/jvm.options";
    /** The options of {@code java} for a process that ends before the optimizing compiler would pay. */
    public static final String QUICK = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m "
            + "-XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off";
    private static final Pattern SERVES = Pattern.compile("API Drive serves at (https?://[^ ]*)/\\s");
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(240);  // several nodes start on few cores
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(40);
    private static final long POLL_MILLIS = 20;

    private final Process process;
    private final Path log;

    private WarProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /**
     * Starts {@code serve} with these options. Its output goes to {@code log}, its temporary files next to it. A node
     * with an embedded database gets a copy of the {@link UnpackedPrograms}.
     */
    public static WarProcess start(Path log, String... options) throws IOException {
        return start(List.of(), log, Path.of(System.getProperty("apidrive-test.war")), options);
    }

    /** Starts {@code serve} for uploads of hundreds of MiB. Fast digests need the optimizing compiler. */
    public static WarProcess startOptimized(Path log, String... options) throws IOException {
        copyPrograms(List.of(options));
        return start(List.of(), OPTIMIZED, log,
                Path.of(System.getProperty("apidrive-test.war")), serve(options));
    }

    /** Starts {@code serve} with a heap such as {@code 128m}. As in production, the process ends if that is full. */
    public static WarProcess startWithHeap(String heap, Path log, String... options) throws IOException {
        return start(List.of(), QUICK + " -Xmx" + heap + " -XX:+ExitOnOutOfMemoryError", log,
                Path.of(System.getProperty("apidrive-test.war")), serve(options));
    }

    /** Starts any command, and prepares nothing for it; the first argument is its name. */
    public static WarProcess command(Path log, String... arguments) throws IOException {
        return start(List.of(), QUICK, log,
                Path.of(System.getProperty("apidrive-test.war")), List.of(arguments));
    }

    /** Starts {@code serve} through a wrapper program, for example one that changes the user. */
    public static WarProcess start(List<String> wrapper, Path log, Path war, String... options) throws IOException {
        if (wrapper.isEmpty()) {  // after a change of the user, the copy would have the wrong owner
            copyPrograms(List.of(options));
        }
        return start(wrapper, QUICK, log, war, serve(options));
    }

    private static void copyPrograms(List<String> options) throws IOException {
        if (options.contains("--data") && !options.contains("--jdbc-url")) {
            UnpackedPrograms.copyInto(Path.of(options.get(options.indexOf("--data") + 1)));
        }
    }

    private static List<String> serve(String... options) {
        List<String> arguments = new ArrayList<>(List.of("serve"));
        arguments.addAll(List.of(options));
        return arguments;
    }

    private static WarProcess start(List<String> wrapper, String javaOptions, Path log, Path war,
            List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
                "-Djava.io.tmpdir=" + log.toAbsolutePath().getParent()));
        command.addAll(List.of(javaOptions.split(" ")));
        command.addAll(List.of("-jar", war.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(Files.writeString(log, "").toFile()));
        builder.environment().keySet().removeIf(key -> key.startsWith("APIDRIVE_"));
        if (arguments.get(0).equals("demo")) {
            builder.environment().put("JDK_JAVA_OPTIONS", QUICK);  // for its nodes
        }
        return new WarProcess(builder.start(), log);
    }

    /** Waits until the node serves; returns its address, without a trailing slash. */
    public URI awaitUrl() throws Exception {
        long until = System.nanoTime() + START_TIMEOUT.toNanos();
        while (process.isAlive() && System.nanoTime() < until) {
            Matcher line = SERVES.matcher(output());
            if (line.find()) {
                return URI.create(line.group(1));
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new IllegalStateException("the node did not start:\n" + output());
    }

    /** Counts the live objects of the classes whose names contain this text. */
    long instances(String className) throws IOException {
        Process jcmd = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(process.pid()), "GC.class_histogram").start();
        return new String(jcmd.getInputStream().readAllBytes()).lines().filter(line -> line.contains(className))
                .mapToLong(line -> Long.parseLong(line.strip().split("\\s+")[1])).sum();
    }

    /** Waits until the process has printed this text; returns all its output. */
    String awaitOutput(String wanted) throws Exception {
        long until = System.nanoTime() + OUTPUT_TIMEOUT.toNanos();
        while (!output().contains(wanted)) {
            if (!process.isAlive() || System.nanoTime() > until) {
                throw new IllegalStateException("the process did not print '" + wanted + "':\n" + output());
            }
            Thread.sleep(POLL_MILLIS);
        }
        return output();
    }

    /** Waits for the process to exit; returns the exit code. */
    public int awaitExit() throws InterruptedException {
        if (!process.waitFor(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("the process did not exit");
        }
        return process.exitValue();
    }

    /** Sends SIGTERM and waits for the process to exit; returns the exit code. */
    public int stop() throws InterruptedException {
        process.destroy();
        return awaitExit();
    }

    /** Sends a signal such as {@code STOP}; does nothing if the process has exited. */
    public void signal(String name) throws IOException, InterruptedException {
        if (process.isAlive()) {
            new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).inheritIO().start().waitFor();
        }
    }

    /** Sends SIGKILL and waits for the process to exit. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Returns the output and log of the process so far. */
    public String output() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            kill();
        }
    }
}
