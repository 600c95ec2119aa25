package apidrive.directory;

import static apidrive.directory.files.version.Precondition.NONE;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.PageLimit;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.features.move.CrossSpaceMove;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.trash.TrashCleanupJob;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.people.account.Accounts;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;

/** A directory without a node, so contents are only rows. Ada and Bob have 1,000 bytes. Paths begin with a space. */
public abstract class RowsOnly {
    protected static final Audit.Actor ADMIN = new Audit.Actor("test", null);
    protected static final Duration WINDOW = Duration.ofDays(2);
    public static final Caller ADMINISTRATOR =
            new Caller("test", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());

    protected final TestDatabase database = TestDatabase.migrated();
    protected final Database runner = new Database(database.runner());
    protected volatile Duration passed = Duration.ZERO;
    protected final Directory directory =
            Directories.unlimited(runner, () -> NodeId.LOWEST, () -> Instant.now().plus(passed), WINDOW, () -> { });
    protected final Listing listing = new Listing(runner);
    protected final Trash trash = new Trash(directory, runner);
    protected final Shares shares = new Shares(directory, runner, new MasterKey(new byte[32]));
    protected final Caller ada = person("ada");
    protected final Caller bob = person("bob");

    @AfterEach
    void close() {
        database.close();
    }

    protected final Caller person(String name) {
        UUID account = new Accounts(runner)
                .create(Accounts.Draft.person(name, Optional.empty(), Optional.empty()), ADMIN).id();
        new Spaces(runner).setQuota(name, Optional.of(1_000L), ADMIN);
        return new Caller(name, "127.0.0.1/32", false, Optional.of(account), Optional.empty(), List.of());
    }

    /** Writes a version for each size. Versions of equal size have equal bytes. */
    protected void put(Caller caller, String file, long... sizes) {
        for (long size : sizes) {
            directory.put(path(file), caller, NONE, draft(size, Optional.empty()));
        }
    }

    protected VersionDraft draft(long size, Optional<String> multipartTag) {
        ObjectDigests digests = new ObjectDigests("0".repeat(40), "%064x".formatted(size), "0".repeat(128));
        ContentEncoding encoding = new ContentEncoding(ContentKey.random(), false);
        return new VersionDraft(directory.newPin(),
                new StoredObject(Digest.of(new byte[0]), size, digests, Label.NONE),
                Optional.of(new PrivateContent(encoding, multipartTag.orElse("0".repeat(32)))), Map.of());
    }

    protected void move(Caller caller, String from, String to) {
        if (CrossSpaceMove.applies(path(from), path(to))) {
            new CrossSpaceMove(path(from), path(to), NONE, true).run(directory, caller);
        } else {
            directory.move(path(from), path(to), caller, NONE, true);
        }
    }

    /** Gives a person all rights. */
    protected void share(Caller owner, String path, Caller with) {
        Rights rights = path(path).isFolder() ? Rights.ALL : new Rights(Set.of(Right.SEE, Right.READ));
        shares.create(new Shares.Grant(path(path), rights, Optional.empty()),
                Subjects.account(with.account().orElseThrow()), owner);
    }

    /** The sizes of the versions that the caller gets, the current one first. */
    protected List<Long> sizes(Caller caller, String file) {
        return listing.versions(path(file), caller, Integer.MAX_VALUE, PageLimit.ofAnswer(100)).items().stream()
                .map(one -> one.version().object().size()).toList();
    }

    protected long id(Caller caller, String path) {
        return listing.id(path(path), caller);
    }

    protected List<Trash.Item> items(Caller owner) {
        return trash.items(owner.name(), owner, 0, PageLimit.ofAnswer(100)).items();
    }

    /** Deletes everything in a space for good, also its trash. */
    protected void empty(String space) {
        listing.all(path(space + "/"), ADMINISTRATOR, "", false).toList()
                .forEach(entry -> trash.add(path(space + "/" + entry.path()), ADMINISTRATOR, NONE));
        trash.items(space, ADMINISTRATOR, 0, PageLimit.ofAnswer(100)).items()
                .forEach(item -> trash.delete(space, item.number(), ADMINISTRATOR));
        deleteExpiredTrash();
    }

    protected void deleteExpiredTrash() {
        TrashCleanupJob job = new TrashCleanupJob(runner, WINDOW);
        Duration pause;
        do {
            pause = job.step(directory.now());
        } while (pause.toSeconds() < 1);
    }

    /** Runs clients, numbered from 0, each on its own thread. Throws if one of them does. */
    protected static void runAtOnce(int clients, IntConsumer client) {
        CompletableFuture.allOf(IntStream.range(0, clients).mapToObj(number -> CompletableFuture
                .runAsync(() -> client.accept(number), task -> Threads.start("client", task)))
                .toArray(CompletableFuture[]::new)).join();
    }

    protected long used(String space) {
        return database.usedBytes(space);
    }

    protected static FilePath path(String path) {
        return FilePath.parse(path.split("/")[0], path.split("/", 2)[1]);
    }
}
