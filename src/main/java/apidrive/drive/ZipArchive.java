package apidrive.drive;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.ZipException;

import apidrive.common.text.LowerCase;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.version.FileVersion;
import apidrive.object.read.RangeReader;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/**
 * A zip file of the files and folders in one folder. Their bytes are streamed, but their names stay in memory, because
 * a zip file ends with a list of them. Adding entries throws TOO_LARGE and BUSY if that memory is used up.
 */
public final class ZipArchive implements AutoCloseable {
    private static final int ENTRY_BYTES = 950;  // the library's objects take 670 of them
    private static final int CHARACTER_BYTES = 8;  // each path is kept in several forms
    private static final int SELECTED_NAME_BYTES = 100;  // a string in a list and a set, without its characters

    /** {@code path} is relative to the folder, and {@code name} is its safe form. Only folders use the time. */
    private record Item(String path, String name, Instant createdAt) {
    }

    private final Drive drive;
    private final FilePath folder;
    private final ZipMemory memory;
    private final ZipNames names = new ZipNames();
    private final List<Item> items = new ArrayList<>();
    private long usedBytes;

    /** {@code memory} is shared by all archives. */
    public ZipArchive(Drive drive, FilePath folder, ZipMemory memory) {
        this.drive = drive;
        this.folder = folder;
        this.memory = memory;
    }

    /** Adds everything in the folder. */
    public void addAll() {
        drive.listAll(folder, "", true).forEach(this::add);
    }

    /** Adds some files and subfolders by name, such as {@code a}, {@code b/} or {@code b}. Throws FILE_NOT_FOUND. */
    public void add(List<String> selection) {
        reserve(selection.stream().mapToInt(name -> SELECTED_NAME_BYTES + 2 * name.length()).sum());
        Set<String> missing = new HashSet<>(selection);
        drive.listAll(folder, "", false).takeWhile(_ -> !missing.isEmpty()).forEach(entry -> {
            if (missing.remove(entry.path()) || missing.remove(entry.name())) {
                add(entry);
                if (entry.isFolder()) {
                    drive.listAll(folder, entry.path(), true).forEach(this::add);
                }
            }
        });
        if (!missing.isEmpty()) {
            throw FILE_NOT_FOUND.because("there is no file or folder '" + missing.iterator().next() + "'");
        }
    }

    /**
     * Writes the archive, with ZIP64 where needed. Checks the caller's rights to each file before reading it.
     * {@code beforeEnd} runs after the last file; if it throws, the archive stays incomplete.
     */
    public void writeTo(OutputStream out, Runnable beforeEnd) throws IOException {
        try (Output zip = new Output(new BufferedOutputStream(out))) {
            zip.setLevel(Deflater.NO_COMPRESSION);  // most large files are compressed already
            for (Item item : items) {
                write(item, zip);
            }
            beforeEnd.run();
            zip.finish();
            zip.flush();
        } catch (ZipException e) {
            throw new IllegalStateException("invalid zip entry", e);  // an IOException means that the client left
        }
    }

    @Override
    public void close() {
        memory.release(drive.caller().client(), usedBytes);
        usedBytes = 0;
    }

    private void add(Entry entry) {
        drive.admission().requireNotCancelled();  // nothing is sent yet
        String path = entry.path();
        String name = names.assign(path, suffix(entry));  // numbers for equal names can make it much longer
        reserve(ENTRY_BYTES + CHARACTER_BYTES * Math.max(path.length(), name.length()));
        items.add(new Item(path, name, entry.storedAt()));
    }

    private void reserve(int bytes) {
        memory.acquire(drive.caller().client(), usedBytes, bytes);
        usedBytes += bytes;
    }

    private void write(Item item, Output zip) throws IOException {
        ZipArchiveEntry entry = new IdentityEntry(item.name());
        if (entry.isDirectory()) {
            zip.begin(entry, item.createdAt(), UnixStat.DIR_FLAG | UnixStat.DEFAULT_DIR_PERM, 0);
        } else {
            OpenFile file = drive.open(folder.resolve(item.path()), Optional.empty());
            FileVersion version = file.version();
            long size = version.object().size();
            zip.begin(entry, version.modifiedAt(), UnixStat.FILE_FLAG | (version.isExecutable() ? 0755 : 0644), size);
            try (RangeReader all = file.object().openRange(0, size)) {
                all.writeTo(zip);
            }
        }
        zip.closeArchiveEntry();
    }

    /** Returns {@code .gz} or the like for a file with a Content-Encoding, because its bytes stay encoded. */
    private static String suffix(Entry entry) {
        String suffix = entry.version().flatMap(version -> version.object().label().contentEncoding())
                .map(encodings -> "." + LowerCase.of(encodings).replaceAll("[, ]+", ".")
                        .replaceAll("(x-)?gzip", "gz").replace("zstd", "zst")).orElse("");
        return entry.name().endsWith(suffix) ? "" : suffix;
    }

    /** The library has a map of all entries. Names with equal hash codes would make it take quadratic time. */
    static final class IdentityEntry extends ZipArchiveEntry {
        IdentityEntry(String name) {
            super(name);
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }
    }

    /** Closing only frees native memory. The usual close would make an archive look complete after a failure. */
    private static final class Output extends ZipArchiveOutputStream {
        Output(OutputStream out) {
            super(out);
        }

        void begin(ZipArchiveEntry entry, Instant modifiedAt, int mode, long size) throws IOException {
            entry.setLastModifiedTime(FileTime.from(modifiedAt));
            entry.setUnixMode(mode);
            entry.setSize(size);
            entry.setCompressedSize(size + size / 100);  // an upper bound, by which the library decides on ZIP64
            putArchiveEntry(entry);
        }

        @Override
        public void close() {
            def.end();
        }
    }
}
