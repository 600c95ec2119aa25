package apidrive.legacy.dtfc;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.batch.Bulkhead;
import apidrive.common.wire.ChunkId;
import apidrive.object.read.OpenObject;
import apidrive.object.read.RangeReader;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the metadata in files, such as the size and camera of a picture, or the length and title of a song. Each file
 * is read by a separate process with little memory, so a malicious file can only harm that process.
 */
final class MediaMetadata {
    private static final Logger LOG = LoggerFactory.getLogger(MediaMetadata.class);
    /** Bytes that are read at each end of a large file, which is where formats put their metadata. */
    static final long PART = 8L << 20;
    private static final int MAX_PROCESSES = 2;  // each needs up to 200 MiB
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 64 << 10;  // of metadata
    private static final long CACHE_BYTES = 4 << 20;
    private static final int ENTRY_BYTES = 256;  // the objects of one file or text, without its characters
    private static final List<String> COMMAND = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx64m", "-Xss1m", "-XX:MaxMetaspaceSize=64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-XX:+ExitOnOutOfMemoryError", "-Djava.awt.headless=true");
    /** One class from each library that the process needs. */
    private static final List<String> LIBRARIES = List.of(MediaProbe.class.getName(), "org.apache.tika.Tika",
            "org.apache.tika.parser.mp4.MP4Parser", "org.apache.tika.parser.image.JpegParser",
            "org.apache.tika.parser.xmp.JempboxExtractor", "com.drew.imaging.ImageMetadataReader",
            "com.adobe.internal.xmp.XMPException", "org.apache.jempbox.xmp.XMPMetadata",
            "org.apache.xmpbox.XMPMetadata", "org.apache.commons.io.IOUtils", "org.apache.commons.logging.Log",
            "org.slf4j.Logger");

    private final Bulkhead probeLimit = new Bulkhead(MAX_PROCESSES, "too many media probes are waiting");
    private final Cache<ChunkId, Optional<Map<String, Object>>> cache = Caffeine.newBuilder()
            .maximumWeight(CACHE_BYTES).weigher(MediaMetadata::weigh).executor(Runnable::run).build();

    /**
     * Returns the metadata of a file: a text, or a list of texts, for each name. It is empty if the process needs too
     * much time or memory. Throws BUSY, and what a retrieval throws.
     */
    Optional<Map<String, Object>> of(OpenObject object, String fileName) throws IOException {
        ChunkId root = object.object().id();
        Optional<Map<String, Object>> metadata = cache.getIfPresent(root);
        if (metadata == null) {
            Bulkhead.Permit permit = probeLimit.acquire();
            try (permit) {
                metadata = cache.getIfPresent(root);  // an earlier request in the queue may have probed the file
                if (metadata == null) {
                    metadata = probe(object, fileName);
                    cache.put(root, metadata);
                }
            }
        }
        return metadata;
    }

    /** Returns the name prefix of this process's temporary folders. */
    static String folderPrefix() {
        return "apidrive-media-" + ProcessHandle.current().pid() + "-";
    }

    private static int weigh(ChunkId root, Optional<Map<String, Object>> metadata) {
        Map<String, Object> all = metadata.orElse(Map.of());
        int texts = all.values().stream().mapToInt(value -> value instanceof List<?> list ? list.size() : 1).sum();
        return ENTRY_BYTES * (1 + texts) + Character.BYTES * all.toString().length();
    }

    private static Optional<Map<String, Object>> probe(OpenObject object, String fileName) throws IOException {
        Path folder = Files.createTempDirectory(folderPrefix());
        try {
            Path file = folder.resolve("file");
            copy(object, file);
            return run(folder, file, fileName, TIMEOUT);
        } finally {
            try (Stream<Path> left = Files.walk(folder)) {
                left.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        }
    }

    /** Copies the beginning and the end of a large file. Between them is a hole, which needs no space on disk. */
    private static void copy(OpenObject object, Path file) throws IOException {
        long size = object.object().size();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE,
                StandardOpenOption.SPARSE)) {
            OutputStream out = Channels.newOutputStream(channel);
            write(object, 0, Math.min(size, PART), out);
            long rest = Math.max(PART, size - PART);
            if (rest < size) {
                channel.position(rest);
                write(object, rest, size, out);
            }
        }
    }

    private static void write(OpenObject object, long from, long to, OutputStream out) throws IOException {
        try (RangeReader range = object.openRange(from, to)) {
            range.writeTo(out);
        }
    }

    /** Runs the process in {@code folder}; returns empty if it fails or exceeds {@code limit}. */
    static Optional<Map<String, Object>> run(Path folder, Path file, String fileName, Duration limit)
            throws IOException {
        List<String> command = new ArrayList<>(COMMAND);
        command.addAll(List.of("-Djava.io.tmpdir=" + folder, "-cp", classPath(), MediaProbe.class.getName(),
                file.toString(), fileName, Long.toString(limit.toSeconds())));
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        Process process = builder.start();
        // Process.destroyForcibly would also close the output, so that reading it fails.
        try (DelayedAction timeout = new DelayedAction(limit, process.toHandle()::destroyForcibly);
                InputStream output = process.getInputStream()) {
            byte[] bytes = output.readNBytes(MAX_BYTES);
            process.getOutputStream().close();
            output.transferTo(OutputStream.nullOutputStream());
            int code = process.waitFor();
            if (code != 0) {
                LOG.info("media probe failed or exceeded its limits exit={}", code);
                return Optional.empty();
            }
            return Optional.of(metadata(new String(bytes, StandardCharsets.UTF_8)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        } finally {
            process.destroyForcibly();
        }
    }

    /** Parses the output of the process. If it was cut off, its last line is incomplete and left out. */
    private static Map<String, Object> metadata(String lines) {
        Map<String, List<String>> metadata = new TreeMap<>();
        lines.substring(0, lines.lastIndexOf('\n') + 1).lines().map(line -> line.split("\t", 2))
                .filter(line -> line.length == 2)
                .forEach(line -> metadata.computeIfAbsent(line[0], name -> new ArrayList<>()).add(line[1]));
        Map<String, Object> all = new LinkedHashMap<>();
        metadata.forEach((name, values) -> all.put(name, values.size() == 1 ? values.get(0) : values));
        return all;
    }

    /**
     * Returns the class path for the process. Throws IllegalStateException if the servlet container does not unpack
     * the WAR.
     */
    private static String classPath() {
        return LIBRARIES.stream().map(MediaMetadata::file).distinct().collect(Collectors.joining(File.pathSeparator));
    }

    private static String file(String name) {
        try {
            Class<?> type = Class.forName(name, false, MediaMetadata.class.getClassLoader());
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
        } catch (ClassNotFoundException | URISyntaxException | FileSystemNotFoundException e) {
            throw new IllegalStateException("reading metadata needs an unpacked WAR: no file has " + name, e);
        }
    }
}
