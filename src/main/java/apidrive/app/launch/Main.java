package apidrive.app.launch;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.logging.LogManager;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The entry point of {@code java -jar apidrive.war}: unpacks libraries and runs the command. Uses only the JDK. */
public final class Main {
    private static final String LOG_FORMAT = "%1$tFT%1$tT.%1$tL%1$tz %4$s %2$s %5$s%6$s%n";
    /** The libraries that every command needs. A server loads the rest from the WAR that it deploys. */
    private static final List<String> COMMAND_LIBRARIES = List.of("WEB-INF/lib/apidrive-", "WEB-INF/lib/picocli-",
            "WEB-INF/lib/jackson-core-", "WEB-INF/lib/bson-", "WEB-INF/lib/slf4j-");
    private static final String FOLDER_PREFIX = "apidrive-";
    private static final Pattern FOLDER = Pattern.compile(FOLDER_PREFIX + "(\\d+)-\\d+");
    private static final String SERVER_LIBRARIES = "WEB-INF/jetty/";
    private static final String ALL_LIBRARIES = "WEB-INF/lib/";

    private Main() {
    }

    public static void main(String[] args) throws Exception {
        MainRestart.restartIfNeeded(args.length == 0 ? "" : args[0]);
        if (System.getProperty("java.util.logging.SimpleFormatter.format") == null) {
            System.setProperty("java.util.logging.SimpleFormatter.format", LOG_FORMAT);
        }
        System.setProperty("java.util.logging.manager", Logs.class.getName());
        Path war = war();
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        try {
            deleteStaleFolders(temporary);
            Path unpacked = Files.createTempDirectory(temporary, FOLDER_PREFIX + ProcessHandle.current().pid() + "-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> deleteAfterHooks(unpacked.toFile())));
            run(war, unpacked, args);
        } catch (IOException e) {
            System.err.println("apidrive: cannot unpack the program into " + temporary + " (" + e + "). If that disk "
                    + "is full, free some space, or name another folder: java -Djava.io.tmpdir=FOLDER -jar ...");
            System.exit(1);
        }
    }

    private static void run(Path war, Path unpacked, String[] args) throws Exception {
        URLClassLoader loader = new URLClassLoader(unpack(war, unpacked, libraries(args)),
                ClassLoader.getPlatformClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
        try {
            Object exitCode = loader.loadClass("apidrive.app.launch.Program")
                    .getMethod("run", Path.class, Path.class, String[].class).invoke(null, war, unpacked, args);
            System.exit((Integer) exitCode);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    private static Path war() throws URISyntaxException {
        return Path.of(Main.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    /** Returns the name prefixes of the libraries that the command needs. */
    private static List<String> libraries(String[] args) {
        List<String> libraries = new ArrayList<>(COMMAND_LIBRARIES);
        switch (args.length == 0 ? "" : args[0]) {
            case "serve" -> libraries.addAll(List.of(SERVER_LIBRARIES, ALL_LIBRARIES + "bcprov-"));
            case "admin-link", "join-token", "keys", "demo", "migrate", "sql" -> libraries.add(ALL_LIBRARIES);
            case "directory" -> libraries.addAll(List.of(ALL_LIBRARIES, SERVER_LIBRARIES + "jakarta.servlet-api-"));
            case "backup", "restore-backup", "export", "import" ->
                    libraries.addAll(List.of(ALL_LIBRARIES, SERVER_LIBRARIES + "jakarta.servlet-api-"));
            default -> { }
        }
        return libraries;
    }

    private static URL[] unpack(Path war, Path folder, List<String> libraries) throws IOException {
        List<URL> jars = new ArrayList<>();
        try (JarFile file = new JarFile(war.toFile())) {
            for (JarEntry entry : (Iterable<JarEntry>) file.stream()::iterator) {
                String name = entry.getName();
                if (name.endsWith(".jar") && libraries.stream().anyMatch(name::startsWith)) {
                    Path jar = folder.resolve(name.substring(name.lastIndexOf('/') + 1));
                    try (InputStream in = file.getInputStream(entry)) {
                        Files.copy(in, jar);
                    }
                    jars.add(jar.toUri().toURL());
                }
            }
        }
        return jars.toArray(URL[]::new);
    }

    /** Deletes the folders and files that killed processes left behind. Skips those of other users. */
    private static void deleteStaleFolders(Path parent) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, FOLDER_PREFIX + "*")) {
            for (Path folder : folders) {
                Matcher name = FOLDER.matcher(folder.getFileName().toString());
                if (name.matches() && hasEnded(Long.parseLong(name.group(1))) && Files.isWritable(folder)) {
                    delete(folder.toFile());
                }
            }
        }
    }

    /** This process has no files yet, so its own id means an earlier one: a container gives each the same id. */
    private static boolean hasEnded(long pid) {
        return pid == ProcessHandle.current().pid() || ProcessHandle.of(pid).isEmpty();
    }

    /** Deletes a file or folder. Ignores failures, because another process may be deleting it too. */
    private static void delete(File file) {
        children(file).forEach(Main::delete);
        file.delete();
    }

    /**
     * Marks a file or folder for deletion. Shutdown hooks run concurrently, and other hooks still need the libraries.
     * The JVM deletes marked files when all hooks have ended, in reverse order.
     */
    private static void deleteAfterHooks(File file) {
        file.deleteOnExit();
        children(file).forEach(Main::deleteAfterHooks);
    }

    private static List<File> children(File file) {
        File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        return children == null ? List.of() : List.of(children);
    }

    /** Keeps the log open during shutdown. The JDK's manager would close it before the node logs its stop. */
    public static final class Logs extends LogManager {
        @Override
        public void reset() {
            // the handlers do not buffer, so they need no closing
        }
    }
}
