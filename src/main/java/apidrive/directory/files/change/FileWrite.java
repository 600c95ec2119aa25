package apidrive.directory.files.change;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.common.name.FileName;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.rows.LockRows;
import apidrive.directory.files.rows.VersionRows;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.S3Columns;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;

/**
 * Writes one version of a file as a part of a change, by the rules that all protocols share. The content of the draft
 * must be in the directory, or have been {@linkplain Change#addContent added}.
 */
public record FileWrite(Change change, VersionDraft draft, Optional<S3Columns> s3) {
    private static final int MAX_NUMBERED = 20;  // tries "(2)" to "(20)", then a random number

    /** A write through any protocol but S3. */
    public FileWrite(Change change, VersionDraft draft) {
        this(change, draft, Optional.empty());
    }

    /**
     * Writes a new file with the folders that are missing, or a new version of one that exists. If the name belongs to
     * a file that the caller may not see, writes a new file with a number in its name. A file that the caller is
     * {@linkplain Renames saving} gets its name back. Throws FORBIDDEN, FILE_LOCKED, and what {@code condition}
     * throws.
     */
    public WrittenVersion to(LockedPath target, Precondition condition) throws SQLException {
        Found file = target.found();
        change.requireNames(file.path());
        if (file.isVisible() || file.exists() && file.mayPut()) {
            condition.require(target.version());
            file.require(file.rightToWrite());
            change.requireUnlocked(target, file.path());
            return new WrittenVersion(replace(target, file.last(), target.version().orElseThrow()), false,
                    EntryPath.of(file));
        }
        if (file.exists()) {
            LockedPath numbered = change.lock(freeName(EntryPath.of(file)));
            return to(numbered.found().exists() ? target : numbered, condition);  // it may just have been taken
        }
        file.require(Right.ADD);
        condition.require(Optional.empty());
        if (!target.wasRenamed()) {
            return create(target);
        }
        Found folder = PathLookup.find(change.connection(), target.path().parent(), change.caller());
        Optional<Renames.Holder> document = !folder.exists() ? Optional.empty()
                : Renames.lockHolder(change.connection(), change.caller(), change.now(), folder, target.path().key(),
                        Optional.empty()).filter(Renames.Holder::isSave);
        return document.isPresent() ? save(target, folder, document.get()) : create(target);
    }

    /** Writes a new file at a path that is free, with the folders that are missing. Checks no rights. */
    public WrittenVersion create(LockedPath target) throws SQLException {
        EntryPath file = change.createEntries(target);
        FileVersion version = draft.version(new EntryId(file.space(), file.entry().orElseThrow()), 1, change.now());
        change.write(new PendingRows(file.space()).insert(row(file.path(), file.entry().orElseThrow(), version)));
        change.addUsed(version.object().size());
        return new WrittenVersion(version, true, file);
    }

    /**
     * Gives the document of a save its name back, and a new version. A new file with the old bytes takes the backup's
     * name, and the WebDAV properties, which follow a move (RFC 4918 §9.9.1).
     */
    WrittenVersion save(LockedPath target, Found folder, Renames.Holder holder) throws SQLException {
        Connection connection = change.connection();
        String key = target.path().key();
        change.requireUnlocked(target, folder.path());
        long file = holder.row().entry();
        FileVersion old = change.current(folder.space(), holder.row(), key).orElseThrow();
        change.move(file, folder, key);
        EntryPath document = EntryPath.of(folder, key, file);
        if (holder.backupKey().isPresent()) {
            String backupKey = holder.backupKey().get();
            LockRows.follow(connection, folder.path().child(backupKey), document);
            EntryPath backup = new FileWrite(change, VersionDraft.of(old))
                    .create(change.lock(folder.path().child(backupKey))).file();
            EntryRows.moveProperties(connection, folder.space(), file, backup.entry().orElseThrow());
            change.log(List.of(Event.of(Action.MOVE, document).from(EntryPath.of(folder, backupKey, file)),
                    Event.of(Action.COPY, backup).from(document)));
        } else {
            Renames.takeBack(connection, folder.space(), file);
            change.addUsed(Ledger.usedBy(connection, folder.space(), file));
        }
        return new WrittenVersion(replace(target, file, old), true, document);
    }

    /**
     * Where the old version would become history, a repetition makes no new one. The version takes the new content,
     * because a client may upload a file again to repair it, and S3 clients check the ETag of their parts.
     */
    private FileVersion replace(LockedPath target, long file, FileVersion old) throws SQLException {
        int space = target.found().space();
        boolean isRetiring = target.state().makesHistory();
        boolean isRewrite = isRetiring && draft.repeats(old);
        FileVersion version = StrangerRule.nextVersion(change, target, draft)
                .withDefaults(new FileStat(Optional.empty(), old.stat().isExecutable(), old.stat().createdAt()))
                .version(old.file(), old.number() + (isRewrite ? 0 : 1), change.now());
        VersionRows.NewVersion row = row(target.path(), file, version);
        if (isRewrite) {
            change.write(new PendingRows(space).rewrite(row, old.content()));
            return version;
        }
        change.write(new PendingRows(space).replace(row, isRetiring));
        change.addUsed(version.object().size() - (isRetiring ? old.object().size() : 0));
        if (target.path().isPublic()) {
            FileRows.deleteOld(change.connection(), space, file, change.releaseAt());
        }
        return version;
    }

    private VersionRows.NewVersion row(FilePath path, long file, FileVersion version) {
        return new VersionRows.NewVersion(file, version, s3, change.caller().account(), change.caller().sender(),
                change.caller().ownerId(path));
    }

    private FilePath freeName(EntryPath taken) throws SQLException {
        FilePath path = taken.path();
        long folder = taken.entries().get(path.keys().size() - 1);
        for (int number = 2; number <= MAX_NUMBERED; number++) {
            String numbered = FileName.numbered(path.key(), number);
            if (EntryRows.find(change.connection(), taken.space(), folder, numbered).isEmpty()) {
                return path.parent().child(numbered);
            }
        }
        int random = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
        return path.parent().child(FileName.numbered(path.key(), random));
    }
}
