package apidrive.directory.base.right;

import static apidrive.common.problem.Problem.MALFORMED;

import apidrive.common.text.Keyword;

/** What a member may do in the space of a group. Each role includes those before it. */
public enum GroupRole implements Keyword {
    /** Sees and reads the files and their versions. */
    VIEWER,
    /** Also adds, changes, deletes, restores and shares. A manager can undo all of that. */
    EDITOR,
    /** Also decides about members, settings, storage and encryption, rewinds, and removes history. */
    MANAGER;

    public boolean includes(GroupRole other) {
        return compareTo(other) >= 0;
    }

    /** Reads {@link #text()}. Throws MALFORMED. */
    public static GroupRole parse(String text) {
        return Keyword.find(values(), text)
                .orElseThrow(() -> MALFORMED.because("the roles are viewer, editor and manager"));
    }
}
