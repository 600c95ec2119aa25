package apidrive.directory.files.change;

import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.FileStat;

/**
 * What a transaction of {@link Directory#change} does. The action decides how the space is locked, and whether an
 * encrypted space allows the change. The log of changes has the names in lower case.
 */
public enum Action {
    WRITE, CREATE, COPY, MOVE, TRASH, RESTORE, DELETE,
    /** Deletes an item of the trash, or all that strangers have stored. The log has the first. */
    PURGE,
    /** In the log, a DELETE of one earlier version. */
    PRUNE,
    /** In the log, the end of a share. */
    UNSHARE,
    /** In the log, an administrator's read of a file in another's space. */
    READ,
    /** A COPY or MOVE of WebDAV to a free name. */
    TRANSFER,
    /** A COPY or MOVE of WebDAV onto an existing file or folder. */
    REPLACE,
    /** Starts a multipart upload, or adds a part to it. */
    UPLOAD,
    /** Deletes a multipart upload, or a part of it. */
    ABORT,
    LOCK,
    /** Refreshes or releases a lock. */
    CHANGE_LOCK,
    /** Sets the {@link FileStat} of a file. */
    TOUCH,
    SHARE, ANNOTATE, TAG,
    /** Renames or deletes a tag on all entries that have it. */
    RETAG,
    /** Changes a setting of a bucket, or the ACL of an object. In the log, any change of its settings. */
    CONFIGURE,
    /** Runs steps of a rewind. In the log, its start. */
    REWIND;

    /** The name in the log and in the API. */
    public String text() {
        return LowerCase.of(name());
    }

    /** Reads {@link #text()}. */
    public static Action of(String text) {
        return valueOf(UpperCase.of(text));
    }

    /**
     * Whether the action waits for all other changes of the space. Moving or deleting a folder must: otherwise another
     * transaction could add a file to the deleted folder, or two folders could be moved into each other.
     */
    boolean isExclusive(FilePath path) {
        return switch (this) {
            case WRITE, CREATE, COPY, UPLOAD, ABORT, CHANGE_LOCK, TOUCH, SHARE, UNSHARE, READ, ANNOTATE, TAG -> false;
            case MOVE, TRASH, DELETE, PRUNE, TRANSFER -> path.isFolder();
            case RESTORE, PURGE, REPLACE, LOCK, RETAG, CONFIGURE, REWIND -> true;
        };
    }

    /**
     * Whether an encrypted space allows the action. Locks are allowed although their owner is plain text: it describes
     * the client and not the file, and many WebDAV clients cannot write without a lock.
     */
    boolean isAllowedIfEncrypted() {
        return switch (this) {
            case WRITE, CREATE, COPY, MOVE, TRASH, RESTORE, DELETE, PURGE, PRUNE, TRANSFER, REPLACE, UPLOAD, LOCK,
                    ABORT, CHANGE_LOCK, TOUCH -> true;
            case SHARE, ANNOTATE, TAG, RETAG, CONFIGURE -> false;
            case UNSHARE, READ, REWIND -> true;
        };
    }

    /** Whether the action only removes something. No limit refuses it, not even a full disk. */
    boolean isRemoval() {
        return switch (this) {
            case TRASH, DELETE, PURGE, PRUNE, UNSHARE, ABORT, CHANGE_LOCK -> true;
            default -> false;
        };
    }
}
