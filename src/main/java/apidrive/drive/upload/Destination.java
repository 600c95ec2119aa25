package apidrive.drive.upload;

/**
 * Where an upload goes, and what the check before it has found.
 *
 * @param room   how many bytes fit the quota; {@link Long#MAX_VALUE} without a quota, or if nothing was checked
 * @param access throws if the caller may not write there. It runs on another thread every few seconds of a long
 *               upload, so it must not use the request
 */
public record Destination(String space, long room, Runnable access) {
    /** A destination in a public space that has no quota; only the commit checks rights. */
    public static Destination inPublic(String space) {
        return new Destination(space, Long.MAX_VALUE, () -> { });
    }
}
