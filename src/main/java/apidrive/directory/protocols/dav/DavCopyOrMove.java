package apidrive.directory.protocols.dav;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.features.move.CrossSpaceMove;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.change.FolderCopy;
import apidrive.directory.files.change.MoveOrCopy;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.FileLookup;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.Precondition;

/**
 * One COPY or MOVE by the rules of WebDAV (RFC 4918 §9.8, §9.9): it includes the dead properties, and can replace a
 * folder. A file that is replaced by a file gets a new version, and so keeps its history, shares and locks. Anything
 * else that is replaced goes to the trash.
 *
 * <p>Each method is one transaction, except a {@link FolderCopy}, and throws like {@link Directory#move}.
 *
 * @param to          the new path; a folder if {@code from} is one
 * @param replaced    the file or folder that has the new name now; if empty, the name must be free
 * @param condition   the condition on {@code from}
 * @param toCondition the condition on {@code replaced}
 */
public record DavCopyOrMove(Directory directory, Caller caller, FilePath from, FilePath to,
        Optional<FilePath> replaced, Precondition condition, Precondition toCondition) {
    /** Throws FORBIDDEN if one path contains the other. */
    public DavCopyOrMove {
        if (from.contains(to) || replaced.filter(path -> path.contains(from)).isPresent()) {
            throw FORBIDDEN.because("the source and the destination are the same, or one contains the other");
        }
    }

    /** Whether a file is to get a new version. */
    public boolean isNewVersion() {
        return !to.isFolder() && replaced.filter(to::equals).isPresent();
    }

    /** Moves within a space. */
    public void move() {
        replace(change -> {
            if (isNewVersion()) {
                DeadProperties.copy(change, from, to);
            }
            MoveOrCopy.move(change, from, to, condition, isNewVersion());
        });
    }

    /** Moves from a private space to another. */
    public void moveToOtherSpace() {
        directory.transfer(from, to, caller, (source, target) -> {
            removeReplaced(target);
            if (isNewVersion()) {
                DeadProperties.copy(target, from, to);
            }
            new CrossSpaceMove(from, to, condition, isNewVersion()).run(source, target);
        });
    }

    /** Copies within a space. */
    public void copy() {
        directory.change(action(), to, caller, change -> {
            removeReplaced(change);
            Optional<FolderCopy> rest = MoveOrCopy.copy(change, from, Optional.empty(), to, condition, isNewVersion());
            DeadProperties.copy(change, from, to);
            return rest;
        }).ifPresent(rest -> directory.finishCopy(rest, caller));
    }

    /** Copies a folder without what it contains, to any space. */
    public void copyFolderOnly() {
        replace(change -> {
            change.requireFree(change.destinationFolder(to), to);
            Found created = change.folder(to);
            EntryRows.setExplicit(change.connection(), created.space(), created.last(), true);
            change.log(Action.CREATE, EntryPath.of(created));
            DeadProperties.copy(change, from, to);
        });
    }

    /** Frees the destination, before the bytes are copied from another space. */
    public void freeDestination() {
        replace(change -> {
            if (!isNewVersion()) {
                change.destinationFolder(to).require(Right.ADD);
            }
        });
    }

    private void replace(Directory.Step step) {
        directory.run(action(), to, caller, change -> {
            removeReplaced(change);
            step.on(change);
        });
    }

    private Action action() {
        return replaced.isPresent() ? Action.REPLACE : Action.TRANSFER;
    }

    /** Checks the condition on the destination, and moves it to the trash unless it gets a new version. */
    private void removeReplaced(Change change) throws SQLException {
        if (isNewVersion()) {
            Connection connection = change.connection();
            toCondition.require(FileLookup.ifFile(connection, PathLookup.require(connection, to, caller)));
        } else if (replaced.isPresent()) {
            Trash.add(change, replaced.get(), toCondition);
        }
    }
}
