package apidrive.legacy.dtfc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import apidrive.common.wire.ChunkId;
import apidrive.object.read.OpenObject;
import apidrive.parser.Parsers;
import apidrive.parser.UnreadableFile;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** Reads the metadata in files, such as the size and camera of a picture, or the length and title of a song. */
final class MediaMetadata {
    private static final long CACHE_BYTES = 4 << 20;
    private static final int ENTRY_BYTES = 256;  // the objects of one file or text, without its characters

    private final Parsers parsers;
    private final Cache<ChunkId, Optional<Map<String, Object>>> cache = Caffeine.newBuilder()
            .maximumWeight(CACHE_BYTES).weigher(MediaMetadata::weigh).executor(Runnable::run).build();

    MediaMetadata(Parsers parsers) {
        this.parsers = parsers;
    }

    /**
     * Returns the metadata of a file: a text, or a list of texts, for each name. It is empty if the process needs too
     * much time or memory. Throws BUSY, and what a retrieval throws.
     */
    Optional<Map<String, Object>> of(OpenObject object, String fileName) {
        ChunkId root = object.object().id();
        Optional<Map<String, Object>> metadata = cache.getIfPresent(root);
        if (metadata == null) {
            metadata = probe(object, fileName);
            cache.put(root, metadata);
        }
        return metadata;
    }

    private static int weigh(ChunkId root, Optional<Map<String, Object>> metadata) {
        Map<String, Object> all = metadata.orElse(Map.of());
        int texts = all.values().stream().mapToInt(value -> value instanceof List<?> list ? list.size() : 1).sum();
        return ENTRY_BYTES * (1 + texts) + Character.BYTES * all.toString().length();
    }

    private Optional<Map<String, Object>> probe(OpenObject object, String fileName) {
        try {
            byte[] lines = parsers.run(MediaProbe.class, fileName, object.source());
            return Optional.of(metadata(new String(lines, 0, Math.min(lines.length, MediaProbe.MAX_BYTES), UTF_8)));
        } catch (UnreadableFile _) {
            return Optional.empty();
        }
    }

    /** Parses the output of the process. If it was cut off, its last line is incomplete and left out. */
    private static Map<String, Object> metadata(String lines) {
        Map<String, List<String>> metadata = new TreeMap<>();
        lines.substring(0, lines.lastIndexOf('\n') + 1).lines().map(line -> line.split("\t", 2))
                .filter(line -> line.length == 2)
                .forEach(line -> metadata.computeIfAbsent(line[0], _ -> new ArrayList<>()).add(line[1]));
        Map<String, Object> all = new LinkedHashMap<>();
        metadata.forEach((name, values) -> all.put(name, values.size() == 1 ? values.get(0) : values));
        return all;
    }
}
