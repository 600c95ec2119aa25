package apidrive.parser;

import java.util.Set;

/** Interprets the exit codes of processes. */
public final class ExitCodes {
    /** 128 plus the number of SIGHUP, SIGINT, SIGKILL or SIGTERM. */
    private static final Set<Integer> KILLED = Set.of(129, 130, 137, 143);

    private ExitCodes() {
    }

    /** Whether another process or the system has ended the process, which says nothing about its input. */
    public static boolean wasKilled(int exitCode) {
        return KILLED.contains(exitCode);
    }
}
