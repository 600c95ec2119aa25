package apidrive.common.manifest;

import java.net.URI;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/**
 * The chunks of one file. A chunk's {@code order} is its index, from 0 without gaps. Immutable; uses about 80 bytes
 * per chunk.
 */
public final class Manifest {
    static final int UNKNOWN_SIZE = -1;
    private static final int ID_VERSION_OF_DERIVED = 8;

    private final String name;
    private final long[] ids;         // two per chunk
    private final int[] sizes;        // UNKNOWN_SIZE if not given
    private final byte[] digests;     // Digest.BYTES per chunk; zeros if not given
    private final BitSet digested;
    private final int[] firstUrl;     // each chunk's start index in urls, followed by the total count
    private final int[] urls;         // indices into the list of endpoints
    private final List<URI> endpoints;

    Manifest(String name, long[] ids, int[] sizes, byte[] digests, BitSet digested, int[] firstUrl, int[] urls,
            List<URI> endpoints) {
        this.name = name;
        this.ids = ids;
        this.sizes = sizes;
        this.digests = digests;
        this.digested = digested;
        this.firstUrl = firstUrl;
        this.urls = urls;
        this.endpoints = List.copyOf(endpoints);
    }

    /** The file name as written in the manifest. Untrusted: see {@link apidrive.common.name.FileName}. */
    public String name() {
        return name;
    }

    /** How many chunks the file has; 0 for an empty file. */
    public int count() {
        return sizes.length;
    }

    public ChunkId id(int order) {
        return new ChunkId(new UUID(ids[2 * order], ids[2 * order + 1]));
    }

    /** The chunk's size in bytes, 0 to 65,536; empty if the manifest omits it. */
    public OptionalInt size(int order) {
        return sizes[order] == UNKNOWN_SIZE ? OptionalInt.empty() : OptionalInt.of(sizes[order]);
    }

    /** The chunk's SHA-256; empty when the manifest does not say. */
    public Optional<Digest> digest(int order) {
        return digested.get(order) ? Optional.of(Digest.ofBytes(
                Arrays.copyOfRange(digests, Digest.BYTES * order, Digest.BYTES * (order + 1)))) : Optional.empty();
    }

    /** The distinct retrieve endpoints of all chunks. */
    public List<URI> endpoints() {
        return endpoints;
    }

    /** The chunk's endpoints as distinct indices into {@link #endpoints}, in manifest order. */
    public int[] endpointsOf(int order) {
        return Arrays.copyOfRange(urls, firstUrl[order], firstUrl[order + 1]);
    }

    /** The number of copies that the manifest lists, of all chunks together. */
    public int listedCopies() {
        return firstUrl[count()];
    }

    /** The chunk's distinct retrieve URLs, in manifest order. */
    public List<URI> urls(int order) {
        List<URI> found = new ArrayList<>();
        for (int index : endpointsOf(order)) {
            found.add(endpoints.get(index));
        }
        return found;
    }

    /** Whether all chunk sizes are known, and therefore all offsets in the file. */
    public boolean isSized() {
        return Arrays.stream(sizes).noneMatch(size -> size == UNKNOWN_SIZE);
    }

    /** The sum of the known chunk sizes: the file's length if {@link #isSized()}. */
    public long length() {
        return Arrays.stream(sizes).filter(size -> size != UNKNOWN_SIZE).asLongStream().sum();
    }

    /** Whether {@link #accepts} can detect corrupt bytes, using a digest or an id derived from one. */
    public boolean isVerifiable(int order) {
        return digested.get(order) || isDerived(order);
    }

    /** Whether the bytes match the chunk's size, digest and derived id, as far as the manifest has them. */
    public boolean accepts(int order, byte[] data) {
        if (sizes[order] != UNKNOWN_SIZE && sizes[order] != data.length) {
            return false;
        }
        if (!isVerifiable(order)) {
            return true;
        }
        Digest digest = Digest.of(data);
        return (!isDerived(order) || ChunkId.of(digest).equals(id(order)))
                && digest(order).map(digest::equals).orElse(true);
    }

    /** A hash that is equal for manifests of the same chunks, whatever their URLs. */
    Digest fingerprint() {
        MessageDigest sha256 = Digest.begin("SHA-256");
        ByteBuffer entry = ByteBuffer.allocate(ChunkId.BYTES + Integer.BYTES);
        for (int order = 0; order < sizes.length; order++) {
            entry.clear().putLong(ids[2 * order]).putLong(ids[2 * order + 1]).putInt(sizes[order]);
            sha256.update(entry.array());
        }
        return Digest.ofBytes(sha256.digest());
    }

    private boolean isDerived(int order) {
        return (ids[2 * order] >>> 12 & 0xF) == ID_VERSION_OF_DERIVED;
    }
}
