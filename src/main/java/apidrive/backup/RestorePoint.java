package apidrive.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.NoSuchElementException;
import java.util.Optional;

import apidrive.backup.storage.DiskFiles;
import apidrive.common.os.Fsync;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.drive.backup.Snapshot;

/** The files of one run of {@code backup}. The summary is written last; without it, the point is unfinished. */
public record RestorePoint(int number, Path folder) {
    /**
     * What a finished restore point has.
     *
     * @param directory the id of the drive's directory
     * @param dump      the SHA-256 of the dump
     * @param segments  the entries in the index
     * @param slots     the slots that one copy of all chunks needs, at most
     * @param missing   the contents, parts, objects and uploads that the drive could not read
     */
    public record Summary(Instant time, String directory, Digest dump, long segments, long bytes, long slots,
            long missing) {
    }

    Path dump() {
        return folder.resolve("directory.dump");
    }

    Path index() {
        return folder.resolve("index");
    }

    /** Returns the summary; empty if the point is unfinished. Throws IOException if it is damaged or too new. */
    public Optional<Summary> summary() throws IOException {
        if (!Files.exists(summaryFile())) {
            return Optional.empty();
        }
        try {
            Document json = Format.JSON.readDocument(Files.readAllBytes(summaryFile()));
            if (json.number("Format").orElseThrow() != Snapshot.FORMAT) {
                throw new IOException(summaryFile() + " has a newer format. Use the build that wrote it.");
            }
            return Optional.of(new Summary(Instant.parse(json.text("Time").orElseThrow()),
                    json.text("Directory").orElseThrow(), json.text("DumpSha256").flatMap(Digest::parse).orElseThrow(),
                    json.number("Segments").orElseThrow(), json.number("Bytes").orElseThrow(),
                    json.number("Slots").orElseThrow(), json.number("Missing").orElseThrow()));
        } catch (ProblemException | NoSuchElementException | DateTimeException e) {
            throw new IOException(summaryFile() + " is damaged. Use another restore point, and remove this one with "
                    + "backup --drop " + number + ".", e);
        }
    }

    boolean isFinished() {
        return Files.exists(summaryFile());
    }

    /** Finishes the point. Its dump, index and packs must be durable. */
    void finish(Summary summary) throws IOException {
        Path draft = folder.resolve("summary.part");
        Files.write(draft, Format.JSON.write(new Document().with("Format", Snapshot.FORMAT)
                .with("Time", summary.time().toString()).with("Directory", summary.directory())
                .with("DumpSha256", summary.dump().toString()).with("Segments", summary.segments())
                .with("Bytes", summary.bytes()).with("Slots", summary.slots()).with("Missing", summary.missing())));
        DiskFiles.replace(draft, summaryFile());
    }

    /** Deletes the summary first, so that a crash leaves no point that seems finished. */
    void delete() throws IOException {
        Files.deleteIfExists(summaryFile());
        Fsync.folder(folder);
        DiskFiles.deleteTree(folder);
        Fsync.folder(folder.getParent());
    }

    private Path summaryFile() {
        return folder.resolve("summary.json");
    }
}
