package apidrive.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import apidrive.backup.source.Snapshot;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.catalog.FileIndex;

/**
 * The files of one backup. Its marker is written first, and its summary last; without that, the point is unfinished.
 *
 * @param files the names of its files when the target was listed
 */
public record RestorePoint(BackupTarget target, int number, Set<String> files) {
    static final String DUMP = "directory.dump";
    static final String INDEX = "index";
    static final String FILE_INDEX = "files.zip";
    static final String MARKER = "run-";  // and a random id
    private static final String SUMMARY = "summary.json";

    /**
     * What a finished restore point has.
     *
     * @param directory the id of the drive's directory
     * @param dump      the SHA-256 of the dump
     * @param segments  the entries in the index
     * @param slots     the slots that one copy of all chunks needs, at most
     * @param slotsWithObjectStore the same without the items in the object store
     * @param missing   the contents, parts, objects and uploads that the drive could not read
     */
    public record Summary(Instant time, String directory, Digest dump, long segments, long bytes, long slots,
            long slotsWithObjectStore, long missing) {
    }

    /** Returns the name that a file of this point has in the target. */
    String name(String file) {
        return BackupTarget.POINTS + number + "/" + file;
    }

    Path fetch(String file) throws IOException {
        return target.fetch(name(file));
    }

    String describe(String file) {
        return target + "/" + name(file);
    }

    /** Returns the summary; empty if the point is unfinished. Throws IOException if it is damaged or too new. */
    public Optional<Summary> summary() throws IOException {
        if (!isFinished()) {
            return Optional.empty();
        }
        try {
            Document json = Format.JSON.readDocument(Files.readAllBytes(fetch(SUMMARY)));
            if (json.number("Format").orElseThrow() != Snapshot.FORMAT) {
                throw new IOException(describe(SUMMARY) + " has a newer format. Use the build that wrote it.");
            }
            long slots = json.number("Slots").orElseThrow();
            return Optional.of(new Summary(Instant.parse(json.text("Time").orElseThrow()),
                    json.text("Directory").orElseThrow(), json.text("DumpSha256").flatMap(Digest::parse).orElseThrow(),
                    json.number("Segments").orElseThrow(), json.number("Bytes").orElseThrow(),
                    slots, json.number("SlotsWithObjectStore").orElse(slots), json.number("Missing").orElseThrow()));
        } catch (ProblemException | NoSuchElementException | DateTimeException e) {
            throw new IOException(describe(SUMMARY) + " is damaged. Use another restore point, and remove this one "
                    + "with backup --drop " + number + ".", e);
        }
    }

    /** Like {@link #summary}, but empty if that is damaged or too new. Never decide on a deletion by this. */
    public Optional<Summary> readableSummary() {
        try {
            return summary();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Whether {@link #fileIndex} works. Points of 1.0.0-rc.1 have none. */
    public boolean hasFileIndex() {
        return files.contains(FILE_INDEX);
    }

    /** Opens the list of the point's files. Throws IOException if there is none that this key opens. */
    public FileIndex fileIndex(MasterKey key) throws IOException {
        if (!hasFileIndex()) {
            throw new IOException("Restore point " + number + " has no list of its files. Use 'apidrive export'.");
        }
        return new FileIndex(entry -> target.readEntry(name(FILE_INDEX), entry, FileIndex.MAX_ENTRY_BYTES), key);
    }

    public boolean isFinished() {
        return files.contains(SUMMARY);
    }

    /** Whether the point is finished, or may still become so. All others are the remains of a deletion. */
    boolean isAlive() {
        return isFinished() || marker().isPresent();
    }

    boolean hasIntactDump() throws IOException {
        return files.contains(DUMP) && Digest.ofFile(fetch(DUMP)).equals(summary().orElseThrow().dump());
    }

    /** Passes the intact entries of the index to {@code visitor}, and returns their number. */
    long readIndex(Consumer<Index.Entry> visitor) throws IOException {
        if (!files.contains(INDEX)) {
            return 0;
        }
        try (Index index = new Index(fetch(INDEX))) {
            return index.readAll(visitor);
        }
    }

    /** Returns the point with the files that it has now. */
    RestorePoint reload() throws IOException {
        return new RestorePoint(target, number, target.list(name("")).keySet().stream()
                .map(file -> file.substring(name("").length())).collect(Collectors.toSet()));
    }

    /** Finishes the point. Its other files and its packs must be durable. Throws if another run has given it up. */
    void finish(Summary summary) throws IOException {
        requireMarker();
        Path draft = target.draft(name("summary.part"));
        Files.write(draft, Format.JSON.write(new Document().with("Format", Snapshot.FORMAT)
                .with("Time", summary.time().toString()).with("Directory", summary.directory())
                .with("DumpSha256", summary.dump().toString()).with("Segments", summary.segments())
                .with("Bytes", summary.bytes()).with("Slots", summary.slots()).with("Missing", summary.missing())
                .with("SlotsWithObjectStore", summary.slotsWithObjectStore())));
        target.store(draft, name(SUMMARY));
        requireMarker();
    }

    /**
     * Deletes the marker and the summary first, so that a crash leaves no point that seems whole. Returns false if
     * the point stays, because the target forbids the deletion or its run has finished it meanwhile.
     */
    boolean delete() throws IOException {
        if (marker().isPresent() && !target.delete(name(marker().get()))) {
            return false;
        }
        if (isFinished() ? !target.delete(name(SUMMARY)) : reload().isFinished()) {
            return false;
        }
        for (String file : files) {
            target.delete(name(file));
        }
        return true;
    }

    private Optional<String> marker() {
        return files.stream().filter(file -> file.startsWith(MARKER)).findAny();
    }

    private void requireMarker() throws IOException {
        RestorePoint now = reload();
        if (!now.files().contains(marker().orElseThrow())) {
            now.delete();
            throw new CommandFailure(ExitCode.INCOMPLETE, "Another backup to " + target + " has overtaken this one.");
        }
    }
}
