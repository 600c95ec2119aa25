package apidrive.client.files.sync;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Report;
import apidrive.client.files.DriveFile;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DrivePath;
import apidrive.client.files.FileChanged;
import apidrive.client.files.FileMetadata;
import apidrive.client.files.copy.CopyFromDrive;
import apidrive.client.files.copy.Download;
import apidrive.client.files.copy.LocalFile;
import apidrive.client.files.copy.LocalListing;
import apidrive.client.files.copy.LocalMetadata;

/** Syncs a folder of the drive to this computer. Follows no symbolic link below the target. */
final class SyncFromDrive implements SyncDirection<DriveFile, LocalFile> {
    private final DrivePath source;
    private final Path target;
    private final DriveFiles files;
    private final Download download;
    private final Report report;
    private final Consumer<String> notes;
    private Map<String, List<String>> sourceSpellings = Map.of();

    SyncFromDrive(DrivePath source, Path target, DriveFiles files, Download download, Report report,
            Consumer<String> notes) {
        this.source = source;
        this.target = target;
        this.files = files;
        this.download = download;
        this.report = report;
        this.notes = notes;
    }

    @Override
    public NavigableMap<String, DriveFile> listSource(Exclusions excluded) throws InterruptedException {
        files.require(source.asFolder());
        NavigableMap<String, DriveFile> all = files.listAll(source);
        List<String> paths = new ArrayList<>(all.keySet());
        all.keySet().removeIf(excluded::contains);
        CopyFromDrive.numberNamesakes(all, this::isLocalFolder, notes);
        paths.addAll(all.keySet());
        sourceSpellings = paths.stream().distinct().collect(Collectors.groupingBy(SyncFromDrive::normalize));
        all.keySet().removeIf(excluded::contains);  // a numbered name may be excluded
        return all;
    }

    @Override
    public NavigableMap<String, LocalFile> listTarget(Exclusions excluded) throws IOException {
        if (Files.notExists(target, LinkOption.NOFOLLOW_LINKS)) {
            return new TreeMap<>();
        }
        if (!Files.isDirectory(target)) {
            throw new CommandFailure(ExitCode.FAILED, target + " is not a folder");
        }
        return LocalListing.of(target.toRealPath(), excluded::contains,
                (path, reason) -> report.addFailure(path, ExitCode.INCOMPLETE, reason));
    }

    @Override
    public long size(DriveFile file) {
        return file.size();
    }

    @Override
    public Path statePath() throws IOException {
        return SyncState.path(target, source, files);
    }

    @Override
    public Fingerprint sourceBytes(DriveFile file) throws IOException, InterruptedException {
        return new Fingerprint.Remote(file.hash());
    }

    @Override
    public Optional<Fingerprint> targetBytes(LocalFile existing) {
        return Files.isRegularFile(existing.path(), LinkOption.NOFOLLOW_LINKS)
                ? Optional.of(new Fingerprint.Local(existing.path())) : Optional.empty();
    }

    @Override
    public FileMetadata sourceMetadata(DriveFile file) {
        return file.metadata();
    }

    @Override
    public FileMetadata targetMetadata(LocalFile existing) throws IOException {
        return LocalMetadata.read(existing.path());
    }

    @Override
    public Optional<FileMetadata> copy(String path, DriveFile file, FileMetadata metadata,
            Optional<LocalFile> replaceable, Progress progress) throws IOException, InterruptedException {
        Path to = createFolders(path);
        Optional<Path> part = download.fetch(source.child(file.name()), file, to, progress);
        if (part.isEmpty()) {
            return Optional.empty();
        }
        LocalMetadata.write(part.get(), metadata, progress);
        if (Files.exists(to, LinkOption.NOFOLLOW_LINKS)
                && (replaceable.isEmpty() || !replaceable.get().isUnchanged())) {
            Path copy = Files.move(to, target.resolve(ConflictCopy.pathFor(path)));
            ConflictCopy.report(report, to, copy);
        }
        Files.move(part.get(), to, StandardCopyOption.ATOMIC_MOVE);
        return Optional.of(LocalMetadata.read(to));
    }

    @Override
    public Optional<FileMetadata> touch(String path, LocalFile existing, FileMetadata changes, Progress progress)
            throws IOException {
        if (!existing.isUnchanged()) {
            return Optional.empty();
        }
        LocalMetadata.write(existing.path(), changes, progress);
        return Optional.of(LocalMetadata.read(existing.path()));
    }

    @Override
    public void createFolder(String path, DriveFile folder) throws IOException {
        createFolders(path);
    }

    @Override
    public boolean isPartial(LocalFile existing) {
        return existing.isPartial();
    }

    /** Excludes links and devices, and files of the source that the file system lists under another spelling. */
    @Override
    public boolean isDeletable(String path, LocalFile existing) throws IOException {
        for (String spelling : sourceSpellings.getOrDefault(normalize(path), List.of())) {
            Path wanted = target.resolve(spelling);
            if (Files.exists(wanted) && Files.isSameFile(wanted, existing.path())) {
                return false;
            }
        }
        return !existing.attributes().isSymbolicLink() && !existing.attributes().isOther();
    }

    @Override
    public boolean delete(String path, LocalFile existing) throws IOException {
        Path file = existing.path();
        try {
            boolean isBehindLink = !file.toRealPath().equals(file);
            boolean isAsListed = existing.attributes().isDirectory() ? Files.isDirectory(file)
                    : existing.isUnchanged();
            if (isBehindLink || !isAsListed) {
                throw new FileChanged(file);
            }
            Files.delete(file);
            return true;
        } catch (NoSuchFileException | DirectoryNotEmptyException _) {
            return false;
        }
    }

    /** Creates the folders of a path, and returns the local path. A file where a folder belongs is renamed. */
    private synchronized Path createFolders(String path) throws IOException {
        if (!Files.isDirectory(target)) {
            Files.createDirectories(target);
        }
        for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
            String folder = path.substring(0, end);
            Path place = CopyFromDrive.createFolders(target, folder);
            if (Files.isRegularFile(place, LinkOption.NOFOLLOW_LINKS)) {
                notes.accept("a folder replaces the file " + place + ", which is kept as "
                        + Files.move(place, target.resolve(ConflictCopy.pathFor(folder))));
            }
        }
        return path.isEmpty() ? target : CopyFromDrive.createFolders(target, path);
    }

    private boolean isLocalFolder(String path) {
        try {
            return Files.isDirectory(target.resolve(path), LinkOption.NOFOLLOW_LINKS);
        } catch (InvalidPathException _) {  // the download reports such a name
            return false;
        }
    }

    /** Removes the differences that the file systems of Windows and macOS ignore. */
    private static String normalize(String path) {
        return Normalizer.normalize(path, Normalizer.Form.NFC).toUpperCase(Locale.ROOT);
    }
}
