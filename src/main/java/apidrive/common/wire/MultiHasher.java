package apidrive.common.wire;

import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinTask;

/**
 * Computes several hashes of the same bytes, each of them once. Not thread-safe.
 *
 * <p>The first 256 KiB are hashed in the caller's thread. After that, the JVM's common pool hashes one block while the
 * caller fills the next. So a hasher has two blocks of memory, and at most one task per algorithm in the pool, which
 * leaves room for other uploads. The caller itself runs a task that no thread has begun when it needs the result.
 */
public final class MultiHasher {
    private static final int BLOCK_BYTES = 256 << 10;  // half a millisecond of MD5, much more than a hand-over costs

    private final Map<String, MessageDigest> digests = new HashMap<>();
    private final Map<String, byte[]> results = new HashMap<>();
    private List<? extends ForkJoinTask<?>> running = List.of();
    private byte[] filling;
    private byte[] hashing;
    private int filled;
    private long bytes;

    /** Adds a new digest, unless its algorithm is there already. Must be called before the first byte. */
    public void add(MessageDigest digest) {
        if (bytes > 0) {
            throw new IllegalStateException(digest.getAlgorithm() + " would miss " + bytes + " bytes");
        }
        digests.putIfAbsent(digest.getAlgorithm(), digest);
    }

    /** Adds the next bytes. The caller may change the array afterwards. */
    public void update(byte[] data, int offset, int length) {
        bytes += length;
        if (bytes <= BLOCK_BYTES || digests.isEmpty()) {
            digests.values().forEach(digest -> digest.update(data, offset, length));
            return;
        }
        int done = 0;
        while (done < length) {
            if (filling == null) {
                filling = new byte[BLOCK_BYTES];
            }
            int count = Math.min(length - done, BLOCK_BYTES - filled);
            System.arraycopy(data, offset + done, filling, filled, count);
            filled += count;
            done += count;
            if (filled == BLOCK_BYTES) {
                handOver();
            }
        }
    }

    /** Returns the number of bytes so far. */
    public long bytes() {
        return bytes;
    }

    /** Returns the hash with an algorithm that was added, as Java names it. No bytes may follow. */
    public byte[] digest(String algorithm) {
        catchUp();
        return results.computeIfAbsent(algorithm, name -> digests.get(name).digest());
    }

    /** Like {@link #digest}, but empty if the algorithm was not added. */
    public Optional<byte[]> digestIfAdded(String algorithm) {
        return Optional.of(algorithm).filter(digests::containsKey).map(this::digest);
    }

    /** Returns an independent copy of the current state, without the blocks. */
    public MultiHasher copy() {
        catchUp();
        MultiHasher copy = new MultiHasher();
        try {
            for (MessageDigest digest : digests.values()) {
                copy.add((MessageDigest) digest.clone());
            }
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("Java cannot copy its digests", e);
        }
        copy.bytes = bytes;
        return copy;
    }

    private void handOver() {
        awaitRunning();
        byte[] block = filling;
        running = digests.values().stream().map(digest -> ForkJoinTask.adapt(() -> digest.update(block)).fork())
                .toList();
        filling = hashing;
        hashing = block;
        filled = 0;
    }

    private void catchUp() {
        awaitRunning();
        if (filled > 0) {
            digests.values().forEach(digest -> digest.update(filling, 0, filled));
            filled = 0;
        }
    }

    /** Begins with the last task, because a thread can take back only the one at the top of its queue. */
    private void awaitRunning() {
        for (int i = running.size() - 1; i >= 0; i--) {
            running.get(i).join();
        }
        running = List.of();
    }
}
