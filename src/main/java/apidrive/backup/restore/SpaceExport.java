package apidrive.backup.restore;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

import apidrive.backup.Console;
import apidrive.client.cli.Progress;
import apidrive.common.name.FileName;
import apidrive.common.os.DiskFiles;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.StoredObject;
import apidrive.common.tree.TagHasher;
import apidrive.directory.dumps.catalog.SpaceTree;
import apidrive.directory.files.version.FileVersion;
import apidrive.object.read.MovedObjects;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.RangeReader;

/**
 * Writes the current files of a space into a folder. It never replaces a file and follows no link. An entry whose name
 * is impossible here, or is taken by something else, gets a plain name that ends in {@code ~} and its number.
 */
final class SpaceExport {
    private static final int KEPT_CHARACTERS = 100;  // of a name that is replaced

    private final SpaceTree tree;
    private final ObjectReader reader;
    private final Function<UUID, MovedObjects> moved;
    private final Console console;
    private Progress progress;
    private long files;
    private long writtenBytes;
    private long failures;

    /** {@code moved} finds the objects of a content that {@code reader} does not have as chunks. */
    SpaceExport(SpaceTree tree, ObjectReader reader, Function<UUID, MovedObjects> moved, Console console) {
        this.tree = tree;
        this.reader = reader;
        this.moved = moved;
        this.console = console;
    }

    /** Returns whether all files are in the folder now. Keeps those that an earlier run wrote. */
    boolean writeTo(Path target) throws IOException {
        long start = System.nanoTime();
        try (Progress shown = console.progress("export", 0)) {
            progress = shown;
            writeChildren(tree.top(), "", Files.createDirectories(target));
        }
        console.print("Files in " + target + ": " + files + ". New: " + Console.transferred(writtenBytes, start)
                + ".");
        if (tree.isEncrypted()) {
            console.print("Clients encrypt this space, so the files are ciphertext. To read them, restore the drive.");
        }
        if (failures > 0) {
            console.warn("Files that are missing or damaged: " + failures + ".");
        }
        return failures == 0;
    }

    private void writeChildren(long folder, String path, Path target) throws IOException {
        for (SpaceTree.Child child : tree.children(folder)) {
            if (child.key().isEmpty() && child.file().orElseThrow().object().size() == 0) {
                continue;  // an S3 object that only stands for this folder
            }
            try {
                write(child, path + child.key(), target);
            } catch (ProblemException e) {
                failures++;
                warn("not exported: " + path + child.key() + ": " + e.detail());
            }
        }
    }

    private void write(SpaceTree.Child child, String path, Path parent) throws IOException {
        Path target = place(child, path, parent);
        if (child.file().isEmpty()) {
            writeChildren(child.entry(), path, DiskFiles.createFolder(target));
            Files.setLastModifiedTime(target, FileTime.from(child.storedAt()));
            return;
        }
        FileVersion file = child.file().get();
        if (Files.exists(target)) {
            progress.advance(file.object().size());
        } else {
            writeFile(file, target);
        }
        Files.setLastModifiedTime(target, FileTime.from(file.modifiedAt()));
        if (file.isExecutable() && !target.toFile().setExecutable(true, false)) {
            warn("exported without its executable bit: " + path);
        }
        files++;
    }

    /** Returns a path in {@code parent} that is free, or that already has what the entry has. */
    private Path place(SpaceTree.Child child, String path, Path parent) throws IOException {
        Optional<Path> own = plainName(child.name()).map(parent::resolve);
        if (own.isPresent() && fits(child, own.get())) {
            return own.get();
        }
        String plain = child.name().replaceAll("[^A-Za-z0-9._ -]", "_");
        Path other = parent.resolve(plain.substring(0, Math.min(plain.length(), KEPT_CHARACTERS)) + "~"
                + child.entry());
        if (!fits(child, other)) {
            throw PRECONDITION_FAILED.because(other + " is in the way; export into an empty folder");
        }
        warn("exported under another name: " + path + ": " + other);
        return other;
    }

    private static Optional<Path> plainName(String name) {
        try {
            return Optional.of(FileName.local(name));
        } catch (ProblemException _) {
            return Optional.empty();
        }
    }

    private boolean fits(SpaceTree.Child child, Path path) throws IOException {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return true;
        }
        return child.file().isEmpty() ? Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                : Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS) && matches(child.file().get(), path);
    }

    private boolean matches(FileVersion file, Path path) throws IOException {
        return Files.size(path) == file.object().size()
                && TagHasher.tag(path, tree.partSizes(file)).equals(file.object().tag());
    }

    private void writeFile(FileVersion file, Path target) throws IOException {
        Path draft = target.resolveSibling(".apidrive-" + file.content() + ".part");
        Files.deleteIfExists(draft);
        try {
            try (RangeReader bytes = open(file);
                 OutputStream out = Files.newOutputStream(draft, StandardOpenOption.CREATE_NEW)) {
                for (byte[] block = bytes.next(); block != null; block = bytes.next()) {
                    out.write(block);
                    progress.advance(block.length);
                }
            }
            if (!matches(file, draft)) {
                throw DIGEST_MISMATCH.because("its bytes do not match the hash in the directory");
            }
            DiskFiles.replace(draft, target);
            writtenBytes += file.object().size();
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private RangeReader open(FileVersion file) {
        StoredObject object = file.object();
        MovedObjects elsewhere = tree.inline(file).orElseGet(() -> moved.apply(file.content()));
        return file.encrypted().isPresent()
                ? reader.open(object, file.encrypted().get().encoding(), elsewhere).openRange(0, object.size())
                : reader.openStored(object.root(), elsewhere).openRange(0, object.size());
    }

    private void warn(String line) {
        progress.hide();
        console.warn(line);
    }
}
