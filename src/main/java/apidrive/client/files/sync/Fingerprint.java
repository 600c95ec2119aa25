package apidrive.client.files.sync;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.client.files.FileHash;
import apidrive.common.tree.TagHasher;

/** Compares the bytes of a file with hashes. The drive has one hash of a file; a local file has any that is needed. */
sealed interface Fingerprint {

    /** The hash that the bytes have on the drive, or get when they are copied there. */
    FileHash hash() throws IOException;

    boolean matches(FileHash other) throws IOException;

    /** A file of the drive. */
    record Remote(FileHash hash) implements Fingerprint {

        @Override
        public boolean matches(FileHash other) {
            return hash.equals(other);
        }
    }

    /** A local file, which is read once for each way to divide it into parts. Not thread-safe. */
    final class Local implements Fingerprint {
        private final Path file;
        private final Map<List<Long>, String> tags = new HashMap<>();

        Local(Path file) {
            this.file = file;
        }

        @Override
        public FileHash hash() throws IOException {
            return new FileHash(tag(List.of()), List.of());
        }

        @Override
        public boolean matches(FileHash other) throws IOException {
            return tag(other.partSizes()).equals(other.tag());
        }

        private String tag(List<Long> partSizes) throws IOException {
            if (!tags.containsKey(partSizes)) {
                tags.put(partSizes, TagHasher.tag(file, partSizes));
            }
            return tags.get(partSizes);
        }
    }
}
