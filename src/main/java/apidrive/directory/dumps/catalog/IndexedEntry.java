package apidrive.directory.dumps.catalog;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;

import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.tree.TagHasher;
import apidrive.common.wire.Digest;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.FileStat;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.object.read.InlineBytes;
import apidrive.object.read.MovedObjects;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;
import com.google.common.base.Suppliers;

/** A space, a folder, or the current version of a file, as a {@link FileIndex} has it. */
public final class IndexedEntry {
    /** The fields of a row, in their stored order. The page "Stored formats" describes them. */
    enum Field {
        PARENT, KEY, ID, MODIFIED, SIZE, EXECUTABLE, MEDIA_TYPE, HEADERS, METADATA, CONTENT, ROOT, SHA256, AES_KEY,
        DEFLATED, INLINE, PARTS
    }

    private final List<String> fields;

    IndexedEntry(List<String> fields) {
        this.fields = fields;
    }

    /** Its name; that of a space or folder ends in a slash. */
    public String key() {
        return get(Field.KEY);
    }

    public boolean isFolder() {
        return key().endsWith("/");
    }

    /** The number of its space. */
    public int space() {
        return HexFormat.fromHexDigits(get(Field.ID), 0, 2 * Integer.BYTES);
    }

    /** In bytes; 0 for a folder. */
    public long size() {
        return isFolder() ? 0 : Long.parseLong(get(Field.SIZE));
    }

    public FileStat stat() {
        String[] times = get(Field.MODIFIED).split(" ", 2);
        return new FileStat(FileStat.parseSeconds(times[0]), Optional.of(Boolean.valueOf(get(Field.EXECUTABLE))),
                times.length < 2 ? Optional.empty() : FileStat.parseSeconds(times[1]));
    }

    public Label label() {
        return new Label(get(Field.MEDIA_TYPE), Optional.of(key()), FileRows.metadata(get(Field.HEADERS)));
    }

    public Map<String, String> metadata() {
        return FileRows.metadata(get(Field.METADATA));
    }

    /**
     * Opens the plain bytes of a file. The reader throws DIGEST_MISMATCH at their end unless they match its hash.
     *
     * @param items opens the stored bytes of the {@link CatalogItem} with a key
     */
    public RangeReader open(Function<UUID, StoredBytes> items) {
        List<String[]> parts = get(Field.PARTS).lines().map(line -> line.split(" ")).toList();  // root, pin, size
        Map<String, String> pins = new HashMap<>(Map.of(get(Field.ROOT), get(Field.CONTENT)));
        parts.forEach(part -> pins.put(part[0], part[1]));
        MovedObjects stored = get(Field.INLINE).equals("-")
                ? root -> Optional.of(items.apply(UUID.fromString(pins.get(root.toString()))))
                : new InlineBytes(Base64.getMimeDecoder().decode(get(Field.INLINE)));
        byte[] hash = HexFormat.of().parseHex(get(Field.SHA256));
        ObjectDigests digests = parts.isEmpty() ? ObjectDigests.ofPrivate(Optional.empty(), hash)
                : ObjectDigests.ofParts(hash, parts.size());
        StoredObject object = new StoredObject(Digest.parse(get(Field.ROOT)).orElseThrow(), size(), digests, label());
        TagHasher hasher = new TagHasher(parts.stream().map(part -> Long.valueOf(part[2])).toList());
        Supplier<String> tag = Suppliers.memoize(hasher::tag);
        RangeReader plain = decode(object, stored);
        return plain.decodedAs(() -> {
            byte[] block = plain.next();
            if (block != null) {
                hasher.write(block, 0, block.length);
            } else if (!tag.get().equals(object.tag())) {
                throw DIGEST_MISMATCH.because("its bytes in the backup do not match its hash");
            }
            return block;
        });
    }

    String get(Field field) {
        return fields.get(field.ordinal());
    }

    private RangeReader decode(StoredObject object, MovedObjects stored) {
        if (get(Field.AES_KEY).isEmpty()) {
            return stored.open(object.root()).orElseThrow().openRange(0, size());
        }
        ContentKey key = ContentKey.parse(get(Field.AES_KEY));
        ContentEncoding encoding = get(Field.PARTS).isEmpty()
                ? new ContentEncoding(key, Boolean.parseBoolean(get(Field.DEFLATED)))
                : new ContentEncoding(key, ContentEncoding.Layout.PART_LIST);
        return new ObjectReader(_ -> Map.of(), null, 1, Runnable::run).open(object, encoding, stored)
                .openRange(0, size());
    }
}
