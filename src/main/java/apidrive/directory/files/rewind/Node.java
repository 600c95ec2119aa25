package apidrive.directory.files.rewind;

import java.time.Instant;

/** A file or folder in the {@link Tree} of an undo: where it is, and where it goes. */
final class Node {
    /** A folder, and a key in it. */
    record Place(long parent, String key) {
    }

    /** Where an entry is now. One that is in a deleted folder is {@link #PLACED}. */
    enum State { PLACED, IN_TRASH, GONE }

    /** What the undo does with an entry's place. */
    enum Move {
        /** It stays in its folder, or in the trash. */
        NONE,
        /** It goes to its {@link #goal}. */
        RETURN,
        /** It goes to the trash, or stays there. */
        REMOVE
    }

    /** Its number; negative for a folder that the undo creates. */
    final long entry;
    final State state;
    /** Its present place, or the one from which it was deleted. Null for the top folder, and if not known. */
    final Place last;

    /** Where it is to be; {@link #last} unless it returns to another place. */
    Place goal;
    Move move = Move.NONE;
    /** When it was deleted; null if it is {@link State#PLACED}. */
    Instant deletedAt;
    boolean isDeletedByActor;
    /** When the actor first changed it; null if the actor has not. */
    Instant touchedAt;
    /**
     * When the actor brought it to the first of the places that the undo takes back; null if there is none. If its
     * folder is merged into another and was displaced earlier, it gets that time.
     */
    Instant displacedAt;
    /** If it is to be removed: when others deleted it or its folder; {@link Instant#MIN} if the actor has made it. */
    Instant absentSince = Instant.MIN;
    /** When another actor last wrote, created, moved or restored it; null if none has. */
    Instant usedAt;

    /** The version that becomes current again; 0 if the content stays. */
    int version;
    /** Whether the history no longer has its earlier content, or has only an {@link #isOlder older} one. */
    boolean isLost;
    boolean isOlder;
    /** Whether a change of the actor stays, or would stay unless {@link #isChosen}, for the sake of another's. */
    boolean isKept;
    boolean isChosen;
    /** Whether it is a folder whose contents go into another one with its name. */
    boolean isMerged;
    /** Whether it is outside the trash after the undo. */
    boolean isSettled;

    Node(long entry, State state, Place last) {
        this.entry = entry;
        this.state = state;
        this.last = last;
        this.goal = last;
    }

    boolean isFolder() {
        return last == null || last.key().endsWith("/");
    }

    /** Whether it is in the trash itself, or gone, and the undo leaves it there. */
    boolean staysDeleted() {
        return state != State.PLACED && move == Move.NONE;
    }

    /** Whether it gets another place, or comes back from the trash. */
    boolean arrives() {
        return move == Move.RETURN && (state != State.PLACED || !goal.equals(last));
    }

    boolean isReverted() {
        return isSettled && version != 0;
    }

    void returnTo(Place place) {
        move = Move.RETURN;
        goal = place;
    }

    void remove() {
        move = Move.REMOVE;
        goal = last;
    }

    /** Leaves it where it is, or where the actor has deleted it. */
    void keep() {
        move = isDeletedByActor ? Move.RETURN : Move.NONE;
        goal = last;
    }
}
