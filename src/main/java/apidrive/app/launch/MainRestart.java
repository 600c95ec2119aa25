package apidrive.app.launch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Runs the commands that copy files in a second JVM if the first has no locale, as under cron. On Linux, such a JVM
 * can only name files in ASCII, and no supported option changes that (JEP 400). Like {@link Main}, uses only the JDK.
 */
final class MainRestart {
    private static final Set<String> COMMANDS = Set.of("cp", "sync", "import");
    private static final String ASCII = "ANSI_X3.4-1968";
    private static final String LOCALE = "C.UTF-8";
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final Path SHELL = Path.of("/bin/sh");

    private MainRestart() {
    }

    /** Whether a restart is needed and possible. Always false in the second JVM, even if the locale is missing. */
    static boolean isNeeded(String[] args) {
        return args.length > 0 && COMMANDS.contains(args[0]) && ASCII.equals(System.getProperty("native.encoding"))
                && !LOCALE.equals(System.getenv("LC_ALL")) && Files.exists(COMMAND_LINE) && Files.exists(SHELL);
    }

    /** Writes a script into the folder, runs it, and returns the exit code of the second JVM. */
    static int run(Path folder) throws IOException, InterruptedException {
        Path script = Files.writeString(folder.resolve("restart"), script(), ISO_8859_1);
        ProcessBuilder builder = new ProcessBuilder(SHELL.toString(), script.toString()).inheritIO();
        builder.environment().put("LC_ALL", LOCALE);
        Process second = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            second.destroy();
            second.onExit().join();
        }));
        return second.waitFor();
    }

    /** Repeats the command line byte for byte. This JVM can neither read nor pass on arguments outside ASCII. */
    private static String script() throws IOException {
        String process = "/proc/" + ProcessHandle.current().pid();
        String[] words = Files.readString(COMMAND_LINE, ISO_8859_1).split("\0", -1);
        StringBuilder script = new StringBuilder("exec ").append(quote(System.getProperty("java.home") + "/bin/java"));
        for (int i = 1; i < words.length - 1; i++) {  // the last word, too, ends in a zero byte
            // The second JVM inherits no open files, such as that of --token-file <(command).
            script.append(' ').append(quote(words[i].replaceFirst("(?<=^|=)/(dev|proc/self)/fd/", process + "/fd/")));
        }
        return script.toString();
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
