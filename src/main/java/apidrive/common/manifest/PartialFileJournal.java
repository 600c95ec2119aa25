package apidrive.common.manifest;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

import apidrive.common.wire.Digest;

/**
 * Records which chunks a partial file contains. A header with the manifest's fingerprint is followed by 16 bytes per
 * chunk, appended after the chunk was written. A torn last record is truncated. The file is locked while it is open.
 */
final class PartialFileJournal implements Closeable {
    private static final byte[] MAGIC = "apidrive get 1\n\0".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER_BYTES = MAGIC.length + Digest.BYTES;
    private static final int RECORD_BYTES = 4 * Integer.BYTES;
    private static final int READ_BYTES = RECORD_BYTES * 4_096;

    /** Receives one record; {@code crc} is the chunk's CRC-32C, or 0 if the manifest can verify the chunk. */
    interface Reader {
        void record(int order, int size, int crc) throws IOException;
    }

    private final FileChannel channel;
    private boolean isResumed;

    private PartialFileJournal(FileChannel channel) {
        this.channel = channel;
    }

    /** Opens or creates the journal; fails if another process has locked it or the file is not a journal. */
    static PartialFileJournal open(Path path, Digest fingerprint) throws IOException {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        PartialFileJournal journal = new PartialFileJournal(channel);
        try {
            if (!tryLock(channel)) {
                throw new IOException("another get is writing this file: " + path + " is locked");
            }
            journal.begin(path, fingerprint);
            return journal;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Whether it was left by an interrupted run for the same chunks. */
    boolean isResumed() {
        return isResumed;
    }

    /** Reads every complete record in the order written, then truncates the rest. */
    void forEach(Reader reader) throws IOException {
        long validBytes = HEADER_BYTES;
        ByteBuffer buffer = ByteBuffer.allocate(READ_BYTES);
        boolean torn = false;
        while (!torn && channel.read(buffer.clear(), validBytes) > 0) {
            buffer.flip();
            torn = buffer.remaining() < RECORD_BYTES;
            while (!torn && buffer.remaining() >= RECORD_BYTES) {
                int check = crc(buffer.array(), buffer.position(), RECORD_BYTES - Integer.BYTES);
                int order = buffer.getInt();
                int size = buffer.getInt();
                int crc = buffer.getInt();
                torn = buffer.getInt() != check;
                if (!torn) {
                    reader.record(order, size, crc);
                    validBytes += RECORD_BYTES;
                }
            }
        }
        channel.truncate(validBytes);
        channel.position(validBytes);
    }

    synchronized void append(int order, int size, int crc) throws IOException {
        ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES).putInt(order).putInt(size).putInt(crc);
        record.putInt(crc(record.array(), 0, RECORD_BYTES - Integer.BYTES)).flip();
        while (record.hasRemaining()) {
            channel.write(record);
        }
    }

    static int crc(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    private void begin(Path path, Digest fingerprint) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).put(MAGIC).put(fingerprint.bytes()).flip();
        ByteBuffer found = ByteBuffer.allocate(HEADER_BYTES);
        channel.read(found, 0);
        found.flip();
        isResumed = header.equals(found);
        if (isResumed) {
            return;
        }
        int compared = Math.min(found.remaining(), MAGIC.length);  // a run may have died while writing the header
        if (!found.slice(0, compared).equals(ByteBuffer.wrap(MAGIC, 0, compared))) {
            throw new IOException(path + " is in the way: it was not left by an interrupted get");
        }
        channel.truncate(0);
        channel.write(header, 0);
        channel.position(HEADER_BYTES);
    }
}
