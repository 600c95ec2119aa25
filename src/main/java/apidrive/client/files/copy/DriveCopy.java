package apidrive.client.files.copy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.files.DriveFile;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;
import apidrive.client.http.ServerResponse;
import apidrive.common.problem.Problem;

/** Copies files and folders within the drive. No bytes pass through the client. */
final class DriveCopy {
    private final DriveFiles files;

    DriveCopy(DriveFiles files) {
        this.files = files;
    }

    /** Copies a file. Returns false if the {@code existing} file at the target already has the same bytes. */
    boolean copyFile(DrivePath source, DriveFile file, DrivePath target, Optional<DriveFile> existing,
            Progress progress) throws InterruptedException {
        if (existing.filter(other -> !other.isFolder() && other.storedTag().equals(file.storedTag()))
                .isPresent()) {
            files.touch(target, existing.get(), file.metadata().without(existing.get().metadata()), progress);
            return false;
        }
        DriveFiles.requireSuccess(target, files.copy(source, target));
        return true;
    }

    /** Copies a folder; entry by entry if the target exists. */
    void copyFolder(DrivePath source, DrivePath target, Progress progress) throws InterruptedException {
        if (files.space(source).equals(files.space(target)) && target.path().startsWith(source.path())) {
            throw new CommandFailure(ExitCode.FAILED, "a folder cannot be copied into itself");
        }
        ServerResponse answer = files.copy(source, target);
        if (answer.problem().filter(Problem.FILE_EXISTS::equals).isEmpty()) {
            DriveFiles.requireSuccess(target, answer);
            return;
        }
        files.createFolder(target);
        Map<String, DriveFile> existing = new HashMap<>();
        files.list(target, false, entry -> existing.put(entry.name() + (entry.isFolder() ? "/" : ""), entry));
        List<DriveFile> entries = new ArrayList<>();
        files.list(source, false, entries::add);
        for (DriveFile entry : entries) {
            DrivePath from = source.child(entry.name());
            DrivePath to = target.child(entry.name());
            if (entry.isFolder()) {
                copyFolder(from.asFolder(), to.asFolder(), progress);
            } else {
                copyFile(from, entry, to, Optional.ofNullable(existing.get(entry.name())), progress);
            }
        }
    }
}
