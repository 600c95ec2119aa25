package apidrive.directory.base.connection;

/** A check found that the directory must not be used. The message has details for the log. */
public final class DirectoryRefusal extends RuntimeException {
    private final DirectoryState state;

    public DirectoryRefusal(DirectoryState state, String detail) {
        super(detail, null, false, false);
        this.state = state;
    }

    public DirectoryState state() {
        return state;
    }
}
