package apidrive.client.chunks;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;

import apidrive.common.wire.ChunkId;

/**
 * Records which servers acknowledged which chunks of a file. A header lists the servers; then each copy takes 44
 * bytes. Opening the journal drops a torn last record, and the copies on servers that the command no longer uses. The
 * file is locked while it is open. Thread-safe.
 */
public final class PutJournal implements Closeable {
    private static final byte[] MAGIC = "apidrive put 1\n\0".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER_BYTES = MAGIC.length + Integer.BYTES;
    private static final int MAX_NAMES_BYTES = 16 << 20;
    private static final int RECORD_BYTES = 3 * Integer.BYTES + 2 * ChunkId.BYTES;
    private static final int READ_BYTES = RECORD_BYTES * 2_048;
    private static final Duration MAX_AGE = Duration.ofDays(7);  // well below the usual lease of 30 days
    private static final int ACK_LONGS = 3;

    private final Path path;
    private final FileChannel channel;
    private final List<String> servers;
    private final long[] derived;  // the id of each chunk, as two longs
    private final long[][] copies; // per chunk: server, assigned id, server, assigned id, ...
    private boolean deleteOnClose = true;

    private PutJournal(Path path, FileChannel channel, List<String> servers, int count) {
        this.path = path;
        this.channel = channel;
        this.servers = servers;
        this.derived = new long[2 * count];
        this.copies = new long[count][];
    }

    /** Receives the recorded copies of a chunk. */
    interface CopyListener {
        void onCopy(int server, ChunkId assignedId);
    }

