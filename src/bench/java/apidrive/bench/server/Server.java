package apidrive.bench.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A server that is measured: it listens on loopback, in a process of its own. */
public interface Server extends AutoCloseable {
    Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");

    int port();

    /** Returns the id of the main process; its child processes are measured with it. */
    long pid();

    /** Whether the main process is a JVM. */
    default boolean isJava() {
        return false;
    }

    /** Returns the resident memory of the main process, in bytes. */
    default long residentBytes() throws IOException {
        Matcher line = RESIDENT.matcher(Files.readString(Path.of("/proc", Long.toString(pid()), "status")));
        if (!line.find()) {
            throw new IOException("no VmRSS");
        }
        return Long.parseLong(line.group(1)) * 1024;
    }
}
