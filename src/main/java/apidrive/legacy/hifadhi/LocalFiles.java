package apidrive.legacy.hifadhi;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.config.HifadhiConfig;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.directory.protocols.legacy.HifadhiSpace;
import apidrive.drive.Drive;
import apidrive.drive.OpenFile;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.Upload;
import apidrive.http.Drives;
import apidrive.object.write.UploadPreconditions;
import jakarta.servlet.http.HttpServletRequest;

/** The files of the instances in this directory. Thread-safe. */
record LocalFiles(Drives drives, HifadhiSpace space, String ownName) {
    /** Returns the instances that have a folder, and this node's own. */
    List<String> instances() {
        return Stream.concat(space.folders().stream().filter(HifadhiConfig::isInstanceName), Stream.of(ownName))
                .distinct().toList();
    }

    /** Whether the instance of the file is in this directory. */
    boolean owns(QueryString file, HifadhiRequest request) {
        return file.instance().equals(request.instance()) || instances().contains(file.instance());
    }

    HifadhiSpace.FileInfo require(QueryString file) {
        return space.find(file.path()).orElseThrow(() -> HifadhiError.notFound(file));
    }

    /**
     * Opens a file, or throws {@link HifadhiError}. A concurrent overwrite hides the file for a moment, so access is
     * denied only if the same entry existed before and after an attempt.
     */
    OpenFile open(QueryString file, Caller caller, HttpServletRequest request) {
        Set<Long> entries = new HashSet<>();
        do {
            Optional<OpenFile> open = tryOpen(file.path(), drives.of(caller, request));
            if (open.isPresent()) {
                return open.get();
            }
        } while (entries.add(require(file).entry()));
        throw HifadhiError.denied(file);
    }

    /** Opens a file; empty if there is none that the caller may read. */
    Optional<OpenFile> tryOpen(FilePath path, Caller caller) {
        return tryOpen(path, drives.withoutUploads(caller));
    }

    private static Optional<OpenFile> tryOpen(FilePath path, Drive drive) {
        try {
            return Optional.of(drive.open(path, Optional.empty()));
        } catch (ProblemException e) {
            if (e.problem() == FILE_NOT_FOUND || e.problem() == FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Stores the bytes, then asks {@code target} for their path. The chunks count against the client's rate limit. */
    WrittenVersion write(HifadhiRequest request, InputStream bytes, UploadPreconditions condition,
            Map<String, String> metadata, Supplier<HifadhiSpace.Target> target) throws IOException {
        space.create();
        Drive drive = drives.of(request.owner(), request.http());
        Destination file = drive.checkNewFile(FilePath.parse(HifadhiSpace.NAME, ""), -1);
        return drive.store(file, new Upload(bytes, -1, Label.NONE, metadata, condition))
                .commit(draft -> space.put(target.get(), draft, drive.caller()));
    }

    /** Deletes a file; returns false if there is none. */
    boolean delete(FilePath path, Caller caller) {
        return drives.withoutUploads(caller).deleteIfPresent(path, Precondition.NONE);
    }
}
