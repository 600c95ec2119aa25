package apidrive.parser;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.os.OperatingSystem;
import com.google.common.base.Suppliers;

/**
 * Confines a Java process with bubblewrap, bwrap(1). The process can read programs, libraries and fonts. It has no
 * other files of the machine, no network, and no view of other processes. What it writes stays in memory, and ends
 * with it. Thread-safe.
 */
public final class Sandbox {
    /** The temporary folder inside each sandbox. */
    static final Path SCRATCH = Path.of("/apidrive-scratch");
    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));
    /** Not all of /usr and /etc, where Tomcat and the node may have their passwords. */
    private static final List<Path> SYSTEM = Stream.of("/bin", "/lib", "/lib64", "/usr/bin", "/usr/lib", "/usr/lib64",
            "/usr/local/bin", "/usr/local/lib", "/etc/alternatives", "/etc/ld.so.cache",
            "/etc/crypto-policies", "/usr/share/crypto-policies", "/etc/fonts", "/var/cache/fontconfig",
            "/usr/share/fontconfig", "/usr/share/fonts", "/usr/local/share/fonts",
            "/etc/libreoffice", "/usr/share/libreoffice", "/usr/share/liblangtag").map(Path::of).toList();
    /** Even without capabilities, root could change the kernel's settings in a writable /proc. */
    private static final List<String> OPTIONS = List.of("--unshare-all", "--cap-drop", "ALL", "--new-session",
            "--die-with-parent", "--proc", "/proc", "--remount-ro", "/proc", "--dev", "/dev",
            "--dir", "/tmp",  // LibreOffice does not start without it
            "--tmpfs", SCRATCH.toString(), "--chdir", SCRATCH.toString());
    private static final Supplier<Optional<String>> FAILURE = Suppliers.memoize(Sandbox::tryJava);

    private Sandbox() {
    }

    /** Returns why this machine cannot confine a process; empty if it can. Only the first call tries it. */
    public static Optional<String> failure() {
        return FAILURE.get();
    }

    /** Whether a parser process on this machine can see an existing program. */
    public static boolean shows(Path program) {
        try {
            return failure().isPresent() || isBelowAny(program, SYSTEM) && isBelowAny(program.toRealPath(), SYSTEM);
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns the words to put before a command. Linux kills the sandbox when the thread that started it ends. */
    static List<String> prefix(Collection<Path> classPath) throws IOException {
        List<String> command = new ArrayList<>();
        // bubblewrap refuses to inherit a capability, and Debian's Tomcat has the one for ports below 1024.
        OperatingSystem.findProgram("setpriv").findFirst().ifPresent(setpriv ->
                command.addAll(List.of(setpriv.toString(), "--ambient-caps=-net_bind_service")));
        command.add(OperatingSystem.findProgram("bwrap").findFirst()
                .orElseThrow(() -> new IOException("bubblewrap is not installed")).toString());
        command.addAll(OPTIONS);
        List<Path> mounted = new ArrayList<>();
        for (Path path : Stream.of(SYSTEM, javaFiles(), classPath).flatMap(Collection::stream).sorted().toList()) {
            if (Files.exists(path) && !isBelowAny(path, mounted)) {
                mounted.add(path);
                command.addAll(List.of("--ro-bind", path.toString(), path.toString()));
            }
        }
        return command;
    }

    /** Returns Java's folder and the targets of its links: distributions keep parts of Java in /etc. */
    private static List<Path> javaFiles() throws IOException {
        List<Path> files = new ArrayList<>(List.of(JAVA_HOME));
        try (Stream<Path> tree = Files.walk(JAVA_HOME)) {
            for (Path link : tree.filter(Files::isSymbolicLink).toList()) {
                files.add(link.resolveSibling(Files.readSymbolicLink(link)).normalize());
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return files;
    }

    private static boolean isBelowAny(Path path, List<Path> folders) {
        return folders.stream().anyMatch(path::startsWith);
    }

    private static Optional<String> tryJava() {
        try {
            Process process = LimitedJava.command(prefix(List.of()), List.of("-version")).start();
            try (InputStream errors = process.getErrorStream()) {
                String output = new String(errors.readAllBytes(), UTF_8);
                int exitCode = process.onExit().join().exitValue();
                return exitCode == 0 ? Optional.empty()
                        : Optional.of(output.isBlank() ? "bwrap ended with exit code " + exitCode : output.strip());
            }
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }
}
