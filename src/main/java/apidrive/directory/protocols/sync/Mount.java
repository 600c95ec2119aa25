package apidrive.directory.protocols.sync;

import java.time.Instant;

import apidrive.common.name.FileName;
import apidrive.directory.files.log.FolderTotal;

/**
 * A space or a share that a {@link PersonalTree} includes.
 *
 * @param entry the number of its top folder, or of the shared file or folder
 * @param key   the key of that entry, without the middle of a long one; only a slash for the top folder of a
 *              space, and for a folder with an empty name
 */
public record Mount(Kind kind, String space, long entry, String key, boolean isWholeSpace, Instant createdAt,
        boolean isEncrypted, FolderTotal total) {
    /** Why the person has the files. */
    public enum Kind {
        OWN,
        /** The person is an editor or a manager of the group. */
        GROUP,
        /** The person is a viewer of the group. */
        VIEWED_GROUP,
        SHARE
    }

    private static final String OF_GROUP = " (group";
    private static final String OF_SHARE = " (from ";
    /** The desktop app ignores a longer name. */
    private static final int MAX_NAME_BYTES = 254;

    /** Whether a name at the top of a tree has the form that {@link #name} gives. */
    static boolean mayHaveName(String name) {
        return name.contains(OF_GROUP) || name.contains(OF_SHARE);
    }

    boolean isFolder() {
        return key.endsWith("/");
    }

    /**
     * Returns a name for the top of a tree, such as {@code team (group)} or {@code Plan (from ada).odt}. The name
     * always has its mark in brackets, for two reasons. An own folder cannot turn into a mount of the same name, to
     * which an app would upload its waiting files. And a share cannot take the name of a phone's upload folder.
     *
     * @param attempt 0 at first, and one more for each name that is already in use
     */
    String name(int attempt) {
        String mark = (kind == Kind.SHARE ? OF_SHARE + space : OF_GROUP) + (" " + entry).repeat(attempt) + ")";
        if (isWholeSpace) {
            return (kind == Kind.SHARE ? "All files" : space) + mark;
        }
        String safe = withSafeStart(key);
        return isFolder() ? FileName.withEnd(safe.substring(0, safe.length() - 1), mark, MAX_NAME_BYTES)
                : FileName.marked(safe, mark, MAX_NAME_BYTES);
    }

    /** The desktop app 3.7 drops a byte order mark from the start of a local name, and then fails every sync. */
    static String withSafeStart(String name) {
        return name.startsWith("\uFEFF") ? "_" + name : name;
    }
}
