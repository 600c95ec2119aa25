package apidrive.backup.nextcloud.files;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FILE_LOCKED;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.OBJECT_LOCKED;
import static apidrive.common.problem.Problem.SPACE_ENCRYPTED;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

import apidrive.backup.nextcloud.source.Report;
import apidrive.client.http.Refusal;
import apidrive.common.job.Threads;
import apidrive.common.problem.Problem;

/**
 * Runs the steps of an import that each concern one file or folder. A failure of that file alone goes into the report,
 * and the import goes on. Any other failure, such as a full drive, ends it. For one thread.
 */
final class Transfers implements AutoCloseable {
    static final Report.Reason FAILED = new Report.Reason("These files and folders have failed in this run.",
            "While Nextcloud is in use, some always do. Remove any other cause, and run the import again.");
    private static final int THREADS = 32;  // the drive commits concurrent writes together
    private static final List<Problem> OF_ONE_FILE =
            List.of(MALFORMED, FILE_EXISTS, FILE_NOT_FOUND, FILE_LOCKED, OBJECT_LOCKED, SPACE_ENCRYPTED, TOO_LARGE);

    /** Work on one file or folder. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException, InterruptedException;
    }

    private final Report report;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, Threads.named("apidrive-import"));
    private final Semaphore idle = new Semaphore(THREADS);
    private volatile RuntimeException fatal;

    Transfers(Report report) {
        this.report = report;
    }

    /** Runs a step on this thread, and returns whether it has succeeded. {@code what} names its file. */
    boolean run(String what, Step step) throws InterruptedException {
        try {
            step.run();
            return true;
        } catch (IOException e) {
            report.fail(FAILED, what + ": " + apidrive.client.cli.Report.describe(e));
        } catch (Refusal e) {
            if (OF_ONE_FILE.stream().noneMatch(e::is)) {
                throw e;
            }
            report.fail(FAILED, what + ": " + e.getMessage());
        }
        return false;
    }

    /** Runs a step on another thread, as soon as one is idle. */
    void start(String what, Step step) throws InterruptedException {
        throwIfFatal();
        idle.acquire();
        threads.execute(() -> {
            try {
                run(what, step);
            } catch (RuntimeException e) {
                fatal = e;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();  // only close() interrupts
            } finally {
                idle.release();
            }
        });
    }

    /** Waits for all steps that were started. */
    void finish() throws InterruptedException {
        idle.acquire(THREADS);
        idle.release(THREADS);
        throwIfFatal();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private void throwIfFatal() {
        if (fatal != null) {
            throw fatal;
        }
    }
}
