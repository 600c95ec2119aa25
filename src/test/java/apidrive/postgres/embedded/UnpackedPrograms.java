package apidrive.postgres.embedded;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** PostgreSQL's programs, unpacked once for all tests. A node needs three seconds of processor time for that. */
public final class UnpackedPrograms {
    private static final Path CACHE = Path.of("target", "postgresql");

    private UnpackedPrograms() {
    }

    /** Copies the programs to where a node with this data folder looks for them, unless it has some already. */
    public static void copyInto(Path data) throws IOException {
        Path programs = data.resolve(CACHE.getFileName());
        if (Files.exists(programs)) {
            return;
        }
        unpack();
        Files.createDirectories(data);
        try (Stream<Path> files = Files.walk(CACHE)) {
            for (Path file : files.toList()) {
                Files.copy(file, programs.resolve(CACHE.relativize(file)), NOFOLLOW_LINKS, COPY_ATTRIBUTES);
            }
        }
    }

    /** Several JVMs run tests at the same time, so they take turns. */
    private static synchronized void unpack() throws IOException {
        try (FileChannel lock = FileChannel.open(CACHE.resolveSibling("postgresql.lock"), CREATE, WRITE)) {
            lock.lock();
            PostgresPrograms.unpack(CACHE);
        }
    }
}
