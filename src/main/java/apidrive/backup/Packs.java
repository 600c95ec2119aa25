package apidrive.backup;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

import apidrive.backup.storage.DiskFiles;
import apidrive.common.problem.ProblemException;
import apidrive.drive.backup.Segment;

/**
 * The packs of a backup: ZIP files without compression, with an entry {@code KEY.NUMBER} for each segment. An index
 * names the pack but no position in it, so a pack can be rewritten without changing any index.
 */
record Packs(Path folder) {
    private static final Pattern FILE = Pattern.compile("([0-9a-f-]{36})\\.zip");
    private static final int MAX_WASTE_DIVISOR = 10;  // a pack is rewritten once a tenth of it is not needed

    /** Decides whether a restore point needs a segment in a pack. */
    @FunctionalInterface
    interface Need {
        boolean isNeeded(UUID key, int number, UUID pack) throws IOException;
    }

    Path file(UUID pack) {
        return folder.resolve(pack.toString().substring(0, 2)).resolve(pack + ".zip");
    }

    /** The file in which a pack is written before it gets its name. Only one pack is written at a time. */
    Path draft() {
        return folder.resolve("pack.part");
    }

    /** Returns a verified segment. Throws OBJECT_NOT_FOUND or DIGEST_MISMATCH, which name the pack. */
    Segment read(Index.Entry entry) {
        Path file = file(entry.pack());
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return Segment.decode(bytes(zip, name(entry.key(), entry.number())), entry.key(), entry.number());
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
        DiskFiles.createFolder(file(pack).getParent());
        DiskFiles.replace(draft(), file(pack));
    }

    /** Deletes the segments that are not needed; returns the bytes that this freed. {@code notes} gets warnings. */
    long sweep(Need need, Consumer<String> notes) throws IOException {
        long freed = 0;
        for (Path group : DiskFiles.list(folder)) {
            for (Path file : DiskFiles.list(group)) {
                Matcher name = FILE.matcher(file.getFileName().toString());
                try {
                    freed += name.matches() ? sweep(UUID.fromString(name.group(1)), need) : 0;
                } catch (ZipException | ProblemException | IllegalArgumentException e) {
                    notes.accept(file + " is damaged, and stays as it is. Run backup --verify.");
                }
            }
        }
        Files.deleteIfExists(draft());
        return freed;
    }

    private long sweep(UUID pack, Need need) throws IOException {
        Path file = file(pack);
        long before = Files.size(file);
        List<ZipEntry> needed = new ArrayList<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            long waste = 0;
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (need.isNeeded(key(entry), number(entry), pack)) {
                    needed.add(entry);
                } else {
                    waste += entry.getSize();
                }
            }
            if (!needed.isEmpty() && waste < before / MAX_WASTE_DIVISOR) {
                return 0;
            }
            try (ZipOutputStream out = openDraft()) {
                for (ZipEntry entry : needed) {
                    add(out, key(entry), number(entry), bytes(zip, entry.getName()));
                }
            }
        }
        if (needed.isEmpty()) {
            Files.delete(file);
            return before;
        }
        publishDraft(pack);
        return before - Files.size(file);
    }

    private static byte[] bytes(ZipFile zip, String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new ZipException("no entry " + name);
        }
        try (InputStream in = zip.getInputStream(entry)) {
            return in.readNBytes(Segment.MAX_ENCODED_BYTES);
        }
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
