package apidrive.piece;

import static apidrive.common.health.Result.OK;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.chunk.GetResult;
import apidrive.chunk.StoredChunk;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.job.Job;
import apidrive.common.problem.Problem;
import apidrive.common.sql.Database;
import apidrive.common.sql.PageLimit;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.common.tree.TreeBuilder;
import apidrive.common.tree.TreeShape;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.directory.Directories;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.features.move.CrossSpaceMove;
import apidrive.directory.features.policy.DrivePolicy;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.directory.features.store.StorageReport;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.Stores;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.trash.TrashCleanupJob;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.people.account.SpaceDeletion;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.object.ObjectHasher;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.object.read.RangeReader;
import apidrive.piece.large.LargePieces;
import apidrive.piece.server.LocalStores;
import apidrive.testing.TestDatabase;

/** A space with stores in a real directory. There is no node: a test steps the jobs and the clock itself. */
final class SpaceWithStores implements AutoCloseable {
    static final Duration RESTORE_WINDOW = Duration.ofDays(2);
    static final Duration REPAIR_DELAY = Duration.ofHours(12);
    static final String NAME = "ada";
    private static final Caller CALLER =
            new Caller("test", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());
    private static final int MAX_STEPS = 10_000;

    final TestDatabase database = TestDatabase.migrated();
    final List<FaultyStore> stores = new ArrayList<>();
    Instant now = Instant.parse("2026-01-01T12:00:00Z");
    boolean isReplaced;
    boolean isLowOnSpace;
    boolean hasLostLock;
    private List<Job> jobs;
    private final UUID account = UUID.randomUUID();
    private final Database runner = new Database(database.runner());
    private final Directory directory =
            Directories.unlimited(runner, () -> SmallNetwork.SELF, () -> now, RESTORE_WINDOW, () -> { });
    private final Stores registry = new Stores(runner, new MasterKey(new byte[32]), () -> DrivePolicy.OPEN);
    private final PieceTables tables = PieceTables.of(runner, RESTORE_WINDOW, true);
    private final Map<ChunkId, Chunk> chunks = new HashMap<>();
    private final ObjectReader objects = new ObjectReader(ids -> ids.stream().collect(Collectors.toMap(id -> id,
            id -> GetResult.found(new StoredChunk(chunks.get(id), 1, Instant.EPOCH, true)))), null, 4, Runnable::run);
    private final StoreConnector connector = address ->
            stores.stream().filter(store -> store.id.equals(address.id())).findFirst().orElseThrow();
    private final StripeReader stripes = new StripeReader(tables.pieces(), connector, () -> now);
    private final StripeWriter writer = new StripeWriter(tables.deletions(), connector, Runnable::run);
    private final LargePieces large = tables.large(_ -> null, Runnable::run, () -> now);
    private final PieceReader reader =
            new PieceReader(tables.sets(), tables.pieces(), stripes, large, _ -> false, Runnable::run);
    final PieceMover mover = new PieceMover(tables, objects, reader, stripes, writer, large, () -> now);

    SpaceWithStores(int storeCount) {
        addSpace(NAME, account);
        while (stores.size() < storeCount) {
            addStore();
        }
        restartJobs();
    }

    void addSpace(String name, UUID owner) {
        database.execute("""
                INSERT INTO directory.account (account, name, display_name, is_group, is_administrator)
                VALUES ('%s', '%s', 'Name', false, false)""".formatted(owner, name));
        runner.run(connection -> Spaces.create(connection, name, owner));
    }

    void deleteSpace(String name) {
        runner.run(connection -> SpaceDeletion.delete(connection, name));
    }

    FaultyStore addStore() {
        return addStore(NAME);
    }

    FaultyStore addStore(String space) {
        UUID id = UUID.randomUUID();
        FaultyStore store = new FaultyStore(id, LocalStores.open(database, id));
        stores.add(store);
        registry.add(Optional.of(space), new Stores.Draft(new StoreAddress(id, StoreKind.MEMBER, Map.of()),
                "store " + stores.size(), "", Map.of()), CALLER);
        return store;
    }

    void addServer() {
        UUID id = UUID.randomUUID();
        stores.add(new FaultyStore(id, LocalStores.open(database, id)));
        tables.stores().saveServer(id, "http://server", "", false);
    }

    void remove(FaultyStore store) {
        registry.remove(Optional.of(NAME), store.id, CALLER);
    }

    void setPolicy(Layout layout) {
        setPolicy(new StoragePolicy(layout, 0, Duration.ZERO));
    }

    void setPolicy(StoragePolicy policy) {
        setPolicy(NAME, policy);
    }

    void setPolicy(String space, StoragePolicy policy) {
        tables.policies().set(space, policy, CALLER);
    }

    StorageReport report() {
        database.assertExactLedger();
        return StorageReport.of(runner, NAME, CALLER);
    }

    StorageStatus status() {
        return new StorageStatus(StoragePolicy.DEFAULT, report(), 1, 1, OK);
    }

    /** The store that a read of the first byte of the only file asks first. */
    FaultyStore storeOfFirstPiece() {
        List<String> ids = database.texts("SELECT store FROM directory.piece WHERE stripe = 0 AND number = 0");
        return stores.stream().filter(store -> ids.contains(store.id.toString())).findFirst().orElseThrow();
    }

