package apidrive.directory;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.tree.Label;
import apidrive.directory.log.ChangeTable;
import apidrive.directory.log.Event;
import apidrive.directory.right.Caller;

/**
 * The cost of the rows that one {@link Change} adds, by the rules of {@link RowCountJob}. {@link RowLimit} charges it
 * to the space. For one thread.
 */
public final class AddedRows {
    /** Up to this length of its folder's path, deleting an entry logs about as many bytes as the entry had. */
    private static final int SHORT_PATH_BYTES = 256;

    private final DiskLimit diskLimit;
    private long bytes;
    private long logBytes;
    private long rewrittenBytes;
    private boolean needsReserve;
    private boolean isDiskCharged;

    AddedRows(DiskLimit diskLimit) {
        this.diskLimit = diskLimit;
    }

    /** Counts rows, and texts in new or existing rows. */
    public void add(int rows, String... texts) {
        bytes += (long) rows * RowUsage.ROW_BYTES;
        for (String text : texts) {
            bytes += length(text);
        }
    }

    /** Counts texts that a statement has copied. */
    public void addText(long textBytes) {
        bytes += textBytes;
    }

    /**
     * Counts many rows before they are written. Throws QUOTA_EXCEEDED unless the space has room for them, and for the
     * rows counted so far; NO_FREE_SLOT unless the disk has.
     */
    public void requireRoom(Connection connection, String space, Caller caller, long rows, long textBytes)
            throws SQLException {
        bytes += rows * RowUsage.ROW_BYTES + textBytes;
        RowUsage after = RowUsage.find(connection, space).plus(bytes);
        after.requireOwnerFrom(RowUsage.OTHERS_ADD, connection, space, caller);
        if (after.isFull()) {
            throw RowUsage.exceeded();
        }
        diskLimit.requireRoomForBulk(bytes);
    }

    /** Notes that this change deletes a file or folder. With a long path, that can add more than it frees. */
    public void addDeletion(FilePath path) {
        needsReserve |= length(path.parent().toString()) > SHORT_PATH_BYTES;
    }

    /** Counts the row of an S3 delete marker, or of the file that it hides. A marker frees nothing. */
    public void addDeletedKey(String key) {
        add(1, key, key);  // the key is also in an index
        needsReserve = true;
    }

    /** Counts a new file or folder. In a public space, it also gets a row with the rights of its uploader. */
    public void addEntry(FilePath folder, String key) {
        add(folder.isPublic() ? 2 : 1);
        addName(key);
    }

    public void addVersion(FileVersion version) {
        Label label = version.object().label();
        add(1, label.mediaType(), FileRows.json(label.headers()), FileRows.json(version.metadata()));
    }

    /** Counts a large value that this change writes again, or inline bytes. The row limit ignores them. */
    public void addRewritten(long valueBytes) {
        rewrittenBytes += valueBytes;
    }

    /** Counts rows that this change updates or deletes, and may then roll back. They cost the space nothing. */
    public void addRewrittenRows(long rows) {
        addRewritten(rows * RowUsage.ROW_BYTES);
    }

    /** Counts a row of the log, and returns it. The name of a sender becomes its detail. */
    ChangeTable.Row addLog(Caller caller, Event given) {
        Event event = given.detail().or(caller::sender).map(given::withDetail).orElse(given);
        addLogText(RowUsage.ROW_BYTES + event.textBytes());
        return new ChangeTable.Row(caller, event, this::addLogText);
    }

    private void addLogText(long textBytes) {
        bytes += textBytes;
        logBytes += textBytes;
    }

    /** The part of the cost that is in the log of changes. */
    public long logBytes() {
        return logBytes;
    }

    /** Counts the row for the place that an entry leaves. A public space keeps none. */
    void addPlace(FilePath path) {
        if (!path.isPublic()) {
            add(1);
        }
    }

    void addName(String key) {
        bytes += (long) RowUsage.NAME_COPIES * length(key);
    }

    /** Counts these rows against the limit of the disk. Throws NO_FREE_SLOT. */
    void chargeDisk(Action action, Caller caller) {
        isDiskCharged = true;
        diskLimit.add(action, caller, writtenBytes(), action.isDeletion() && !needsReserve);
    }

    /** Counts these rows as rolled back, unless {@link #chargeDisk} has counted them. */
    void chargeDiskForFailure(Caller caller) {
        if (!isDiskCharged) {
            diskLimit.addFailed(caller, writtenBytes());
        }
    }

    long bytes() {
        return bytes;
    }

    long writtenBytes() {
        return bytes + rewrittenBytes;
    }

    /** Whether this change, although it deletes, could be repeated until the space is far above its limit. */
    boolean needsReserve() {
        return needsReserve;
    }

    private static int length(String text) {
        return text.getBytes(UTF_8).length;
    }
}
