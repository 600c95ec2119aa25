package apidrive.directory.features.move;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.ChangeTarget;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.change.FileWrite;
import apidrive.directory.files.change.FolderRows;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.log.ReadTable;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.VisibleHistory;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;

/**
 * One move from a private space to another, in one transaction that changes only rows. Ids, properties, shares and
 * the versions that the mover may see go along. The source stays in the trash of its space with all its versions.
 * The log of reads gets each file, as after a copy, because other people decide about the new space.
 *
 * @param to          the new path; a folder if {@code from} is one
 * @param isOverwrite whether a file at the new path gets a new version; otherwise the move throws FILE_EXISTS
 */
public record CrossSpaceMove(FilePath from, FilePath to, Precondition condition, boolean isOverwrite) {

    /** Whether a move between these paths needs this class. */
    public static boolean applies(FilePath from, FilePath to) {
        return !from.space().equals(to.space()) && !from.isPublic() && !to.isPublic();
    }

    /** Throws like {@link Directory#move}, and SPACE_ENCRYPTED if either space is encrypted. */
    public void run(Directory directory, Caller caller) {
        directory.transfer(from, to, caller, this::run);
    }

    /** Moves as a part of a {@linkplain Directory#transfer change of both spaces}. */
    public void run(Change source, Change target) throws SQLException {
        ChangeTarget moved = source.target(from);
        moved.rights().require(from, Right.READ, Right.CHANGE, Right.DELETE);
        condition.require(moved.current());
        if (from.isFolder()) {
            FolderRows.requireRights(source.connection(), moved, source.caller());
        }
        source.requireUnencrypted();
        Found folder = target.destinationFolder(to);
        target.requireUnencrypted();
        Optional<Long> existing = EntryRows.find(target.connection(), folder.space(), folder.last(), to.key());
        Event arrival = existing.isPresent() ? overwrite(target, moved, folder) : add(target, moved, folder);
        source.leaveInTrash(moved);
        source.log(Event.of(Action.TRASH, moved.entryPath()).withDetail(Event.OTHER_SPACE));
        target.log(arrival.withDetail(Event.OTHER_SPACE));
        ReadTable.addTree(source.connection(), moved.entryPath(), source.caller(), source.now());
        TimeLimit.runDeferredTriggers(target.connection());  // default retention can take minutes
    }

    private Event add(Change target, ChangeTarget moved, Found folder) throws SQLException {
        Connection connection = target.connection();
        folder.require(Right.ADD);
        target.requireUnlocked(folder.space(), folder.path());
        FolderRows.requirePathsFit(connection, moved.space(), moved.entry(), from, to);
        Instant since = VisibleHistory.start(connection, PathLookup.require(connection, from, target.caller()),
                target.caller(), Right.READ);
        MovedTree tree = MovedTree.list(target, moved, since, folder, to.key());
        MovedRows.write(tree);
        MovedShares.move(tree);
        tree.deleteList();
        target.addUsed(Ledger.usedBy(connection, folder.space(), tree.entry()));
        return Event.of(Action.MOVE, EntryPath.of(folder, to.key(), tree.entry()));
    }

    /** The file in the target keeps its id and shares, as after a move within a space. */
    private Event overwrite(Change target, ChangeTarget moved, Found folder) throws SQLException {
        if (!isOverwrite || to.isFolder()) {
            throw Change.exists(to);
        }
        FileVersion version = moved.current().orElseThrow();
        SharedContents.add(target.connection(), moved.space(), folder.space(), List.of(version.content()));
        return Event.of(Action.WRITE,
                new FileWrite(target, VersionDraft.of(version)).to(target.lock(to), Precondition.NONE).file());
    }
}
