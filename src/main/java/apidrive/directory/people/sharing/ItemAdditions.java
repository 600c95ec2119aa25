package apidrive.directory.people.sharing;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.directory.people.sharing.ImportedItem.Fate.UNCHANGED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.mount.MountChanges;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.people.account.AccountNames;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.Members;
import apidrive.directory.people.account.RestrictedFolders;
import apidrive.directory.protocols.legacy.Annotations;
import apidrive.directory.protocols.sync.Favourites;

/**
 * Adds one item for an administrator, and records it. Methods throw like the ordinary operations that they call.
 * Favourites and tags are recorded in a second transaction, because setting them twice does no harm.
 */
public record ItemAdditions(Directory directory, Database database, ImportedItem.Id id, String version,
        Caller caller) {
    /** Leaves room for the number that makes a short name unique. */
    private static final int MAX_NAME_BYTES = 56;
    private static final String SHARED = """
            SELECT FROM directory.share WHERE subject = ? AND (secret IS NOT NULL OR space = ? AND entry = ?)""";
    /** The old date keeps the share out of the news, and lets its recipients see the versions since then. */
    private static final String BACKDATE = """
            UPDATE directory.share SET creator = ?, created_at = LEAST(?, created_at) WHERE id = ?""";

    /** A share that {@code creator} made at {@code createdAt}. Without a recipient it needs a link. */
    public record OldShare(Shares.Grant grant, String creator, Instant createdAt, Optional<String> recipient,
            Optional<OldLink> link) {
    }

    /** The secret of a link, and the link with that secret encrypted. */
    public record OldLink(String secret, Share.Link link) {
    }

    /** Whether an earlier request has added the item. */
    public boolean isDone() {
        return ImportedItem.find(database, id).isPresent();
    }

    /** Creates a group without members. If {@code folder} exists, the group takes it along as a restricted folder. */
    public void team(String name, Optional<FilePath> folder) {
        if (folder.isPresent()
                && database.inTransaction(connection -> PathLookup.find(connection, folder.get(), caller).exists())) {
            directory.run(Action.MOVE, folder.get(), caller, change -> insert(change.connection(),
                    RestrictedFolders.restrict(change, folder.get(), List.of()), Optional.empty(), 0));
            return;
        }
        database.run(connection -> {
            String group = AccountNames.freeName(connection, FileName.withEnd(
                    folder.map(path -> path.space() + " ").orElse("") + name, "", MAX_NAME_BYTES));
            Accounts.create(connection, Accounts.Draft.group(group, name), caller.actor());
            insert(connection, group, Optional.empty(), 0);
        });
    }

    public void member(String group, String person, GroupRole role) {
        database.run(connection -> {
            Members.set(connection, group, person, Optional.of(role), caller.actor());
            insert(connection, group, Optional.of(person), 0);
        });
    }

    public void quota(String group, long bytes) {
        database.run(connection -> {
            Spaces.setQuota(connection, group, Optional.of(bytes), caller.actor());
            insert(connection, group, Optional.empty(), 0);
        });
    }

    /**
     * Shows {@code target} at {@code place}, and creates the folders above that. Does not decline a group that has
     * files, because the drive may have had it before the import.
     */
    public void mount(FilePath target, FilePath place, boolean isDeclined) {
        if (!place.parent().isTop()) {
            directory.createFolder(place.parent(), caller);
        }
        database.run(connection -> {
            Found found = PathLookup.require(connection, target, caller);
            if (!isDeclined || !target.isTop() || Spaces.isEmpty(connection, target.space())) {
                MountChanges.put(connection, found, PathLookup.require(connection, place.parent(), caller),
                        place.name(), isDeclined);
            }
            insert(connection, target.space(), Optional.of(place.space()), found.last());
        });
    }

    /** Throws FILE_EXISTS where it would replace a share, or use the secret of another link. */
    public void share(OldShare old) {
        FilePath path = old.grant().path();
        directory.run(Action.SHARE, path, caller, change -> {
            Connection connection = change.connection();
            String subject = old.link().isPresent() ? Subjects.link(old.link().get().secret())
                    : Subjects.account(Accounts.get(connection, old.recipient().orElseThrow()).id());
            PathLookup.Found found = PathLookup.require(connection, path, caller);
            if (Sql.exists(connection, SHARED, subject, found.space(), found.last())) {
                throw FILE_EXISTS.because("the drive has such a share already");
            }
            Share share = Shares.insert(change, old.grant(), subject, old.link().map(OldLink::link), caller);
            Sql.run(connection, BACKDATE, Accounts.get(connection, old.creator()).id(), old.createdAt(), share.id());
            new ImportedItem(id, version, path.space(), old.recipient(), found.last(), Optional.of(share.id()),
                    Optional.empty(), UNCHANGED).insert(connection);
        });
    }

    public void favourite(String person, FilePath path) {
        Caller onBehalf = new Caller(person, caller.client(), true,
                Optional.of(new Accounts(database).get(person).id()), Optional.empty(), List.of());
        new Favourites(database).set(path, onBehalf, true);
        database.run(connection -> insert(connection, path.space(), Optional.of(person),
                PathLookup.require(connection, path, caller).last()));
    }

    public void tag(FilePath path, String tag) {
        new Annotations(directory, database).edit(path, caller, (tags, _) -> tags.add(tag));
        database.run(connection -> new ImportedItem(id, version, path.space(), Optional.empty(),
                PathLookup.require(connection, path, caller).last(), Optional.empty(), Optional.of(tag), UNCHANGED)
                .insert(connection));
    }

    private void insert(Connection connection, String owner, Optional<String> account, long entry)
            throws SQLException {
        new ImportedItem(id, version, owner, account, entry, Optional.empty(), Optional.empty(), UNCHANGED)
                .insert(connection);
    }
}
