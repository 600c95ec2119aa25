package apidrive.directory.files.log;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.sql.Database;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.directory.Directories;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.CredentialLimit;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.people.account.Accounts;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.testing.TestDatabase;

/** A new space of {@link #owner} in a directory without a node. */
final class LogFixture {
    static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    final Database runner;
    final Directory directory;
    final Shares shares;
    final Caller owner;
    final Caller guest;

    LogFixture(TestDatabase database) {
        runner = new Database(database.runner());
        directory = Directories.unlimited(runner, () -> SmallNetwork.SELF, () -> NOW, Duration.ZERO, () -> { });
        shares = new Shares(directory, runner, new MasterKey(new byte[32]));
        owner = newAccount();
        guest = newAccount();
    }

    FilePath path(String path) {
        return FilePath.parse(owner.name(), path);
    }

    void put(String path, long size) {
        ObjectDigests digests = new ObjectDigests("0".repeat(40), "%064x".formatted(size), "0".repeat(128));
        ContentEncoding encoding = new ContentEncoding(ContentKey.random(), false);
        directory.put(path(path), owner, Precondition.NONE, new VersionDraft(directory.newPin(),
                new StoredObject(Digest.of(new byte[0]), size, digests, Label.NONE),
                Optional.of(new PrivateContent(encoding, "0".repeat(32))), Map.of()));
    }

    void move(String from, String to) {
        directory.move(path(from), path(to), owner, Precondition.NONE, true);
    }

    /** Shares a file or folder with {@link #guest}; returns the id of the share. */
    UUID share(String path, Right right) {
        return shares.create(new Shares.Grant(path(path), new Rights(Set.of(right)), Optional.empty()),
                Subjects.account(guest.account().orElseThrow()), owner).id();
    }

    /** The owner with a credential that is limited to this folder. */
    Caller limitedTo(String folder) {
        long entry = runner.inSnapshot(connection -> PathLookup.require(connection, path(folder), owner)).last();
        return new Caller(owner.name(), owner.client(), false, owner.account(), Optional.empty(), List.of(), Set.of(),
                Optional.empty(), new CredentialLimit(Optional.of(new CredentialLimit.Folder(path(folder), entry)),
                        CredentialLimit.Access.ALL), owner.owner(), Optional.empty(), Optional.empty());
    }

    void fold() {
        runner.inTransactionByIndex(
                connection -> Fold.run(connection, PathLookup.find(connection, path(""), owner).space()));
    }

    /** Such as {@code move a>b}; a path that the caller may not see is empty. */
    static List<String> texts(List<LoggedChange> changes) {
        return changes.stream().map(change -> change.action().text() + " "
                + change.oldPath().map(path -> path + ">").orElse("") + change.path().orElse("")).toList();
    }

    private Caller newAccount() {
        String name = "u" + UUID.randomUUID().toString().substring(0, 8);
        UUID id = new Accounts(runner).create(Accounts.Draft.person(name, Optional.empty(), Optional.empty()),
                new Audit.Actor("test", null)).id();
        return new Caller(name, "127.0.0.1/32", false, Optional.of(id), Optional.empty(), List.of());
    }
}
