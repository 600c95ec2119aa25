package apidrive.backup.files;

import static apidrive.common.problem.Problem.CHUNK_BLOCKED;
import static apidrive.common.problem.Problem.CHUNK_DAMAGED;
import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.backup.PointReader;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.Phrases;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.dumps.catalog.FileIndex;
import apidrive.directory.dumps.catalog.IndexedEntry;
import apidrive.drive.Drive;
import apidrive.drive.upload.Upload;
import apidrive.object.BlockStream;
import apidrive.object.read.RangeReader;
import apidrive.object.write.UploadPreconditions;

/** Copies one file or folder from a restore point into the drive, and replaces nothing. Any thread may read counts. */
final class FileRestore {
    private static final int PAGE = 200;  // entries in memory for each level of folders
    private static final Set<Problem> DAMAGE = Set.of(OBJECT_NOT_FOUND, DIGEST_MISMATCH, CHUNK_DAMAGED, CHUNK_BLOCKED);

    final AtomicLong files = new AtomicLong();
    final AtomicLong bytes = new AtomicLong();
    final AtomicLong totalBytes = new AtomicLong();
    private final Drive drive;
    private final FilePath destination;
    private long unreadable;
    private String lastUnreadable;

    @FunctionalInterface
    private interface Visitor {
        void visit(IndexedEntry entry, FilePath to) throws IOException;
    }

    FileRestore(Drive drive, FilePath destination) {
        this.drive = drive;
        this.destination = destination;
    }

    /**
     * Goes on after a file that is damaged in the backup, and returns a sentence about such files. Throws any other
     * failure, such as QUOTA_EXCEEDED; the finished files then stay.
     */
    Optional<String> run(FileIndex index, IndexedEntry top, PointReader point) throws IOException {
        walk(index, top, destination, (entry, to) -> totalBytes.addAndGet(entry.size()));
        walk(index, top, destination, (entry, to) -> {
            if (entry.isFolder()) {
                drive.createFolder(to);
            } else if (drive.find(to).isEmpty()) {
                write(entry, to, point);
            }
        });
        return unreadable == 0 ? Optional.empty() : Optional.of("The backup lacks "
                + Phrases.count(unreadable, "file", "files") + "; all others are back. " + lastUnreadable + ".");
    }

    private static void walk(FileIndex index, IndexedEntry entry, FilePath to, Visitor visitor) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("Its server has stopped.");
        }
        visitor.visit(entry, to);
        for (String from = entry.isFolder() ? "" : null; from != null;) {
            List<IndexedEntry> page = index.children(entry, from, PAGE + 1);
            from = page.size() > PAGE ? page.remove(PAGE).key() : null;
            for (IndexedEntry child : page) {
                walk(index, child, to.child(child.key()), visitor);
            }
        }
    }

    private void write(IndexedEntry file, FilePath to, PointReader point) throws IOException {
        try (RangeReader plain = file.open(point::open)) {
            InputStream counted = BlockStream.map(plain.stream(), block -> {
                bytes.addAndGet(block.length);
                return block;
            });
            drive.write(to, new Upload(counted, file.size(), file.label().withFileName(to.name()), file.metadata(),
                    UploadPreconditions.NONE, file.stat()), present -> present.ifPresent(_ -> {
                        throw FILE_EXISTS.because("another client has just written '" + to + "'");
                    }));
            files.incrementAndGet();
        } catch (ProblemException e) {
            if (!DAMAGE.contains(e.problem())) {
                throw e;
            }
            unreadable++;
            lastUnreadable = to + ": " + e.detail();
        }
    }
}
