package apidrive.client.files.sync;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Report;
import apidrive.client.files.DriveFile;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;
import apidrive.client.files.FileChanged;
import apidrive.client.files.FileMetadata;
import apidrive.client.files.copy.LocalFile;
import apidrive.client.files.copy.LocalListing;
import apidrive.client.files.copy.LocalMetadata;
import apidrive.client.files.copy.Upload;

/** Syncs a local folder to the drive. Conditional requests protect files that changed since the listing. */
record SyncToDrive(Path source, DrivePath target, DriveFiles files, Upload upload, Report report)
        implements SyncDirection<LocalFile, DriveFile> {
    private static final Map<String, String> IF_ABSENT = Map.of("If-None-Match", "*");

    @Override
    public NavigableMap<String, LocalFile> listSource(Exclusions excluded) throws IOException {
        if (!Files.isDirectory(source)) {
            throw new CommandFailure(ExitCode.FAILED, "there is no folder " + source);
        }
        NavigableMap<String, LocalFile> all = LocalListing.of(source.toRealPath(), excluded::contains,
                (path, reason) -> report.addFailure(path, ExitCode.INCOMPLETE, reason));
        all.forEach((path, file) -> file.reasonToSkip().ifPresent(reason -> {
            report.addSkipped(source.resolve(path).toString(), reason);
            excluded.add(path);
        }));
        all.values().removeIf(file -> file.reasonToSkip().isPresent());
        return all;
    }

    @Override
    public NavigableMap<String, DriveFile> listTarget(Exclusions excluded) throws InterruptedException {
        if (files.find(target.asFolder()).isEmpty()) {
            return new TreeMap<>();
        }
        NavigableMap<String, DriveFile> all = files.listAll(target);
        all.keySet().removeIf(excluded::contains);
        return all;
    }

    @Override
    public long size(LocalFile file) {
        return file.attributes().size();
    }

    @Override
    public Path statePath() throws IOException {
        return SyncState.path(source, target, files);
    }

    @Override
    public Fingerprint sourceBytes(LocalFile file) {
        return new Fingerprint.Local(file.path());
    }

    @Override
    public Optional<Fingerprint> targetBytes(DriveFile existing) throws IOException, InterruptedException {
        return Optional.of(new Fingerprint.Remote(existing.hash()));
    }

    @Override
    public FileMetadata sourceMetadata(LocalFile file) throws IOException {
        return LocalMetadata.read(file.path());
    }

    @Override
    public FileMetadata targetMetadata(DriveFile existing) {
        return existing.metadata();
    }

    @Override
    public Optional<FileMetadata> copy(String path, LocalFile file, FileMetadata metadata,
            Optional<DriveFile> replaceable, Progress progress) throws IOException, InterruptedException {
        DrivePath to = target.child(path);
        try {
            return replace(file, metadata, to, replaceable, progress);
        } catch (FileChanged _) {
            Optional<DriveFile> current = files.find(to).filter(found -> !found.isFolder());
            // Equal bytes are not a conflict: this upload may have succeeded although its answer was lost.
            if (current.isPresent() && !current.get().hasBytesOf(file.path())) {
                DrivePath copy = target.child(ConflictCopy.pathFor(path));
                files.copyIfUnchanged(to, current.get(), copy);
                ConflictCopy.report(report, to, copy);
            }
            return replace(file, metadata, to, current, progress);
        }
    }

    @Override
    public Optional<FileMetadata> touch(String path, DriveFile existing, FileMetadata changes, Progress progress)
            throws InterruptedException {
        return files.touch(target.child(path), existing, changes, progress)
                ? Optional.of(changes.orElse(existing.metadata())) : Optional.empty();
    }

    @Override
    public void createFolder(String path, LocalFile folder) throws InterruptedException {
        files.createFolder(target.child(path));
    }

    @Override
    public boolean isPartial(DriveFile existing) {
        return false;
    }

    @Override
    public boolean isDeletable(String path, DriveFile existing) {
        return true;
    }

    @Override
    public boolean delete(String path, DriveFile existing) throws InterruptedException {
        return existing.isFolder() ? files.deleteIfEmpty(target.child(path))
                : files.moveToTrashIfUnchanged(target.child(path), existing);
    }

    private Optional<FileMetadata> replace(LocalFile file, FileMetadata metadata, DrivePath to,
            Optional<DriveFile> existing, Progress progress) throws IOException, InterruptedException {
        Map<String, String> condition = existing.map(DriveFile::ifUnchanged).orElse(IF_ABSENT);
        boolean isCopied = upload.run(file.path(), to, existing, metadata.headers(condition), progress);
        return isCopied ? Optional.of(metadata) : Optional.empty();
    }
}
