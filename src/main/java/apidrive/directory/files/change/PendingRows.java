package apidrive.directory.files.change;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import apidrive.directory.files.log.ChangeTable;
import apidrive.directory.files.rows.ContentRows;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.rows.ImportedRows;
import apidrive.directory.files.rows.TrashRows;
import apidrive.directory.files.rows.VersionRows;

/**
 * The rows that changes of one space have decided to write. {@link #write} runs each statement once for all of them.
 * No two of the changes may concern the same file or name. For one thread.
 */
final class PendingRows {
    private final int space;
    private final List<ContentRows.NewContent> contents = new ArrayList<>();
    private final List<EntryRows.NewEntry> entries = new ArrayList<>();
    private final List<VersionRows.NewVersion> versions = new ArrayList<>();
    private final List<EntryRows.Replacement> replacements = new ArrayList<>();
    private final List<VersionRows.NewVersion> rewrites = new ArrayList<>();
    private final List<UUID> unusedContents = new ArrayList<>();
    private final List<VersionRows.Numbered> deletedVersions = new ArrayList<>();
    private final List<Long> deletedFiles = new ArrayList<>();
    private final List<TrashRows.NewItem> trashed = new ArrayList<>();
    private final List<ImportedRows.Row> imported = new ArrayList<>();
    private final List<ChangeTable.Row> log = new ArrayList<>();
    private final List<UnusedFolders.Left> leftFolders = new ArrayList<>();

    PendingRows(int space) {
        this.space = space;
    }

    PendingRows insert(ContentRows.NewContent content) {
        contents.add(content);
        return this;
    }

    PendingRows insert(EntryRows.NewEntry entry) {
        entries.add(entry);
        return this;
    }

    PendingRows insert(VersionRows.NewVersion version) {
        versions.add(version);
        return this;
    }

    /** Inserts the next version of a file. The one before it becomes history if {@code isRetiring}. */
    PendingRows replace(VersionRows.NewVersion version, boolean isRetiring) {
        replacements.add(new EntryRows.Replacement(version.entry(), version.version().number(), isRetiring));
        return insert(version);
    }

    /** Replaces the current version of a file by one with the same number, and the same bytes in another content. */
    PendingRows rewrite(VersionRows.NewVersion version, UUID oldContent) {
        rewrites.add(version);
        unusedContents.add(oldContent);
        return this;
    }

    PendingRows deleteVersion(long file, int number) {
        deletedVersions.add(new VersionRows.Numbered(file, number));
        return this;
    }

    PendingRows deleteFile(long file) {
        deletedFiles.add(file);
        return this;
    }

    PendingRows moveToTrash(TrashRows.NewItem item) {
        trashed.add(item);
        return this;
    }

    PendingRows recordImport(ImportedRows.Row row) {
        imported.add(row);
        return this;
    }

    PendingRows log(List<ChangeTable.Row> rows) {
        log.addAll(rows);
        return this;
    }

    PendingRows deleteUnusedFolders(List<UnusedFolders.Left> folders) {
        leftFolders.addAll(folders);
        return this;
    }

    /** Adds the rows of another change in the same space. */
    PendingRows addAll(PendingRows other) {
        contents.addAll(other.contents);
        entries.addAll(other.entries);
        versions.addAll(other.versions);
        replacements.addAll(other.replacements);
        rewrites.addAll(other.rewrites);
        unusedContents.addAll(other.unusedContents);
        deletedVersions.addAll(other.deletedVersions);
        deletedFiles.addAll(other.deletedFiles);
        trashed.addAll(other.trashed);
        imported.addAll(other.imported);
        log.addAll(other.log);
        leftFolders.addAll(other.leftFolders);
        return this;
    }

    /**
     * Writes the rows; a kind without rows costs no statement. If another transaction has taken a name or deleted a
     * folder meanwhile, a constraint fails, and {@link apidrive.common.sql.Database} retries the transaction.
     */
    void write(Connection connection, ChangeTime time) throws SQLException {
        Instant now = time.now();
        ContentRows.insert(connection, space, contents, now);
        EntryRows.insert(connection, space, entries, now);
        VersionRows.insert(connection, space, versions, now);
        EntryRows.setVersions(connection, space, replacements, now);
        VersionRows.rewrite(connection, space, rewrites, now);
        ImportedRows.write(connection, space, imported);
        List<UUID> unused = new ArrayList<>(unusedContents);
        unused.addAll(VersionRows.delete(connection, space, deletedVersions));
        unused.addAll(VersionRows.deleteAll(connection, space, deletedFiles));
        FileRows.release(connection, space, unused, time.releaseAt());
        EntryRows.delete(connection, space, deletedFiles, now);
        TrashRows.add(connection, space, trashed, now);
        ChangeTable.add(connection, log, now);
        ChangeTable.add(connection, UnusedFolders.delete(connection, space, leftFolders, time.clock()), now);
    }
}
