package apidrive.app.launch;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Starts the JVM again, with settings that Java reads only at its start. The new JVM replaces this one (execve), so
 * the process keeps its id, its signals and its open files. Works only on Linux. Like {@link Main}, uses only the JDK.
 */
final class MainRestart {
    private static final Set<String> COPYING_COMMANDS = Set.of("cp", "sync", "import");
    private static final String ASCII = "ANSI_X3.4-1968";
    private static final String LOCALE = "C.UTF-8";
    private static final String ARENAS = "MALLOC_ARENA_MAX";  // glibc would keep eight pools for each processor
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private MainRestart() {
    }

    /**
     * Gives {@code serve} its {@linkplain MainMemory memory options}, and the commands that copy files a locale:
     * without one, as under cron, Java can only name files in ASCII (JEP 400). Returns if no restart is needed or
     * possible.
     */
    static void restartIfNeeded(String command) {
        if (!Files.exists(COMMAND_LINE)) {
            return;
        }
        if (command.equals("serve")) {
            List<String> options = MainMemory.options();
            if (!options.isEmpty()) {
                restart(options, ARENAS, System.getenv().getOrDefault(ARENAS, "2"));
            }
        } else if (COPYING_COMMANDS.contains(command) && ASCII.equals(System.getProperty("native.encoding"))
                && !LOCALE.equals(System.getenv("LC_ALL"))) {
            restart(List.of(), "LC_ALL", LOCALE);
        }
    }

    /** Repeats the command line and the environment byte for byte, because Java may be unable to decode them. */
    @SuppressWarnings("restricted")  // the WAR's manifest allows native access
    private static void restart(List<String> options, String variable, String value) {
        try (Arena arena = Arena.ofConfined()) {
            List<String> words = read(COMMAND_LINE);
            if (words.stream().anyMatch(MainRestart::namesPipe)) {
                throw new IOException("a pipe with arguments cannot be read twice");
            }
            words.addAll(1, options);
            List<String> environment = read(COMMAND_LINE.resolveSibling("environ"));
            environment.removeIf(entry -> entry.startsWith(variable + "="));
            environment.add(variable + "=" + value);
            Linker linker = Linker.nativeLinker();
            linker.downcallHandle(linker.defaultLookup().findOrThrow("execve"),
                    FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS)).invoke(
                    arena.allocateFrom(System.getProperty("java.home") + "/bin/java"), toArray(words, arena),
                    toArray(environment, arena));
            throw new IOException("execve failed");
        } catch (Throwable e) {
            System.err.println("apidrive: cannot start Java again, and continues without that: " + e);
        }
    }

    /** Java reads further arguments from the file whose name follows an {@code @}. */
    private static boolean namesPipe(String word) {
        File file = new File(word.replaceFirst("^@", ""));
        return word.startsWith("@") && file.exists() && !file.isFile() && !file.isDirectory();
    }

    /** Reads strings that each end in a zero byte. */
    private static List<String> read(Path file) throws IOException {
        List<String> strings = new ArrayList<>(List.of(Files.readString(file, ISO_8859_1).split("\0", -1)));
        strings.removeLast();
        return strings;
    }

    /** Returns a C array of strings. Its last pointer stays null. */
    private static MemorySegment toArray(List<String> strings, Arena arena) {
        MemorySegment array = arena.allocate(ADDRESS, strings.size() + 1L);
        for (int i = 0; i < strings.size(); i++) {
            array.setAtIndex(ADDRESS, i, arena.allocateFrom(strings.get(i), ISO_8859_1));
        }
        return array;
    }
}
