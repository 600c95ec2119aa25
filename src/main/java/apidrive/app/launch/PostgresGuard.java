package apidrive.app.launch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import apidrive.common.job.Threads;
import apidrive.common.os.OperatingSystem;

/**
 * Stops PostgreSQL if this process exits without doing so. A killed node stops its orphaned PostgreSQL at the next
 * start, but a demo may never start again. The guard is a shell that reads its standard input, which the operating
 * system closes when this process exits. The guard then requests a smart shutdown, which waits for the nodes to exit,
 * and after 20 seconds a fast shutdown. Last it ends the directory servers that killed nodes have left.
 * Windows has no such shell, and so no guard.
 */
final class PostgresGuard implements AutoCloseable {
    /** Ends the directory servers below the folder $2 without a checkpoint. An old file may name another process. */
    private static final String CRASH_DIRECTORIES = """
            for file in "$2"/directory/*/postmaster.pid "$2"/node-*/directory/*/postmaster.pid; do
              pid=$(head -n 1 "$file") || continue
              { cat "/proc/$pid/cmdline" || ps -ww -o args= -p "$pid"; } | grep -qaF "${file%/*}" || continue
              kill -QUIT "$pid"
              for tenth in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
                [ -e "$file" ] && sleep 0.1
              done
            done
            """;
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            cat > /dev/null
            kill -TERM "$1"
            for second in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
              kill -0 "$1" || break
              sleep 1
              [ $second = 20 ] && kill -INT "$1"
            done
            """ + CRASH_DIRECTORIES;

    private static final long TIMEOUT_SECONDS = 5;
    private static final Duration POLL = Duration.ofSeconds(1);

    private final Optional<Process> shell;

    private PostgresGuard(Optional<Process> shell) {
        this.shell = shell;
    }

    /** Starts a guard for the server {@code pid}, and for the directory servers of the demo in {@code folder}. */
    static PostgresGuard start(long pid, Path folder) {
        return new PostgresGuard(run(SCRIPT, Long.toString(pid), folder));
    }

    /** Ends the directory server of the node in {@code folder} as a power cut would, if it runs, and waits. */
    static void crashDirectory(Path folder) throws InterruptedException {
        Optional<Process> crash = run(CRASH_DIRECTORIES, "", folder);
        if (crash.isPresent()) {
            crash.get().waitFor();
        }
    }

    /** Calls {@link #crashDirectory} whenever a node that the user has started in {@code folder} has ended. */
    static void watchStartsByHand(Path folder) {
        List<String> last = List.of("serve", "--data", folder.toString());
        boolean wasRunning = false;
        try {
            while (Threads.sleep(POLL)) {
                boolean isRunning = ProcessHandle.allProcesses().flatMap(other -> other.info().arguments().stream())
                        .anyMatch(words -> Collections.indexOfSubList(List.of(words), last) >= 0);
                if (wasRunning && !isRunning) {
                    crashDirectory(folder);
                }
                wasRunning = isRunning;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Optional<Process> run(String script, String pid, Path folder) {
        if (OperatingSystem.isWindows()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new ProcessBuilder("sh", "-c", script, "apidrive-guard", pid, folder.toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the guard and waits for it to exit. Call it after PostgreSQL has stopped. */
    @Override
    public void close() {
        shell.ifPresent(PostgresGuard::stop);
    }

    private static void stop(Process shell) {
        try {
            shell.getOutputStream().close();
            if (shell.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (IOException _) {
            // the pipe is broken: the shell has exited, or is killed below
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        shell.destroyForcibly();
    }
}