    /** Replaces the jobs by new ones, as a restart of the node does. */
    void restartJobs() {
        RepairDelays delays = new RepairDelays(REPAIR_DELAY, REPAIR_DELAY);
        jobs = new PieceJobs(tables, connector, stripes, writer, Runnable::run, () -> now)
                .create(mover, delays, new DeletionGuards(() -> isReplaced, () -> isLowOnSpace, this::confirm));
    }

    private void confirm() {
        if (hasLostLock) {
            throw Problem.NOT_READY.because("another server has taken over");
        }
    }

    Job job(String name) {
        return jobs.stream().filter(job -> job.name().equals(name)).findFirst().orElseThrow();
    }

    /** Returns a task that moves the files of the space, which a test can stop after any step. */
    SpaceMove newMove() {
        return new SpaceMove(tables.policies().spaces().get(0), tables.policies(), mover);
    }

    /** Advances the clock, and runs each job until it is idle. */
    void pass(Duration time) {
        now = now.plus(time);
        jobs.forEach(this::finish);
    }

    /** Runs a job until it is idle. */
    void finish(Job job) {
        int steps = 0;
        while (job.step(now).toSeconds() < 1) {
            if (++steps == MAX_STEPS) {
                throw new AssertionError(job.name() + " never becomes idle");
            }
        }
    }

    /** Encrypts the bytes, cuts them into chunks, and adds the file to the directory. */
    FileVersion put(String name, byte[] plain) {
        ContentKey key = ContentKey.random();
        byte[] encrypted = readAll(key.encrypt(new ByteArrayInputStream(plain), 0));
        TreeBuilder tree = new TreeBuilder(TreeShape.STANDARD, this::addChunk);
        for (int from = 0; from < encrypted.length; from += Chunk.MAX_BYTES) {
            byte[] leaf = Arrays.copyOfRange(encrypted, from, Math.min(encrypted.length, from + Chunk.MAX_BYTES));
            tree.leaf(addChunk(leaf).digest(), leaf.length);
        }
        ObjectHasher hasher = new ObjectHasher();
        hasher.update(encrypted);
        StoredObject object = new StoredObject(addChunk(tree.root(hasher.digests())).digest(), plain.length,
                hasher.digests(), Label.NONE);
        PrivateContent content = new PrivateContent(new ContentEncoding(key, false), "0".repeat(32));
        return directory.put(FilePath.parse(NAME, name), CALLER, Precondition.NONE,
                new VersionDraft(directory.newPin(), object, Optional.of(content), Map.of())).version();
    }

    void move(String name, String from, String to) {
        new CrossSpaceMove(FilePath.parse(from, name), FilePath.parse(to, name), Precondition.NONE, false)
                .run(directory, CALLER);
    }

    /** Deletes all files of a space for good, also those in the trash. */
    void empty(String space) {
        Trash trash = new Trash(directory, runner);
        for (String key : runner.rows("""
                SELECT file.key FROM directory.space JOIN directory.entry AS top USING (space)
                  JOIN directory.entry AS file ON file.parent = top.entry WHERE name = ? AND top.key = '/'""",
                row -> row.getString(1), space)) {
            trash.add(FilePath.parse(space, key), CALLER, Precondition.NONE);
        }
        trash.items(space, CALLER, 0, PageLimit.ofAnswer(100)).items()
                .forEach(item -> trash.delete(space, item.number(), CALLER));
        finish(new TrashCleanupJob(runner, RESTORE_WINDOW));
    }

    void delete(String name) {
        directory.delete(FilePath.parse(NAME, name), CALLER, Precondition.NONE, false);
    }

    /** Lets the restore window pass, and forgets all chunks. Only the stores can serve a read afterwards. */
    void releaseChunks() {
        pass(RESTORE_WINDOW);
        chunks.clear();
    }

    byte[] read(FileVersion file) {
        return read(file, 0, file.object().size());
    }

    byte[] read(FileVersion file, long from, long to) {
        return read(NAME, file, from, to);
    }

    byte[] read(String space, FileVersion file, long from, long to) {
        OpenObject open = objects.open(file.object(), file.encrypted().orElseThrow().encoding(),
                reader.of(space, file.content()));
        try (RangeReader range = open.openRange(from, to)) {
            return readAll(range.stream());
        }
    }

    long intactPieces(FaultyStore store) {
        return tables.pieces().countIntact(store.id, now.plusSeconds(1));
    }

    /** The keys in all stores. */
    List<UUID> keys() {
        return stores.stream().flatMap(store -> store.keys().stream()).toList();
    }

    /** Whether the release of the file's chunks is scheduled. */
    boolean isReleased(FileVersion file) {
        return database.texts("SELECT pin FROM directory.pending_release").contains(file.content().toString());
    }

    @Override
    public void close() {
        database.close();
    }

    private Chunk addChunk(byte[] bytes) {
        Chunk chunk = Chunk.of(bytes);
        chunks.put(chunk.id(), chunk);
        return chunk;
    }

    private static byte[] readAll(InputStream in) {
        try {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
