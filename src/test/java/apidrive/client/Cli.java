package apidrive.client;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import picocli.CommandLine;

/** Runs a command line in this JVM, or through {@link #main} in a separate one. */
public final class Cli {
    /** How a command ended and what it printed. */
    public record Run(int code, String out, String err) {
        /** What {@code --json} printed about the one file. */
        public Document file() {
            return (Document) ((List<?>) json().get("Files").orElseThrow()).get(0);
        }

        Document json() {
            return Format.JSON.readDocument(out.getBytes(StandardCharsets.UTF_8));
        }
    }

    private Cli() {
    }

    public static Run run(Object... arguments) {
        return runShowingErrors(new StringWriter(), arguments);
    }

    /** Runs a command whose messages another thread reads from {@code err} meanwhile. */
    public static Run runShowingErrors(StringWriter err, Object... arguments) {
        StringWriter out = new StringWriter();
        CommandLine commands = ApiDriveCommand.commandLine();
        commands.setOut(new PrintWriter(out, true));
        commands.setErr(new PrintWriter(err, true));
        int code = commands.execute(Arrays.stream(arguments).map(Object::toString).toArray(String[]::new));
        return new Run(code, out.toString(), err.toString());
    }

    /** Runs a command in a separate process, which a test can kill. */
    public static Process process(Path log, Object... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m", "@src/test/resources/jvm.options", "-cp",
                System.getProperty("java.class.path"), Cli.class.getName()));
        Arrays.stream(arguments).map(Object::toString).forEach(command::add);
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    public static void main(String[] arguments) {
        System.exit(ApiDriveCommand.commandLine().execute(arguments));
    }

    /** Bytes that are the same in every run. */
    public static byte[] bytes(int count, long seed) {
        byte[] bytes = new byte[count];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }
}
