package apidrive.backup;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

import apidrive.backup.source.Segment;
import apidrive.backup.storage.BackupTarget;
import apidrive.common.os.DiskFiles;
import apidrive.common.problem.ProblemException;

/**
 * The packs of a backup: ZIP files without compression, with an entry {@code KEY.NUMBER} for each segment. An index
 * names the pack but no position in it, so a pack can be rewritten without changing any index.
 */
record Packs(BackupTarget target) {
    private static final String FOLDER = "packs/";
    private static final Pattern FILE =
            Pattern.compile(FOLDER + "../([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})\\.zip");
    private static final int MAX_WASTE_DIVISOR = 10;  // a pack is rewritten once a tenth of it is not needed
    private static final int ENTRY_OVERHEAD = 512;  // about the bytes that a pack adds to those of a segment

    static String name(UUID pack) {
        return FOLDER + pack.toString().substring(0, 2) + "/" + pack + ".zip";
    }

    /** Returns the bytes of each pack. */
    Map<UUID, Long> sizes() throws IOException {
        Map<String, Long> files = target.list(FOLDER);
        return files.keySet().stream().map(FILE::matcher).filter(Matcher::matches).collect(
                Collectors.toMap(name -> UUID.fromString(name.group(1)), name -> files.get(name.group()), Math::max));
    }

    /**
     * Returns the packs that a new point may share. A pack that is smaller than its segments is damaged. Only a locked
     * target can {@link #compact} packs; in any other, a pack of which the last finished point needs less than half is
     * given up too, and goes with the points that name it.
     */
    Set<UUID> reusable(List<RestorePoint> earlier) throws IOException {
        Map<UUID, Long> sizes = sizes();
        Map<UUID, LongSummaryStatistics> needed = new HashMap<>();
        Optional<RestorePoint> last =
                earlier.stream().filter(RestorePoint::isFinished).reduce((older, newer) -> newer);
        if (last.isPresent()) {
            last.get().readIndex(entry -> needed.computeIfAbsent(entry.pack(), _ -> new LongSummaryStatistics())
                    .accept(Segment.length(entry.itemBytes(), entry.number())));
        }
        boolean compacts = target.lock();
        needed.forEach((pack, segments) -> {
            long size = sizes.getOrDefault(pack, 0L);
            boolean isSparse = segments.getSum() + segments.getCount() * ENTRY_OVERHEAD < size / 2;
            if (size < segments.getSum() || isSparse && !compacts) {
                sizes.remove(pack);
            }
        });
        return sizes.keySet();
    }

    /** The file in which a pack is written before it gets its name. Only one pack is written at a time. */
    Path draft() throws IOException {
        return target.draft(FOLDER + "pack.part");
    }

    /** Returns a verified segment. Throws OBJECT_NOT_FOUND or DIGEST_MISMATCH, which name the pack. */
    Segment read(Index.Entry entry) {
        String file = target + "/" + name(entry.pack());
        try {
            return Segment.decode(target.readEntry(name(entry.pack()), name(entry.key(), entry.number()),
                    Segment.MAX_ENCODED_BYTES), entry.key(), entry.number());
        } catch (NoSuchFileException e) {
            throw OBJECT_NOT_FOUND.because(file + " is missing", e);
        } catch (IOException | ProblemException e) {
            throw DIGEST_MISMATCH.because(file + " is damaged", e);
        }
    }

    static void add(ZipOutputStream pack, UUID key, int number, byte[] segment) throws IOException {
        CRC32 crc = new CRC32();
        crc.update(segment);
        ZipEntry entry = new ZipEntry(name(key, number));
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(segment.length);
        entry.setCrc(crc.getValue());
        pack.putNextEntry(entry);
        pack.write(segment);
    }

    ZipOutputStream openDraft() throws IOException {
        return new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(draft())));
    }

    /** Reads the closed draft back to verify its segments, and makes it this pack. */
    void publishDraft(UUID pack) throws IOException {
        try (ZipFile zip = new ZipFile(draft().toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Segment.decode(bytes(zip, entry.getName()), key(entry), number(entry));
            }
        }
        target.store(draft(), name(pack));
    }

    /** Removes the segments that no index names from a pack; returns the freed bytes. {@code notes} gets warnings. */
    long compact(UUID pack, Indexes indexes, Consumer<String> notes) throws IOException {
        try {
            return compact(pack, indexes);
        } catch (ZipException | ProblemException | IllegalArgumentException _) {
            notes.accept(target + "/" + name(pack) + " is damaged, and stays as it is. Run backup --verify.");
            return 0;
        } finally {
            Files.deleteIfExists(draft());
        }
    }

    private long compact(UUID pack, Indexes indexes) throws IOException {
        Path file = target.fetch(name(pack));
        long before = Files.size(file);
        List<ZipEntry> needed = new ArrayList<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            long waste = 0;
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (indexes.find(key(entry), number(entry), found -> found.pack().equals(pack)).isPresent()) {
                    needed.add(entry);
                } else {
                    waste += entry.getSize();
                }
            }
            if (waste < before / MAX_WASTE_DIVISOR) {
                return 0;
            }
            try (ZipOutputStream out = openDraft()) {
                for (ZipEntry entry : needed) {
                    add(out, key(entry), number(entry), bytes(zip, entry.getName()));
                }
            }
        }
        publishDraft(pack);
        return before - Files.size(file);
    }

    private static byte[] bytes(ZipFile zip, String name) throws IOException {
        return DiskFiles.readEntry(zip, name, Segment.MAX_ENCODED_BYTES);
    }

    private static String name(UUID key, int number) {
        return key + "." + number;
    }

    private static UUID key(ZipEntry entry) {
        return UUID.fromString(entry.getName().split("\\.", 2)[0]);
    }

    private static int number(ZipEntry entry) {
        return Integer.parseInt(entry.getName().substring(entry.getName().indexOf('.') + 1));
    }
}
