package apidrive.common.gate;

import static apidrive.common.gate.RequestClass.ADMIN;
import static apidrive.common.gate.RequestClass.HEAVY;
import static apidrive.common.gate.RequestClass.LIGHT;
import static apidrive.common.gate.RequestClass.PASSWORD;
import static apidrive.common.gate.RequestClass.TRANSFER;

import java.util.stream.Stream;

import apidrive.common.config.NodeConfig;

/**
 * How a node divides its heap among requests. From 256 MiB on, all places, their queues and the cache fit the heap.
 * From 1 GiB on, the connections, the zip files and the node's own objects fit too, even if all are at their limits.
 *
 * @param heapBytes           the largest size of the heap
 * @param cacheBytes          the part of it that caches chunks
 * @param databaseConnections the connections to the directory
 */
public record GateLimits(long heapBytes, long cacheBytes, int processors, int databaseConnections) {
    /** How many Argon2 hashes, of 19 MiB each, a node computes at a time. */
    public static final int PASSWORD_HASHES = 2;
    /** The most transfers with any heap. Each has a thread. */
    public static final int MAX_TRANSFERS = 1_024;
    /** The heap of a request that waits with its thread but without a place, in bytes. */
    public static final int WAITING_ROUTE_BYTES = 48 << 10;
    /** The node's own objects, its jobs, and the password hashes. */
    static final long NODE_BYTES = 112 << 20;

    private static final long MAX_WAITING_BYTES = 128 << 20;  // about 2,000 requests, which may each have a thread
    private static final int PASSWORD_PLACES = 64;  // most of them wait for a hash or an identity provider

    /** Returns the limits for the heap and the processors of this process. */
    public static GateLimits of(NodeConfig config) {
        Runtime java = Runtime.getRuntime();
        return new GateLimits(java.maxMemory(), config.chunks().cacheBytes(), java.availableProcessors(),
                config.directory().pool());
    }

    /**
     * Returns how many requests of a class run at a time. Transfers get the memory that the other classes leave, and
     * at least a quarter of the heap outside the cache.
     */
    public int places(RequestClass type) {
        long uncached = heapBytes - cacheBytes;
        long bytes = uncached - NODE_BYTES - waitingBytes() - connectionBytes() - zipBytes();
        return switch (type) {
            case LIGHT -> fitting(LIGHT, bytes / 5, 12, Math.max(96, 16 * processors));
            case HEAVY -> fitting(HEAVY, bytes / 6, 2, Math.min(2 * processors, databaseConnections / 2));
            case PASSWORD -> PASSWORD_PLACES;
            case ADMIN -> fitting(ADMIN, bytes / 10, 12, 96);
            case TRANSFER -> fitting(TRANSFER,
                    Math.max(bytes - bytesOf(LIGHT, HEAVY, PASSWORD, ADMIN), uncached / 4), 20, MAX_TRANSFERS);
        };
    }

    /** How many requests may wait for the places of one class. */
    public int queueLength() {
        return (int) (waitingBytes() / WAITING_ROUTE_BYTES);
    }

    /** The heap for all requests without a place: those in the queues, and those that wait for their clients. */
    public long waitingBytes() {
        return Math.min(MAX_WAITING_BYTES, heapBytes / 8);
    }

    /** The heap for open connections and their headers. */
    public long connectionBytes() {
        return heapBytes / 8;
    }

    /** The heap for the names in all zip files that the node is sending. */
    public long zipBytes() {
        return heapBytes / 8;
    }

    private long bytesOf(RequestClass... types) {
        return Stream.of(types).mapToLong(type -> (long) places(type) * type.heapBytes()).sum();
    }

    private static int fitting(RequestClass type, long bytes, int min, int max) {
        return (int) Math.max(min, Math.min(max, bytes / type.heapBytes()));
    }
}
