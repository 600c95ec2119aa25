package apidrive.client.files.copy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.files.DriveFile;
import apidrive.client.files.DrivePath;
import apidrive.client.files.FileHash;
import apidrive.client.files.RemoteFileReader;
import apidrive.client.http.StreamedBody;
import apidrive.common.wire.Digest;

/**
 * Downloads a file from the drive. Writes to a partial file next to the target, and renames it once all bytes have
 * arrived and match their hash. An interrupted download resumes from the partial file.
 */
public final class Download {
    private static final int TAG_DIGITS = 16;  // SHA-256 digits in a partial file's name; 64 bits do not collide
    private static final Pattern PARTIAL_NAME = Pattern.compile("apidrive-[0-9a-f]{" + TAG_DIGITS + "}\\.part");

    /** Writes the bytes of a file from {@code position} on. */
    interface Source {
        void read(long position, StreamedBody.Sink sink) throws IOException, InterruptedException;
    }

    private final RemoteFileReader reader;

    public Download(RemoteFileReader reader) {
        this.reader = reader;
    }

    /** Returns the file that collects the bytes with this hash, until they replace the target. */
    public static Path partialFile(Path target, String hash) {
        String tag = Digest.ofText(hash + target.getFileName()).toString().substring(0, TAG_DIGITS);
        return target.resolveSibling("apidrive-" + tag + ".part");
    }

    static boolean hasPartialName(Path file) {
        return PARTIAL_NAME.matcher(file.getFileName().toString()).matches();
    }

    /** Returns false if the local file has these bytes already. */
    boolean run(DrivePath source, DriveFile file, Path target, Progress progress)
            throws IOException, InterruptedException {
        Optional<Path> part = fetch(source, file, target, progress);
        LocalMetadata.write(part.orElse(target), file.metadata(), progress);
        if (part.isPresent()) {
            Files.move(part.get(), target, StandardCopyOption.ATOMIC_MOVE);
        }
        return part.isPresent();
    }

    /** Returns the complete partial file, which the caller renames; empty if the target has these bytes already. */
    public Optional<Path> fetch(DrivePath source, DriveFile file, Path target, Progress progress)
            throws IOException, InterruptedException {
        return fetch((position, sink) -> reader.read(source, file, position, sink), file, target, progress);
    }

    /** Fills the partial file from any source and returns it; empty if the target has these bytes already. */
    static Optional<Path> fetch(Source source, DriveFile file, Path target, Progress progress)
            throws IOException, InterruptedException {
        requireRegularOrMissing(target);
        if (Files.exists(target) && file.hasBytesOf(target)) {
            progress.advance(file.size());
            return Optional.empty();
        }
        FileHash hash = file.hash();
        Path part = partialFile(target, hash.tag());
        try (FileChannel channel = FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS)) {
            long present = channel.size() > file.size() ? 0 : channel.size();
            channel.truncate(present).position(present);
            progress.advance(present);
            source.read(present, bytes -> write(bytes, channel, progress));
        }
        if (!hash.matches(part)) {
            Files.delete(part);
            throw new CommandFailure(ExitCode.INCOMPLETE, "the bytes that arrived are damaged and were deleted; "
                    + "run the same command again");
        }
        copyPermissions(target, part);
        file.encodingNote().ifPresent(progress::printNote);
        return Optional.of(part);
    }

    static void requireRegularOrMissing(Path target) {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)
                && !Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandFailure(ExitCode.FAILED, target + " is not a regular file and stays as it is; "
                    + "move it away, or copy to another name");
        }
    }

    static void write(ByteBuffer bytes, FileChannel channel, Progress progress) throws IOException {
        int length = bytes.remaining();
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        progress.advance(length);
    }

    /** A private file stays private when it is replaced. */
    private static void copyPermissions(Path from, Path to) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        if (view != null && Files.exists(from)) {
            view.setPermissions(Files.getPosixFilePermissions(from));
        }
    }
}
