package apidrive.directory.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;

import apidrive.directory.Action;

/**
 * What a new row of the log says.
 *
 * @param target  the file or folder; for a move or copy, the new one
 * @param source  where a move or copy came from, in the same space
 * @param detail  the recipient and rights of a share, the name of a tag or of a link's sender, or
 *                {@link #OTHER_SPACE}
 * @param removal what S3 calls the deletion, if it concerns a version; webhooks send that, whatever the action is
 */
public record Event(Action action, EntryPath target, Optional<EntryPath> source, Optional<String> detail,
        Optional<Removal> removal) {
    /** The detail of a move from or to another space. It has no name, because a reader may not know that space. */
    public static final String OTHER_SPACE = "another space";

    private static final int ABBREVIATED_BYTES = 255;  // with its row, less than the 512 bytes of a public entry
    private static final String ELLIPSIS = "…";

    /** The id of a version that was deleted, or of a delete marker that was added. */
    public record Removal(String versionId, boolean isNewMarker) {
    }

    public static Event of(Action action, EntryPath target) {
        return new Event(action, target, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public Event from(EntryPath origin) {
        return new Event(action, target, Optional.of(origin), detail, removal);
    }

    public Event withDetail(String text) {
        return new Event(action, target, source, Optional.of(text), removal);
    }

    public Event withRemoval(Optional<Removal> ofVersion) {
        return new Event(action, target, source, detail, ofVersion);
    }

    /** What the row counts beyond the bytes of each row and its list of objects, like {@code text_bytes}. */
    public int textBytes() {
        int folders = target.folders().size() + source.map(from -> from.folders().size()).orElse(0);
        String texts = path() + source.map(from -> from.path().toString()).orElse("") + detail.orElse("");
        return texts.getBytes(UTF_8).length + (isDeletion() ? 0 : Long.BYTES * folders);
    }

    /**
     * The path as the log has it. No limit refuses the end of a share or a deletion in a public space, so their paths
     * have at most 255 bytes, without the middle of a longer one.
     */
    String path() {
        String path = target.path().toString();
        byte[] bytes = path.getBytes(UTF_8);
        boolean isUnlimited = action == Action.UNSHARE || isDeletion() && target.path().isPublic();
        if (!isUnlimited || bytes.length <= ABBREVIATED_BYTES) {
            return path;
        }
        int end = (ABBREVIATED_BYTES - ELLIPSIS.getBytes(UTF_8).length) / 2;
        return (new String(bytes, 0, end, UTF_8) + ELLIPSIS + new String(bytes, bytes.length - end, end, UTF_8))
                .replace("\uFFFD", "");  // the remains of a character that was cut
    }

    private boolean isDeletion() {
        return action == Action.TRASH || action == Action.DELETE || action == Action.PURGE || action == Action.PRUNE;
    }
}
