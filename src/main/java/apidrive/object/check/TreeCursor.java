package apidrive.object.check;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.wire.ChunkId;

/**
 * How far the objects and their trees have been checked.
 *
 * @param leaf  how many leaves of the next object have been checked; 0 if its check has not started
 * @param root  root of that object, if {@code leaf} is above 0
 * @param after pin of the last object that was checked completely; the lowest UUID if there is none
 */
record TreeCursor(long leaf, Optional<ChunkId> root, UUID after) {
    private static final Pattern TEXT = Pattern.compile("(?:(\\d{1,15}):([0-9a-f-]{36}))?/([0-9a-f-]{36})");
    private static final UUID LOWEST = new UUID(0, 0);

    /** Returns the cursor after the object with this pin. */
    static TreeCursor afterObject(UUID pin) {
        return new TreeCursor(0, Optional.empty(), pin);
    }

    /** Reads what {@link #text} wrote; empty text is the beginning. Throws MALFORMED. */
    static TreeCursor parse(String text) {
        Matcher parts = TEXT.matcher(text.isEmpty() ? "/" + LOWEST : text);
        if (!parts.matches()) {
            throw MALFORMED.because("'" + text + "' is not a cursor from an earlier answer");
        }
        Optional<ChunkId> root = Optional.ofNullable(parts.group(2)).map(id -> ChunkId.parse(id)
                .orElseThrow(() -> MALFORMED.because("'" + id + "' is not a chunk's id")));
        return new TreeCursor(root.isPresent() ? Long.parseLong(parts.group(1)) : 0, root,
                UUID.fromString(parts.group(3)));
    }

    String text() {
        return root.map(id -> leaf + ":" + id).orElse("") + "/" + after;
    }

    /** Whether the cursor is between two objects rather than partway through one. */
    boolean isBetweenObjects() {
        return root.isEmpty();
    }

    /** Returns how many leaves of the object have been checked. */
    long checkedLeaves(ChunkId object) {
        return root.filter(object::equals).isPresent() ? leaf : 0;
    }
}
