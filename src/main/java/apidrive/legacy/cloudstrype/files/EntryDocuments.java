package apidrive.legacy.cloudstrype.files;

import java.util.Map;
import java.util.TreeMap;

import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.legacy.EntryDetails;

/** Writes Cloudstrype's objects for directories, files and versions. */
final class EntryDocuments {
    /** The name under which the network appears as a storage provider. */
    static final String PROVIDER = "API Drive";

    private EntryDocuments() {
    }

    static Document of(EntryDetails entry) {
        Document document = new Document().with("uid", Uids.of(entry.id())).with("name", entry.path().name())
                .with("path", path(entry.path())).with("created", entry.createdAt()).with("tags", entry.tags())
                .with("attrs", entry.attributes());
        if (entry.path().isFolder()) {
            return document.with("mime", "application/x-directory");
        }
        return withContent(document, entry.current()).with("extension", extension(entry.path().name()))
                .with("version", version(entry, entry.current()))
                .with("versions", entry.versions().map(version -> version(entry, version)))
                .with("chunks", chunks(entry))
                .with("shared_with",
                        entry.sharedWith().stream().map(name -> new Document().with("username", name)).toList());
    }

    /** Returns the path with a leading slash and no trailing slash. */
    static String path(FilePath path) {
        return path.isTop() ? "/" : "/" + path.parent() + path.name();
    }

    /** Returns {@code .gz} for {@code a.tar.gz}, and nothing for {@code .profile}. */
    static String extension(String name) {
        int dot = name.lastIndexOf('.');
        return dot > 0 ? name.substring(dot) : "";
    }

    /** Counts the pieces of the current version in each store, or else its chunks. */
    private static Document chunks(EntryDetails file) {
        Map<String, Long> counts = new TreeMap<>();
        file.pieces().forEach((store, count) -> counts.merge(store.isEmpty() ? PROVIDER : store, count, Long::sum));
        if (counts.isEmpty()) {
            counts.put(PROVIDER, Math.ceilDiv(file.current().object().size(), Chunk.MAX_BYTES));
        }
        Document document = new Document();
        counts.forEach(document::with);
        return document;
    }

    private static Document version(EntryDetails file, FileVersion version) {
        return withContent(new Document().with("uid", Uids.of(file.id(), version)), version)
                .with("created", version.storedAt());
    }

    private static Document withContent(Document document, FileVersion version) {
        StoredObject object = version.object();
        return document.with("size", object.size()).with("md5", version.md5().orElse(null))
                .with("sha1", object.digests().sha1().orElse(null)).with("mime", object.label().mediaType());
    }
}
