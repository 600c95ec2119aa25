package apidrive.directory.files.log;

import java.util.Optional;
import java.util.UUID;

import apidrive.directory.files.change.Action;

/**
 * What a new row of the log says.
 *
 * @param target  the file or folder; for a move or copy, the new one
 * @param source  where a move or copy came from, in the same space
 * @param detail  the recipient and rights of a share, the name of a tag or of a link's sender, or
 *                {@link #OTHER_SPACE}
 * @param removal what S3 calls the deletion, if it concerns a version; webhooks send that, whatever the action is
 * @param rewind  the rewind that the row starts, or is a step of
 */
public record Event(Action action, EntryPath target, Optional<EntryPath> source, Optional<String> detail,
        Optional<Removal> removal, Optional<OfRewind> rewind) {
    /** The detail of a move from or to another space. It has no name, because a reader may not know that space. */
    public static final String OTHER_SPACE = "another space";

    /** The id of a version that was deleted, or of a delete marker that was added. */
    public record Removal(String versionId, boolean isNewMarker) {
    }

    /** The id of a rewind; at the start of an undo, also that of the actor whose changes go back. */
    public record OfRewind(UUID id, Optional<UUID> undone) {
    }

    public static Event of(Action action, EntryPath target) {
        return new Event(action, target, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public Event from(EntryPath origin) {
        return new Event(action, target, Optional.of(origin), detail, removal, rewind);
    }

    public Event withDetail(String text) {
        return new Event(action, target, source, Optional.of(text), removal, rewind);
    }

    public Event withRemoval(Optional<Removal> ofVersion) {
        return new Event(action, target, source, detail, ofVersion, rewind);
    }

    public Event within(OfRewind of) {
        return new Event(action, target, source, detail, removal, Optional.of(of));
    }
}
