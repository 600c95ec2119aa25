package apidrive.api.files;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import apidrive.common.sql.Page;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.log.LoggedChange;
import apidrive.directory.files.log.ReadSearch;
import apidrive.directory.files.log.Slice;
import apidrive.directory.files.rewind.LogActors;
import apidrive.directory.files.rows.Lock;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.FileVersion;
import apidrive.drive.preview.Thumbnails;
import apidrive.http.MetadataHeaders;

/** Writes files and folders as documents, such as JSON, and as header fields. */
public final class FileDocuments {
    private FileDocuments() {
    }

    /** A page of a list. {@code cursor} returns the parameter {@code after} that continues behind an item. */
    public static <T> Document page(Page<T> page, Function<T, Document> describe, Function<T, Object> cursor) {
        return new Document().with("Entries", page.items().stream().map(describe).toList())
                .with("Next", page.continuesAfter().map(cursor).map(Object::toString).orElse(null));
    }

    /** What one step of a search in a log has found, in the form of a {@link #page}. */
    public static <T> Document slice(Slice<T> slice, Function<T, Document> describe) {
        return new Document().with("Entries", slice.items().stream().map(describe).toList())
                .with("Next", slice.next().orElse(null));
    }

    /** A file or folder in a listing. */
    public static Document entry(Entry entry) {
        return entry.version().map(version -> file(entry.name(), version)).orElseGet(() -> folder(entry))
                .with("Id", Long.toString(entry.id()));
    }

    /** A file or folder in a list that covers several spaces. */
    static Document entry(Entry entry, FilePath path) {
        return entry(entry).with("Space", path.space()).with("Path", path.toString());
    }

    private static Document folder(Entry entry) {
        Document folder = new Document().with("Name", entry.name()).with("Kind", "folder")
                .with("ModifiedAt", entry.modifiedAt());
        entry.total().ifPresent(total ->
                folder.with("Size", total.bytes()).with("Files", total.files()).with("Tag", total.entityTag()));
        return folder;
    }

    static Document file(String name, FileVersion version) {
        Document file = new Document().with("Name", name).with("Kind", "file").with("Size", version.object().size())
                .with("MediaType", version.label().mediaType()).with("ModifiedAt", version.modifiedAt())
                .with("StoredAt", version.storedAt()).with("IsExecutable", version.isExecutable())
                .with("ETag", tag(version)).with("Version", version.number())
                .with("Root", version.encrypted().isPresent() ? null : version.object().id());
        version.object().label().contentEncoding().ifPresent(encoding -> file.with("ContentEncoding", encoding));
        if (Thumbnails.isLikely(name, version.object())) {
            file.with("HasThumbnail", true);
        }
        version.lock().retention().ifPresent(retention -> file.with("RetainUntil", retention.until())
                .with("RetentionMode", LowerCase.of(retention.mode().name())));
        return version.lock().hasLegalHold() ? file.with("HasLegalHold", true) : file;
    }

    /** Adds the member {@code Lock} to the document of a file, if it has one of the locks. */
    static Document withLock(Document file, FilePath path, Listing.ShownLocks locks, Caller caller) {
        return Lock.shown(locks.locks(), path).map(lock -> file.with("Lock", lock(lock, caller, locks.mayBreak())))
                .orElse(file);
    }

    static Document lock(Lock lock, Caller caller, boolean mayBreakOthers) {
        return new Document().with("Account", lock.holder().name().orElse(null)).with("Since", lock.since())
                .with("Expires", lock.endsAt()).with("ByProgram", !lock.isPersonal())
                .with("IsMine", lock.isCreatedBy(caller)).with("MayBreak", mayBreakOthers || lock.isCreatedBy(caller));
    }

    /** A version with its metadata and digests. */
    static Document info(FilePath path, FileVersion version) {
        Document metadata = new Document();
        version.metadata().forEach(metadata::with);
        return version.object().digests().addTo(file(path.name(), version).with("Metadata", metadata));
    }

    /** A row of the log, for people to read. */
    public static Document activity(LoggedChange change, LogActors actors) {
        return new Document().with("At", change.at()).with("Actor", change.actor().orElse(null))
                .with("Action", change.action().text()).with("Path", change.path().orElse(null))
                .with("OldPath", change.oldPath().orElse(null)).with("Detail", change.detail().orElse(null))
                .with("Files", change.files()).with("IsUndo", change.ids().undone().isPresent())
                .with("Undone", actors.undone(change).map(ActorResource::describe).orElse(null))
                .with("Undoable", actors.undoable(change).stream().map(ActorResource::describe).toList());
    }

    /** A row of the log of reads. */
    public static Document read(ReadSearch.Read read) {
        return new Document().with("At", read.at()).with("Space", read.space().orElse(null)).with("Path", read.path())
                .with("FileId", Long.toString(read.file())).with("Actor", read.actor())
                .with("CredentialId", read.credential().map(UUID::toString).orElse(null))
                .with("Credential", read.credentialName().orElse(null))
                .with("LinkId", read.link().map(UUID::toString).orElse(null)).with("Client", read.client());
    }

    /** The quota of a space and what it uses, in bytes. */
    public static Document usage(Spaces.Usage usage) {
        Spaces.HistoryUsage history = usage.history();
        return new Document().with("Name", usage.name()).with("IsGroup", usage.isGroup())
                .with("Quota", usage.quota().orElse(null))
                .with("Used", usage.used()).with("Files", usage.files())
                .with("Uploads", usage.uploads()).with("Outside", usage.outside())
                .with("Versions", history.versions()).with("Trash", history.trash())
                .with("HistoryBudget", history.budget()).with("HistoryDays", history.days())
                .with("HistoryCutAt", history.cutAt().orElse(null))
                .with("FileCount", usage.fileCount()).with("MaxFiles", usage.maxFiles());
    }

    static Document item(Trash.Item item) {
        return new Document().with("Number", item.number()).with("Path", item.path().toString())
                .with("Kind", item.path().isFolder() ? "folder" : "file").with("DeletedAt", item.deletedAt())
                .with("EndsAt", item.endsAt()).with("IsPartial", item.isPartial()).with("IsMoved", item.isMoved())
                .with("Group", item.group().toString()).with("DeletedBy", item.deletedBy().orElse(null));
    }

    /** The strong entity tag, in its quotes: the SHA-256 of the bytes, or their composite hash. */
    public static String tag(FileVersion version) {
        return '"' + version.object().tag() + '"';
    }

    static Map<String, String> fields(FileVersion version) {
        Map<String, String> fields = new HashMap<>(MetadataHeaders.fields(version.metadata()));
        fields.put("Apidrive-Version", Integer.toString(version.number()));
        fields.putAll(StatHeaders.fields(version));
        return fields;
    }
}
