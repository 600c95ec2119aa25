package apidrive.client.cli;

/** The exit codes of all commands. Their meanings never change. */
public final class ExitCode {
    public static final int DONE = 0;
    public static final int FAILED = 1;
    public static final int USAGE = 2;
    /** The work is incomplete; running the same command again resumes it. */
    public static final int INCOMPLETE = 3;
    /** Copies or bytes are missing, or {@code status} has a warning. */
    public static final int COPIES_MISSING = 4;

    private ExitCode() {
    }

    /** Returns the worse code. A failure is worst, then incomplete work, then missing copies. */
    static int worse(int one, int other) {
        return severity(one) >= severity(other) ? one : other;
    }

    private static int severity(int code) {
        return switch (code) {
            case DONE -> 0;
            case COPIES_MISSING -> 1;
            case INCOMPLETE -> 2;
            default -> 3;
        };
    }
}
