package apidrive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

import apidrive.app.launch.WarProcess;
import apidrive.testing.Programs;

/** Runs the shell commands of the documentation as a reader would. */
public final class DocumentedCommands {
    /** The only page outside the documentation folder. */
    static final String README = "README.md";
    private static final Path PAGES = Path.of("src/site/markdown");

    /**
     * A shell prelude for commands whose requests must all succeed. Event streams never end, so curl stops reading
     * them after three seconds.
     */
    public static final String STRICT_CURL = """
            curl() {
              case "$*" in
                *text/event-stream*) command curl -f --max-time 3 "$@" || [ $? = 28 ];;
                *) command curl -f "$@";;
              esac
            }
            """;

    private DocumentedCommands() {
    }

    /** Returns the text of a page, such as {@code use/s3.md}. */
    public static String page(String name) throws IOException {
        return Files.readString(name.equals(README) ? Path.of(README) : PAGES.resolve(name));
    }

    /** Returns the shell blocks of a page, each with its trailing newline. */
    public static List<String> blocks(String page) throws IOException {
        return Arrays.stream(page(page).split("```sh\n")).skip(1).map(block -> block.split("```")[0]).toList();
    }

    /** Runs commands in {@code folder} with bash and returns their output; fails at the first command that fails. */
    public static String run(Path folder, String... commands) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", String.join("\n", commands))
                .directory(folder.toFile());
        builder.environment().put("no_proxy", "*");
        builder.environment().put("JDK_JAVA_OPTIONS", WarProcess.QUICK);
        Process process = Programs.start(builder);
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(out).isZero();
        return out;
    }
}
