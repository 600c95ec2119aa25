package apidrive.directory.protocols.legacy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.change.FileWrite;
import apidrive.directory.files.change.LockedPath;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;

/**
 * The private space of Hifadhi's clients, which a built-in group owns. It has ordinary files and shares; this class
 * adds the transactions and queries that only this protocol needs. Thread-safe.
 */
public final class HifadhiSpace {
    /** The name of the space and of its group. */
    public static final String NAME = "hifadhi";

    private static final UUID GROUP = UUID.nameUUIDFromBytes(NAME.getBytes(UTF_8));
    private static final Rights READ = new Rights(Set.of(Right.READ));
    private static final int BATCH = 1_000;

    private static final String INSERT_GROUP = """
            INSERT INTO directory.account (account, name, display_name, is_group, is_administrator)
            VALUES (?, 'hifadhi', 'Hifadhi', true, false) ON CONFLICT DO NOTHING""";
    private static final String WITH_FOLDERS = """
            WITH folder AS (
                SELECT entry.space, entry.entry, entry.key
                  FROM directory.space JOIN directory.entry AS top USING (space)
                  JOIN directory.entry ON entry.space = top.space AND entry.parent = top.entry
                 WHERE name = 'hifadhi' AND top.parent IS NULL AND top.key = '/' AND entry.version IS NULL)
            """;
    private static final String WITH_FILES = WITH_FOLDERS + """
            , file AS (
                SELECT space, entry, version, key, size, metadata, version.stored_at
                  FROM directory.entry JOIN directory.version USING (space, entry, version)
                  JOIN directory.content USING (space, content)
                 WHERE (space, parent) = (SELECT space, entry FROM folder WHERE key = ?))
            """;
    private static final String FOLDERS = WITH_FOLDERS + "SELECT left(key, -1) FROM folder ORDER BY key";
    private static final String TOTAL = WITH_FILES + "SELECT count(*), sum(size) FROM file";
    private static final String SELECT = WITH_FILES + """
            SELECT entry, key, size, stored_at, metadata::text,
                   EXISTS (SELECT FROM directory.right WHERE space = file.space AND entry = file.entry
                              AND subject = 'everybody' AND may_read AND ends_at IS NULL)
              FROM file
            """;
    private static final String FIND = SELECT + "WHERE key = ?";
    private static final String PAGE = SELECT + "WHERE key > ? ORDER BY key LIMIT ?";
    private static final String ADD_METADATA = WITH_FILES + """
            UPDATE directory.version SET metadata = metadata || ?::jsonb
             WHERE (space, entry, version) = (SELECT space, entry, version FROM file WHERE key = ?)""";
    private static final String SHARE = """
            SELECT id FROM directory.share
            JOIN directory.space USING (space) WHERE name = 'hifadhi' AND subject = ?""";
    private static final String SHARE_OF_FILE = SHARE + " AND entry = ?";
    private static final String DELETE_EXPIRED = """
            DELETE FROM directory.right WHERE ends_at <= now() AND (space, entry, subject) IN (
                SELECT space, entry, subject FROM directory.right JOIN directory.space USING (space)
                 WHERE name = 'hifadhi' AND ends_at <= (SELECT directory.guarded(now())) LIMIT ?)""";

    /**
     * A file in one of the space's top-level folders.
     *
     * @param entry    changes when {@link #put} replaces the file
     * @param isPublic whether the file is shared with everybody
     */
    public record FileInfo(long entry, String name, long size, Instant storedAt, Map<String, String> metadata,
            boolean isPublic) {
    }

    /** The number of files in a folder, and the sum of their sizes. */
    public record Total(long files, long bytes) {
    }

    /** Where and how to write a file. */
    public record Target(FilePath path, Label label, boolean isPublic, boolean isOverride) {
    }

    private final Directory directory;
    private final Database database;
    private final Shares shares;

    public HifadhiSpace(Directory directory, Database database, Shares shares) {
        this.directory = directory;
        this.database = database;
        this.shares = shares;
    }

    /** A client that has the shard's key. It acts as the group, which has all rights in this space. */
    public static Caller owner(String client) {
        return new Caller(NAME, client, false, Optional.of(GROUP), Optional.empty(), List.of());
    }

    /** Returns the caller with the additional rights of the link that {@link #sign} created. */
    public static Caller withSignature(Caller caller, String signature) {
        return caller.withSubject(Subjects.link(signature));
    }

    /** Creates the group and its space, unless they exist. */
    public void create() {
        database.run(connection -> {
            if (Sql.run(connection, INSERT_GROUP, GROUP) > 0) {
                Spaces.create(connection, NAME, GROUP);
            }
        });
    }

