package apidrive.client.files.sync;

import apidrive.client.files.FileMetadata;

/**
 * The date and executable bit that a sync sends for a file. Each side is compared with what it showed at the last
 * sync, not with the other side. So a change in the target stays, and a value that a file system has rounded or
 * ignored never travels back.
 *
 * @param source the source's values now
 * @param values the values that the target is to get
 */
record MetadataChange(FileMetadata source, FileMetadata values) {
    /** A new file gets all values. */
    static MetadataChange forNewFile(FileMetadata source) {
        return new MetadataChange(source, source);
    }

    /** New bytes always bring their date, but the bit only if the source has changed it. */
    static MetadataChange forNewBytes(FileMetadata source, FileMetadata lastSynced) {
        return new MetadataChange(source,
                new FileMetadata(source.modifiedAt(), source.without(lastSynced).isExecutable()));
    }

    /** A file with equal bytes gets the values that the source has changed. */
    static MetadataChange forEqualBytes(FileMetadata source, FileMetadata lastSynced) {
        return new MetadataChange(source, source.without(lastSynced));
    }

    /** Returns those of the values that a target with equal bytes does not have yet. */
    FileMetadata missingIn(FileMetadata target) {
        return source.changesFor(target).limitedTo(values);
    }
}
