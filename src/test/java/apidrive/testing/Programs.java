package apidrive.testing;

import java.io.IOException;

import apidrive.common.job.Threads;

/** Starts other programs for a test. */
public final class Programs {
    private Programs() {
    }

    /** Starts a process whose standard error goes to the log of the test, and not to Maven's console. */
    public static Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        Threads.start("standard-error", () -> {
            try {
                process.getErrorStream().transferTo(System.err);
            } catch (IOException e) {
                System.err.println("the log of " + builder.command().get(0) + " ends early: " + e.getMessage());
            }
        });
        return process;
    }
}
