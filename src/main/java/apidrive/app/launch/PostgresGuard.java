package apidrive.app.launch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Stops PostgreSQL if this process exits without doing so. A killed node stops its orphaned PostgreSQL at the next
 * start, but a demo may never start again. The guard is a shell that reads its standard input, which the operating
 * system closes when this process exits. The guard then requests a smart shutdown, which waits for the nodes to exit,
 * and after 20 seconds a fast shutdown.
 */
final class PostgresGuard implements AutoCloseable {
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            cat > /dev/null
            kill -TERM "$1" 2> /dev/null || exit 0
            for second in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
              sleep 1
              kill -0 "$1" 2> /dev/null || exit 0
            done
            kill -INT "$1"
            """;

    private static final long TIMEOUT_SECONDS = 5;

    private final Process shell;

    private PostgresGuard(Process shell) {
        this.shell = shell;
    }

    /** Starts a guard. {@code folder} only identifies the shell in the process list. */
    static PostgresGuard start(long pid, Path folder) {
        try {
            return new PostgresGuard(new ProcessBuilder("sh", "-c", SCRIPT, "apidrive-guard", Long.toString(pid),
                    folder.toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the guard and waits for it to exit. Call it after PostgreSQL has stopped. */
    @Override
    public void close() {
        try {
            shell.getOutputStream().close();
            if (shell.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (IOException e) {
            // the pipe is broken: the shell has exited, or is killed below
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        shell.destroyForcibly();
    }
}
