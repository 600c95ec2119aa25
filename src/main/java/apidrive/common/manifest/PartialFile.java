package apidrive.common.manifest;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.BitSet;

import apidrive.common.name.FileName;
import apidrive.common.os.Fsync;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;

/**
 * A file assembled from chunks that arrive in any order. Chunks are written in place to {@code TARGET.part} and
 * recorded in {@code TARGET.part.journal}; the file is renamed when complete. Chunks from an interrupted run are
 * verified and reused. Thread-safe.
 */
public final class PartialFile implements Closeable {
    private static final String PART = ".part";
    private static final String JOURNAL = ".journal";
    private static final String COMPACT = ".whole";

    private final Manifest manifest;
    private final Path target;
    private final Path part;
    private final Path journalPath;
    private final PartialFileJournal journal;
    private final FileChannel channel;
    private final WriteBehind writeBehind;
    private final long[] positions;  // null while sizes are unknown: then chunk i starts at i × 65,536
    private final int[] sizes;
    private final BitSet written = new BitSet();
    private long writtenBytes;

    private PartialFile(Manifest manifest, Path target, Path part, Path journalPath, PartialFileJournal journal,
            FileChannel channel) {
        this.manifest = manifest;
        this.target = target;
        this.part = part;
        this.journalPath = journalPath;
        this.journal = journal;
        this.channel = channel;
        this.writeBehind = new WriteBehind(channel);
        this.sizes = new int[manifest.count()];
        this.positions = manifest.isSized() ? positions(manifest) : null;
    }

    /** Starts or resumes the file; fails if unrelated files already have the temporary names. */
    public static PartialFile open(Manifest manifest, Path target) throws IOException {
        Path part = partOf(target);
        Path journalPath = part.resolveSibling(part.getFileName() + JOURNAL);
        if (Files.exists(part, LinkOption.NOFOLLOW_LINKS) && !Files.exists(journalPath, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(part + " is in the way: it was not left by an interrupted get");
        }
        PartialFileJournal journal = PartialFileJournal.open(journalPath, manifest.fingerprint());
        try {
            FileChannel channel = FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.READ,
                    StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            PartialFile file = new PartialFile(manifest, target, part, journalPath, journal, channel);
            if (journal.isResumed()) {
                journal.forEach(file::recover);
            } else {
                channel.truncate(0);
            }
            return file;
        } catch (IOException e) {
            journal.close();
            throw e;
        }
    }

    public synchronized boolean has(int order) {
        return written.get(order);
    }

    /** The number of chunks written. */
    public synchronized int writtenChunks() {
        return written.cardinality();
    }

    /** The number of bytes written. */
    public synchronized long writtenBytes() {
        return writtenBytes;
    }

    /** Writes a chunk that the caller has checked with {@link Manifest#accepts}. Idempotent. */
    public void write(int order, byte[] data) throws IOException {
        if (has(order)) {
            return;
        }
        ByteBuffer buffer = ByteBuffer.wrap(data);
        long position = position(order);
        while (buffer.hasRemaining()) {
            position += channel.write(buffer, position);
        }
        writeBehind.recordWrite(data.length);
        journal.append(order, data.length, crc(order, data));
        markWritten(order, data.length);
    }

    /**
     * Makes the complete file durable under its final name and deletes the temporary files. Throws
     * {@link FileAlreadyExistsException} if the target exists and {@code replace} is false.
     */
    public void finish(boolean replace) throws IOException {
        if (writtenChunks() != manifest.count()) {
            throw new IllegalStateException("chunks are missing");
        }
        Path whole = part;
        if (isCompact()) {
            channel.truncate(Arrays.stream(sizes).asLongStream().sum());
            writeBehind.finish();
        } else {
            whole = copyWithoutGaps();
        }
        rename(whole, replace);
        Files.deleteIfExists(part);
        Files.delete(journalPath);
    }

    @Override
    public void close() throws IOException {
        try (journal; channel) {
            writeBehind.close();
        }
    }

    /** A name that leaves no room for the suffixes is replaced by its digest. */
    private static Path partOf(Path target) {
        byte[] name = target.getFileName().toString().getBytes(StandardCharsets.UTF_8);
        boolean hasRoom = name.length + (PART + JOURNAL).length() <= FileName.MAX_LOCAL_BYTES;
        return target.resolveSibling((hasRoom ? target.getFileName() : Digest.of(name)) + PART);
    }

    private static long[] positions(Manifest manifest) {
        long[] positions = new long[manifest.count()];
        long next = 0;
        for (int order = 0; order < positions.length; order++) {
            positions[order] = next;
            next += manifest.size(order).getAsInt();
        }
        return positions;
    }

    private long position(int order) {
        return positions != null ? positions[order] : (long) order * Chunk.MAX_BYTES;
    }

    private int crc(int order, byte[] data) {
        return manifest.isVerifiable(order) ? 0 : PartialFileJournal.crc(data, 0, data.length);
    }

    private synchronized void markWritten(int order, int size) {
        if (!written.get(order)) {
            written.set(order);
            sizes[order] = size;
            writtenBytes += size;
        }
    }

    /** Reuses a chunk listed in the journal if its bytes are intact. */
    private void recover(int order, int size, int crc) throws IOException {
        if (order < 0 || order >= sizes.length || size < 0 || size > Chunk.MAX_BYTES || written.get(order)) {
            return;
        }
        byte[] data = new byte[size];
        if (read(position(order), data) && manifest.accepts(order, data) && crc(order, data) == crc) {
            markWritten(order, size);
        }
    }

    private boolean read(long from, byte[] data) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(data);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, from + buffer.position()) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether there are no gaps between the chunks. */
    private boolean isCompact() {
        return positions != null
                || Arrays.stream(sizes, 0, Math.max(0, sizes.length - 1)).allMatch(size -> size == Chunk.MAX_BYTES);
    }

    /** Copies the chunks without the gaps. Moving them in place would make the partial file impossible to resume. */
    private Path copyWithoutGaps() throws IOException {
        Path whole = part.resolveSibling(part.getFileName() + COMPACT);
        Files.deleteIfExists(whole);
        try (FileChannel out = FileChannel.open(whole, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int order = 0; order < sizes.length; order++) {
                byte[] data = new byte[sizes[order]];
                read(position(order), data);
                ByteBuffer buffer = ByteBuffer.wrap(data);
                while (buffer.hasRemaining()) {
                    out.write(buffer);
                }
            }
            out.force(true);
        }
        return whole;
    }

    private void rename(Path whole, boolean replace) throws IOException {
        if (!replace && Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        Files.move(whole, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        try {
            Fsync.folder(target.toAbsolutePath().getParent());
        } catch (IOException _) {
            // some network file systems cannot flush a folder; the file itself is durable
        }
    }
}
