package apidrive.directory.people.sharing;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.features.mount.MountChanges;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.Members;
import apidrive.directory.protocols.legacy.Annotations;

/**
 * Ends imported items for an administrator. An item that a person has changed since the import stays as it is, but
 * access that still exists always follows a change in Nextcloud.
 */
public record ItemEnds(Directory directory, Database database, Caller caller) {
    private static final String SHARE = Share.SELECT + "WHERE id = ?";
    private static final String UNMARK = "DELETE FROM directory.favourite WHERE account = ? AND entry = ?";

    /**
     * Ends an item, unless it has ended already. Throws FORBIDDEN if it is to be replaced, but must stay.
     *
     * @param isReplaced whether the import is going to add another version of it
     */
    public void end(ImportedItem.Id id, boolean isReplaced) {
        ImportedItem.find(database, id).ifPresent(item -> {
            ImportedItem.Kind kind = ImportedItem.Kind.of(id.key());
            boolean givesAccess = item.fate() != ImportedItem.Fate.DELETED
                    && (kind == ImportedItem.Kind.SHARE || kind == ImportedItem.Kind.MEMBER);
            if (isReplaced && item.isChanged() && !givesAccess) {
                throw FORBIDDEN.because("it was changed or deleted in the drive, and stays as it is there");
            }
            end(item, kind, isReplaced);
        });
    }

    private void end(ImportedItem item, ImportedItem.Kind kind, boolean isReplaced) {
        database.run(connection -> {
            item.delete(connection);
            switch (kind) {
                // A viewer stays in the restricted folders of the group, whose items may not have changed.
                case MEMBER -> Members.set(connection, item.owner(), item.account().orElseThrow(),
                        Optional.of(GroupRole.VIEWER).filter(_ -> isReplaced), caller.actor());
                case SHARE -> {
                    for (Share share : Sql.rows(connection, SHARE, Share::of, item.share().orElseThrow())) {
                        Shares.delete(connection, share, caller, directory.now());
                    }
                }
                case MOUNT -> {
                    if (!item.isChanged()) {
                        MountChanges.delete(connection, item.account().orElseThrow(), item.owner(), item.entry());
                    }
                }
                case FAVOURITE -> Sql.run(connection, UNMARK,
                        Accounts.get(connection, item.account().orElseThrow()).id(), item.entry());
                case QUOTA -> {
                    if (!item.isChanged()) {
                        Spaces.setQuota(connection, item.owner(), Optional.empty(), caller.actor());
                    }
                }
                case TEAM, TAG -> {
                    // A group keeps its files, and a tag has a transaction of its own.
                }
            }
        });
        if (kind == ImportedItem.Kind.TAG && !item.isChanged()) {
            for (FilePath path : database.inTransactionByIndex(connection ->
                    PathLookup.pathsOf(connection, List.of(item.entry())))) {
                new Annotations(directory, database).edit(path, caller,
                        (tags, _) -> tags.remove(item.tag().orElseThrow()));
            }
        }
    }
}
