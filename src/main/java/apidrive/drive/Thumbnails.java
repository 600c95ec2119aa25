package apidrive.drive;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNSUPPORTED_MEDIA_TYPE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.common.batch.Bulkhead;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.object.read.OpenObject;
import apidrive.object.read.RangeReader;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** Makes thumbnails, a few at a time. Caches them only in memory, because they may be private. Thread-safe. */
public final class Thumbnails {
    private static final List<Long> SIZES = List.of(96L, 640L, 1_280L);
    private static final Set<String> MEDIA_TYPES = Set.of("image/jpeg", "image/png", "image/gif");
    /** A decoder can need three times the size of its file. */
    private static final long MAX_FILE_BYTES = Math.min(24 << 20, Runtime.getRuntime().maxMemory() / 16);
    private static final long CACHE_BYTES = Runtime.getRuntime().maxMemory() / 32;
    private static final int CACHE_ENTRY_BYTES = 512;
    private static final int MAX_RUNNING = 2;

    /** Equal private files have different roots, so a quick answer reveals nothing about other people's files. */
    private record Key(Digest root, String tag, long size) {
    }

    private final Bulkhead decoderLimit = new Bulkhead(MAX_RUNNING, "too many thumbnails are waiting");
    private final Cache<Key, Optional<Thumbnail>> cache = Caffeine.newBuilder().maximumWeight(CACHE_BYTES)
            .weigher((Key key, Optional<Thumbnail> value) ->
                    CACHE_ENTRY_BYTES + value.map(thumbnail -> thumbnail.bytes().length).orElse(0))
            .executor(Runnable::run).build();

    /** Whether a file is likely to have a thumbnail, judging by its media type and size. */
    public static boolean isLikely(StoredObject file) {
        return MEDIA_TYPES.contains(file.label().mediaType()) && file.size() <= MAX_FILE_BYTES;
    }

    /** Returns the smallest size of thumbnails that has this many pixels on a side, or else the largest. */
    public static long sizeFor(long pixels) {
        return SIZES.stream().filter(size -> size >= pixels).findFirst().orElse(SIZES.get(SIZES.size() - 1));
    }

    /**
     * Returns the thumbnail of a file that the caller was allowed to open. Throws MALFORMED, UNSUPPORTED_MEDIA_TYPE
     * and BUSY.
     *
     * @param size the maximum width and height in pixels
     */
    public Thumbnail of(OpenObject file, long size) {
        if (!SIZES.contains(size)) {
            throw MALFORMED.because("the size of a thumbnail is 96, 640 or 1280");
        }
        if (file.object().size() > MAX_FILE_BYTES) {
            throw UNSUPPORTED_MEDIA_TYPE.because("this file is too large for a thumbnail");
        }
        file.reportRead();
        Key key = new Key(file.object().root(), file.object().tag(), size);
        Optional<Thumbnail> thumbnail = cache.getIfPresent(key);
        if (thumbnail == null) {
            thumbnail = decoderLimit.run(() -> decodeOnce(key, file));
        }
        return thumbnail.orElseThrow(() -> UNSUPPORTED_MEDIA_TYPE.because(
                "this file is not a JPEG, PNG or GIF picture, or it is too large for a thumbnail"));
    }

    /** Decodes outside the cache, whose lock would make requests for other pictures wait. */
    private Optional<Thumbnail> decodeOnce(Key key, OpenObject file) {
        Optional<Thumbnail> thumbnail = cache.getIfPresent(key);
        if (thumbnail == null) {
            thumbnail = Thumbnail.of(read(file), (int) key.size());
            cache.put(key, thumbnail);
        }
        return thumbnail;
    }

    private static byte[] read(OpenObject file) {
        byte[] bytes = new byte[(int) file.object().size()];
        try (RangeReader all = file.openRange(0, bytes.length)) {
            all.stream().readNBytes(bytes, 0, bytes.length);
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
