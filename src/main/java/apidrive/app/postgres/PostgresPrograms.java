package apidrive.app.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

import io.zonky.test.db.postgres.embedded.DefaultPostgresBinaryResolver;
import io.zonky.test.db.postgres.util.LinuxUtils;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;

/**
 * Unpacks and runs the bundled programs of PostgreSQL. The library that bundles them can start a server too, but it
 * notices a failed start only by a timeout, does not report the cause, and then never releases its file lock.
 */
final class PostgresPrograms {
    /** Logs each lookup of the programs. Without a strong reference it would lose its level. */
    private static final Logger LIBRARY_LOG = Logger.getLogger("io.zonky");
    private static final long POLL_MILLIS = 50;
    private static final Pattern ERROR =
            Pattern.compile("(?:FATAL|PANIC|error): ++(?!the database system is)(.+)");  // skips refused connections

    private final Path folder;

    private PostgresPrograms(Path folder) {
        this.folder = folder;
    }

    /** Unpacks the programs below {@code parent}, unless this version is there already. */
    static PostgresPrograms unpack(Path parent) throws IOException {
        LIBRARY_LOG.setLevel(Level.WARNING);
        Path folder = parent.toAbsolutePath().resolve("PG-" + checksum());
        Path complete = folder.resolve(".complete");
        if (!Files.exists(complete)) {
            try (var tar = new TarArchiveInputStream(new XZCompressorInputStream(archive()))) {
                for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                    if (!entry.isDirectory()) {
                        extract(entry, tar, folder.resolve(entry.getName()));
                    }
                }
            }
            Files.createFile(complete);
        }
        return new PostgresPrograms(folder);
    }

    /** Runs a program until it exits. If it fails, the message of the exception is its first error, in one line. */
    void run(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (LinuxUtils.isUnshareAvailable()) {  // true only for root, which PostgreSQL refuses to run as
            command.addAll(List.of("unshare", "-U"));
        }
        command.add(folder.resolve("bin").resolve(program).toString());
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = awaitOutput(process);
        if (process.exitValue() != 0) {
            Matcher error = ERROR.matcher(output);
            throw new IOException(error.find() ? error.group(1) : output.strip().replaceAll("\\s+", " "));
        }
    }

    /** Reads only the available bytes: a server that the process starts keeps the pipe open. */
    private static String awaitOutput(Process process) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try (InputStream pipe = process.getInputStream()) {
            boolean hasExited;
            do {
                hasExited = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
                output.writeBytes(pipe.readNBytes(pipe.available()));
            } while (!hasExited);
            return output.toString(UTF_8);
        } catch (InterruptedException e) {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for PostgreSQL");
        }
    }

    private static void extract(TarArchiveEntry entry, InputStream content, Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file);
        if (entry.isSymbolicLink()) {
            Files.createSymbolicLink(file, Path.of(entry.getLinkName()));
        } else {
            Files.copy(content, file);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private static String checksum() throws IOException {
        try (CheckedInputStream archive = new CheckedInputStream(archive(), new CRC32())) {
            archive.transferTo(OutputStream.nullOutputStream());
            return Long.toHexString(archive.getChecksum().getValue());
        }
    }

    private static InputStream archive() throws IOException {
        String system = System.getProperty("os.name");
        return DefaultPostgresBinaryResolver.INSTANCE.getPgBinary(system.startsWith("Mac") ? "Darwin" : system,
                System.getProperty("os.arch"));
    }
}
