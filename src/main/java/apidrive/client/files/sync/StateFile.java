package apidrive.client.files.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.UserFolders;

/**
 * A map of texts in a properties file. Each change is appended at once, so it survives any end of the process; the
 * last line for a key counts. A lock keeps other processes from writing. Thread-safe.
 */
final class StateFile implements Closeable {
    private static final String REMOVED = "";

    private final Properties values = new Properties();
    private final Path file;
    private final Optional<FileChannel> lock;

    private StateFile(Path file, Optional<FileChannel> lock) throws IOException {
        this.file = file;
        this.lock = lock;
        String text = Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
        try {
            values.load(new StringReader(text.substring(0, text.lastIndexOf('\n') + 1)));  // a crash can cut a line
        } catch (IllegalArgumentException damaged) {
            values.clear();
        }
        values.values().removeIf(REMOVED::equals);
    }

    /** Reads the file, which may be missing. Changes stay in memory. */
    static StateFile readOnly(Path file) throws IOException {
        return new StateFile(file, Optional.empty());
    }

    /** Reads or creates the file. Throws a {@link CommandFailure} if another process has it open. */
    static StateFile open(Path file) throws IOException {
        Path lockFile = Files.createDirectories(file.getParent()).resolve(file.getFileName() + ".lock");
        FileChannel lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() == null) {
                throw new CommandFailure(ExitCode.INCOMPLETE, "another sync of these folders is still running");
            }
            StateFile state = new StateFile(file, Optional.of(lock));
            UserFolders.replace(file, lines(state.values));  // drops outdated and cut lines
            return state;
        } catch (IOException | CommandFailure e) {
            lock.close();
            throw e;
        }
    }

    /** Returns a copy of the keys. */
    Set<String> keys() {
        return values.stringPropertyNames();
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(values.getProperty(key));
    }

    /** Sets a value, which must not be empty. */
    synchronized void put(String key, String value) throws IOException {
        if (!value.equals(values.setProperty(key, value))) {
            append(key, value);
        }
    }

    synchronized void remove(String key) throws IOException {
        if (values.remove(key) != null) {
            append(key, REMOVED);
        }
    }

    @Override
    public void close() throws IOException {
        if (lock.isPresent()) {
            lock.get().close();
        }
    }

    private void append(String key, String value) throws IOException {
        if (lock.isPresent()) {
            Properties change = new Properties();
            change.setProperty(key, value);
            Files.write(file, lines(change), StandardOpenOption.APPEND);
        }
    }

    private static byte[] lines(Properties properties) throws IOException {
        StringWriter writer = new StringWriter();
        properties.store(writer, null);
        String text = writer.toString();
        return text.substring(text.indexOf('\n') + 1).getBytes(UTF_8);  // the first line is a comment with the date
    }
}
