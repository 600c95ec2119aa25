package apidrive.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/**
 * The index of a restore point: an entry of 48 bytes for each segment, sorted by key and number. Each entry ends with
 * its CRC-32, so a damaged or half-written entry costs only its own segment. Thread-safe.
 */
final class Index implements Closeable {
    private static final int ENTRY_BYTES = 48;
    private static final int CHECKED_BYTES = ENTRY_BYTES - Integer.BYTES;

    /** Says which pack has a segment. {@code itemBytes} is the size of the segment's whole item. */
    record Entry(UUID key, int number, long itemBytes, UUID pack) {
        /** Compares as PostgreSQL sorts UUIDs: by their unsigned bytes. */
        int compareTo(UUID otherKey, int otherNumber) {
            int high = Long.compareUnsigned(key.getMostSignificantBits(), otherKey.getMostSignificantBits());
            int low = Long.compareUnsigned(key.getLeastSignificantBits(), otherKey.getLeastSignificantBits());
            return high != 0 ? high : low != 0 ? low : Integer.compare(number, otherNumber);
        }

        byte[] encode() {
            ByteBuffer out = ByteBuffer.allocate(ENTRY_BYTES).putLong(key.getMostSignificantBits())
                    .putLong(key.getLeastSignificantBits()).putInt(number).putLong(itemBytes)
                    .putLong(pack.getMostSignificantBits()).putLong(pack.getLeastSignificantBits());
            return out.putInt(checksum(out.array())).array();
        }
    }

    private final FileChannel file;
    private final long entries;

    Index(Path path) throws IOException {
        this.file = FileChannel.open(path);
        this.entries = file.size() / ENTRY_BYTES;
    }

    /** Searches by bisection, and steps over damaged entries. */
    Optional<Entry> find(UUID key, int number) throws IOException {
        long low = 0;
        long high = entries;
        while (low < high) {
            long middle = (low + high) >>> 1;
            long position = middle;
            Optional<Entry> entry = read(position);
            while (entry.isEmpty() && ++position < high) {
                entry = read(position);
            }
            int order = entry.map(found -> found.compareTo(key, number)).orElse(1);
            if (order == 0) {
                return entry;
            } else if (order < 0) {
                low = position + 1;
            } else {
                high = middle;
            }
        }
        return Optional.empty();
    }

    /** Passes the intact entries to {@code visitor}, and returns their number. */
    long readAll(Consumer<Entry> visitor) throws IOException {
        long intact = 0;
        for (long position = 0; position < entries; position++) {
            Optional<Entry> entry = read(position);
            entry.ifPresent(visitor);
            intact += entry.isPresent() ? 1 : 0;
        }
        return intact;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private Optional<Entry> read(long position) throws IOException {
        ByteBuffer in = ByteBuffer.allocate(ENTRY_BYTES);
        while (in.hasRemaining()) {
            if (file.read(in, position * ENTRY_BYTES + in.position()) < 0) {
                return Optional.empty();
            }
        }
        in.flip();
        Entry entry = new Entry(new UUID(in.getLong(), in.getLong()), in.getInt(), in.getLong(),
                new UUID(in.getLong(), in.getLong()));
        return in.getInt() == checksum(in.array()) ? Optional.of(entry) : Optional.empty();
    }

    private static int checksum(byte[] entry) {
        CRC32 crc = new CRC32();
        crc.update(entry, 0, CHECKED_BYTES);
        return (int) crc.getValue();
    }
}
