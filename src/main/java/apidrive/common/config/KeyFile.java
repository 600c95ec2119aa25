package apidrive.common.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys in a file: one to eight lines, each a key of at least 16 characters. A change of the file takes effect
 * within a second. While the file is missing or invalid, its last keys stay in use.
 */
public final class KeyFile implements KeyRing {
    /** A wrongly signed call costs one verification for each key. */
    public static final int MAX_KEYS = 8;
    private static final Logger LOG = LoggerFactory.getLogger(KeyFile.class);
    private static final int MIN_LENGTH = 16;
    private static final int MAX_BYTES = 4_096;
    private static final Duration RELOAD = Duration.ofSeconds(1);

    private final Path file;
    private volatile List<byte[]> keys;
    private volatile long readAt = System.nanoTime();
    private boolean hasFailed;

    /** Throws {@link IOException} if the file cannot be read, or its content is invalid. */
    public KeyFile(Path file) throws IOException {
        this.file = file;
        this.keys = bytes(read(file));
    }

    /** Returns the keys in the file. Throws {@link IOException} if it cannot be read, or its content is invalid. */
    public static List<String> read(Path file) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException(file + " has more than " + MAX_BYTES + " bytes");
        }
        List<String> lines = Files.readString(file).lines().map(String::strip).filter(line -> !line.isEmpty())
                .toList();
        if (lines.isEmpty() || lines.size() > MAX_KEYS || lines.stream().anyMatch(key -> key.length() < MIN_LENGTH)) {
            throw new IOException(
                    file + " must have 1 to " + MAX_KEYS + " lines of at least " + MIN_LENGTH + " characters");
        }
        return lines;
    }

    @Override
    public List<byte[]> all() {
        if (isDue()) {
            reload();
        }
        return keys;
    }

    private boolean isDue() {
        return System.nanoTime() - readAt > RELOAD.toNanos();
    }

    private synchronized void reload() {
        if (!isDue()) {
            return;
        }
        readAt = System.nanoTime();  // first, so that other threads do not wait for the disk
        try {
            keys = bytes(read(file));
            hasFailed = false;
        } catch (IOException e) {
            if (!hasFailed) {
                LOG.error("A key file cannot be read. Restore it before the next start. file={} cause={}", file,
                        e.toString());
            }
            hasFailed = true;
        }
    }

    private static List<byte[]> bytes(List<String> lines) {
        return lines.stream().map(line -> line.getBytes(UTF_8)).toList();
    }
}