    /**
     * Writes a file and sets its visibility in one transaction. Overwriting deletes the old file with its versions and
     * shares, so old shares never expose the new bytes, and new shares never expose the old ones. Throws FILE_EXISTS
     * and QUOTA_EXCEEDED.
     */
    public WrittenVersion put(Target target, VersionDraft draft, Caller caller) {
        FilePath path = target.path();
        StoredObject bytes = draft.object();
        StoredObject labelled = new StoredObject(bytes.root(), bytes.size(), bytes.digests(), target.label());
        return directory.change(Action.WRITE, path, caller, change -> {
            PathLookup.Found folder = change.folder(path.parent());
            folder.rights().require(path, Right.ADD, Right.DELETE);
            change.addContent(folder.space(), draft);
            LockedPath name = change.lock(path);
            boolean isNew = !name.found().exists();
            while (name.found().exists()) {
                if (!target.isOverride()) {
                    throw Change.exists(path);
                }
                change.delete(name);
                name = change.lock(path);
            }
            WrittenVersion written = new FileWrite(change,
                    new VersionDraft(draft.content(), labelled, draft.encrypted(), draft.metadata())).create(name);
            change.log(Action.WRITE, written.file());
            if (target.isPublic()) {
                change.require(Action.SHARE);
                Shares.insert(change, new Shares.Grant(path, READ, Optional.empty()), Subjects.EVERYBODY,
                        Optional.empty(), caller);
            }
            return new WrittenVersion(written.version(), isNew, written.file());
        });
    }

    /** Adds metadata to the current version of a file, if the file exists. */
    public void addMetadata(FilePath file, Map<String, String> metadata) {
        database.inTransactionByIndex(connection ->
                Sql.run(connection, ADD_METADATA, file.parent().key(), FileRows.json(metadata), file.key()));
    }

    /** Returns the names of the top-level folders. */
    public List<String> folders() {
        return database.inTransactionByIndex(connection -> Sql.rows(connection, FOLDERS, row -> row.getString(1)));
    }

    public Optional<FileInfo> find(FilePath file) {
        return database.inTransactionByIndex(connection ->
                Sql.first(connection, FIND, HifadhiSpace::file, file.parent().key(), file.key()));
    }

    /** Returns the files with names after {@code after}, sorted by name. Reads them page by page. */
    public Stream<FileInfo> list(FilePath folder, String after) {
        return Page.stream(last -> database.inTransactionByIndex(connection -> {
            PageBuilder<FileInfo> page = new PageBuilder<>(PageLimit.STREAMED,
                    file -> PageLimit.bytes(file.name() + file.metadata()));
            return page.read(connection, PAGE, HifadhiSpace::file, folder.key(),
                    last.map(FileInfo::name).orElse(after), page.wanted());
        }));
    }

    public Total total(FilePath folder) {
        return database.inTransactionByIndex(connection -> Sql.first(connection, TOTAL,
                row -> new Total(row.getLong(1), row.getLong(2)), folder.key())).orElseThrow();
    }

    /** Creates a link for reading, whose secret is {@code signature}. Throws FILE_NOT_FOUND. */
    public void sign(FilePath file, String signature, Duration lifetime, Caller caller) {
        shares.createLinkWithSecret(readGrant(file, lifetime), signature, caller);
    }

    /** Deletes a link; returns false if this space has none with this signature. */
    public boolean revokeSignature(String signature, Caller caller) {
        return deleteShare(caller, SHARE, Subjects.link(signature));
    }

    /** Lets an address read a file; replaces its earlier grant. Throws FILE_NOT_FOUND. */
    public void grant(FilePath file, String address, Duration lifetime, Caller caller) {
        shares.create(readGrant(file, lifetime), Subjects.address(address), caller);
    }

    public void revokeGrant(FileInfo file, String address, Caller caller) {
        deleteShare(caller, SHARE_OF_FILE, Subjects.address(address), file.entry());
    }

    /** Deletes a batch of expired shares; returns whether there may be more. */
    public boolean deleteExpiredShares() {
        return database.update(DELETE_EXPIRED, BATCH) == BATCH;
    }

    private Shares.Grant readGrant(FilePath file, Duration lifetime) {
        return new Shares.Grant(file, READ, Optional.of(directory.now().plus(lifetime)));
    }

    private boolean deleteShare(Caller caller, String query, Object... values) {
        Optional<UUID> id = database.inTransactionByIndex(connection ->
                Sql.first(connection, query, Sql::uuid, values));
        id.ifPresent(share -> shares.delete(share, caller));
        return id.isPresent();
    }

    private static FileInfo file(ResultSet row) throws SQLException {
        return new FileInfo(row.getLong(1), row.getString(2), row.getLong(3), Instants.instant(row, 4),
                FileRows.metadata(row.getString(5)), row.getBoolean(6));
    }
}
