package apidrive.legacy.hifadhi;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import apidrive.cluster.status.Capacity;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.directory.protocols.legacy.HifadhiSpace;
import apidrive.drive.OpenFile;
import apidrive.object.write.UploadPreconditions;

/**
 * Copies of the files of other instances. They are files without shares in the folder {@code @cache}. A full cache
 * deletes the copies with the lowest reads × (1 + priority). Thread-safe.
 */
final class FileCache {
    static final FilePath FOLDER = FilePath.parse(HifadhiSpace.NAME, "@cache/");

    private static final Caller NODE = HifadhiSpace.owner("127.0.0.1/32");
    private static final int MAX_COPIES = 10_000;  // eviction sorts all copies in memory
    private static final int CAPACITY_DIVISOR = 4;  // Hifadhi's default limit alone would fill a small node
    private static final String VALIDATOR = "validator";
    private static final String PUBLIC = "public";
    private static final String PRIORITY = "priority";

    private final LocalFiles files;
    private final HifadhiSpace space;
    private final Supplier<Capacity> capacity;
    private final long configuredLimit;
    private final Map<String, Long> reads = new ConcurrentHashMap<>();
    /** The files being copied. A value becomes false if the owner changes or deletes the file during the copy. */
    private final Map<QueryString, Boolean> copying = new ConcurrentHashMap<>();

    FileCache(LocalFiles files, HifadhiSpace space, Supplier<Capacity> capacity, long configuredLimit) {
        this.files = files;
        this.space = space;
        this.capacity = capacity;
        this.configuredLimit = configuredLimit;
    }

    /** Whether a copy's metadata marks it as public: its owner sent it without asking for a signature or grant. */
    static boolean isPublic(Map<String, String> metadata) {
        return Boolean.parseBoolean(metadata.get(PUBLIC));
    }

    /** Whether a cached copy still matches the owner's file. */
    static boolean isFresh(OpenFile copy, OwnerDownload download) {
        Map<String, String> metadata = copy.version().metadata();
        return isPublic(metadata) == download.isPublic()
                && download.validator().filter(current -> current.equals(metadata.get(VALIDATOR))).isPresent();
    }

    /** The bytes that are reserved for the cache, and that it does not use yet. */
    long unusedReserve() {
        return Math.max(0, limit() - space.total(FOLDER).bytes());
    }

    long limit() {
        return Math.min(configuredLimit, capacity.get().total() / CAPACITY_DIVISOR);
    }

    Optional<OpenFile> open(QueryString file) {
        return files.tryOpen(path(file), NODE);
    }

    /** Stores a copy; returns empty if the file is too large, or if another request is copying or deleting it. */
    Optional<OpenFile> store(QueryString file, OwnerDownload download, HifadhiRequest request) throws IOException {
        if (download.size() > Math.min(limit(), capacity.get().free())) {
            delete(file);  // an older version may have fitted
            return Optional.empty();
        }
        if (copying.putIfAbsent(file, true) != null) {
            return Optional.empty();
        }
        WrittenVersion written;
        try {
            Map<String, String> metadata = Map.of(VALIDATOR, download.validator().orElse(""),
                    PUBLIC, Boolean.toString(download.isPublic()),
                    PRIORITY, space.find(path(file)).map(FileCache::priority).orElse(0L).toString());
            written = files.write(request, download.bytes(), UploadPreconditions.ofSha256(download.sha256()), metadata,
                    () -> new HifadhiSpace.Target(path(file), file.label(), false, true));
        } finally {
            if (!copying.remove(file)) {
                delete(file);
            }
        }
        evict(Set.of(file.toString()));
        return open(file).filter(copy -> copy.version().object().root().equals(written.version().object().root()));
    }

    void delete(QueryString file) {
        copying.replace(file, false);
        reads.remove(file.toString());
        files.delete(path(file), NODE);
    }

    void setPriority(QueryString file, long priority) {
        space.addMetadata(path(file), Map.of(PRIORITY, Long.toString(priority)));
    }

    void countRead(QueryString file) {
        reads.merge(file.toString(), 1L, Long::sum);
    }

    void resetReads() {
        reads.clear();
    }

    /** Deletes copies, except those with these names, until the cache is within its limits. */
    synchronized void evict(Set<String> spared) {
        HifadhiSpace.Total total = space.total(FOLDER);
        long excessBytes = total.bytes() - limit();
        long excessCopies = total.files() - MAX_COPIES;
        if (excessBytes <= 0 && excessCopies <= 0) {
            return;
        }
        Map<String, Long> counts = new HashMap<>(reads);
        Iterator<HifadhiSpace.FileInfo> victims = space.list(FOLDER, "").limit(MAX_COPIES + 1)
                .filter(copy -> !spared.contains(copy.name()))
                .sorted(Comparator.comparing(HifadhiSpace.FileInfo::storedAt))
                .sorted(Comparator.comparingDouble(
                        copy -> counts.getOrDefault(copy.name(), 1L) * (1.0 + priority(copy))))
                .iterator();
        while ((excessBytes > 0 || excessCopies > 0) && victims.hasNext()) {
            HifadhiSpace.FileInfo victim = victims.next();
            files.delete(FOLDER.resolve(victim.name()), NODE);
            reads.remove(victim.name());
            excessBytes -= victim.size();
            excessCopies--;
        }
    }

    private static long priority(HifadhiSpace.FileInfo copy) {
        return HifadhiRequest.number(PRIORITY, copy.metadata().getOrDefault(PRIORITY, "0"));
    }

    private static FilePath path(QueryString file) {
        return FOLDER.resolve(file.toString());
    }
}