    /** Opens or creates the journal for a file of {@code count} chunks; fails if another process has locked it. */
    public static PutJournal open(Path path, List<String> servers, int count, Instant now) throws IOException {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        try {
            if (channel.tryLock() == null) {
                throw new OverlappingFileLockException();
            }
            PutJournal journal = new PutJournal(path, channel, servers, count);
            journal.recover(now);
            return journal;
        } catch (OverlappingFileLockException e) {
            channel.close();
            throw new IOException("another put is storing this file: " + path + " is locked", e);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Passes the recorded copies of a chunk to {@code listener}, unless the id of the chunk has changed. */
    void replay(int order, ChunkId id, CopyListener listener) {
        long[] known = copies[order];
        if (known != null && hasDerivedId(order, id)) {
            for (int i = 0; i < known.length; i += ACK_LONGS) {
                listener.onCopy((int) known[i], new ChunkId(new UUID(known[i + 1], known[i + 2])));
            }
        }
    }

    /** Records one copy. {@code derivedId} comes from the bytes, {@code assignedId} from the server. */
    synchronized void append(int order, int server, ChunkId derivedId, ChunkId assignedId) throws IOException {
        ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES).putInt(order).putInt(server).put(derivedId.toRfc())
                .put(assignedId.toRfc());
        record.putInt(crc(record.array(), RECORD_BYTES - Integer.BYTES)).flip();
        while (record.hasRemaining()) {
            channel.write(record);
        }
        deleteOnClose = false;
    }

    /** Marks the put as complete, so that closing deletes the journal. */
    public synchronized void discard() {
        deleteOnClose = true;
    }

    /** Closes the file, and deletes it if it is discarded or has no records. */
    @Override
    public synchronized void close() throws IOException {
        if (deleteOnClose) {
            Files.deleteIfExists(path);  // still locked, so this cannot be the journal of another process
        }
        channel.close();
    }

    private void recover(Instant now) throws IOException {
        ByteBuffer header = read(channel, 0, HEADER_BYTES);
        int compared = Math.min(header.remaining(), MAGIC.length);
        if (!header.slice(0, compared).equals(ByteBuffer.wrap(MAGIC, 0, compared))) {
            throw new IOException(path + " already exists and is not the journal of an interrupted put");
        }
        int length = header.remaining() == HEADER_BYTES ? header.getInt(MAGIC.length) : -1;
        if (length < 0 || length > MAX_NAMES_BYTES || channel.size() < HEADER_BYTES + length) {
            rewrite(now);
            return;
        }
        ByteBuffer names = read(channel, HEADER_BYTES, length);
        List<String> lines = List.of(StandardCharsets.UTF_8.decode(names).toString().split("\n"));
        if (lines.isEmpty() || !isRecent(lines.get(0), now)) {
            rewrite(now);
            return;
        }
        List<String> known = lines.subList(1, lines.size());
        long end = load(HEADER_BYTES + length, known);
        deleteOnClose = end == HEADER_BYTES + length;
        channel.truncate(end);
        channel.position(end);
        if (!known.equals(servers)) {
            rewrite(Instant.parse(lines.get(0)));
        }
    }

    /** Whether the text is a valid time close to {@code now}. */
    private static boolean isRecent(String timestamp, Instant now) {
        try {
            Instant time = Instant.parse(timestamp);
            return !time.isBefore(now.minus(MAX_AGE)) && time.isBefore(now.plus(MAX_AGE));
        } catch (DateTimeParseException _) {
            return false;
        }
    }

    /** Reads records up to the first damaged one; returns the position after the last valid one. */
    private long load(long from, List<String> known) throws IOException {
        long position = from;
        while (true) {
            ByteBuffer buffer = read(channel, position, READ_BYTES);
            if (buffer.remaining() < RECORD_BYTES) {
                return position;
            }
            while (buffer.remaining() >= RECORD_BYTES) {
                byte[] record = new byte[RECORD_BYTES];
                buffer.get(record);
                ByteBuffer fields = ByteBuffer.wrap(record);
                if (fields.getInt(RECORD_BYTES - Integer.BYTES) != crc(record, RECORD_BYTES - Integer.BYTES)) {
                    return position;
                }
                int order = fields.getInt();
                int server = fields.getInt();
                String name = server >= 0 && server < known.size() ? known.get(server) : "";
                remember(order, servers.indexOf(name), fields.getLong(), fields.getLong(), fields.getLong(),
                        fields.getLong());
                position += RECORD_BYTES;
            }
        }
    }

    private void remember(int order, int server, long high, long low, long assignedHigh, long assignedLow) {
        if (order < 0 || order >= copies.length || server < 0) {
            return;
        }
        long[] known = copies[order];
        if (known == null || derived[2 * order] != high || derived[2 * order + 1] != low) {
            known = new long[0];  // the first copy, or the file has changed since the others were stored
        }
        for (int i = 0; i < known.length; i += ACK_LONGS) {
            if (known[i] == server) {
                return;
            }
        }
        derived[2 * order] = high;
        derived[2 * order + 1] = low;
        copies[order] = Arrays.copyOf(known, known.length + ACK_LONGS);
        copies[order][known.length] = server;
        copies[order][known.length + 1] = assignedHigh;
        copies[order][known.length + 2] = assignedLow;
    }

    /** Rewrites the file from the records in memory. */
    private void rewrite(Instant startedAt) throws IOException {
        byte[] names = (startedAt + "\n" + String.join("\n", servers)).getBytes(StandardCharsets.UTF_8);
        channel.truncate(0);
        channel.position(0);
        channel.write(ByteBuffer.allocate(HEADER_BYTES + names.length).put(MAGIC).putInt(names.length)
                .put(names).flip());
        for (int order = 0; order < copies.length; order++) {
            long[] known = copies[order] == null ? new long[0] : copies[order];
            ChunkId derivedId = new ChunkId(new UUID(derived[2 * order], derived[2 * order + 1]));
            for (int i = 0; i < known.length; i += ACK_LONGS) {
                append(order, (int) known[i], derivedId, new ChunkId(new UUID(known[i + 1], known[i + 2])));
            }
        }
    }

    private boolean hasDerivedId(int order, ChunkId id) {
        return derived[2 * order] == id.uuid().getMostSignificantBits()
                && derived[2 * order + 1] == id.uuid().getLeastSignificantBits();
    }

    private static ByteBuffer read(FileChannel channel, long from, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining() && channel.read(buffer, from + buffer.position()) > 0) {
            continue;
        }
        return buffer.flip();
    }

    private static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
