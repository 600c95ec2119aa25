package apidrive.postgres.embedded;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

import apidrive.common.os.OperatingSystem;
import io.zonky.test.db.postgres.util.LinuxUtils;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;

/**
 * Unpacks and runs the bundled programs of PostgreSQL. The library that bundles them can start a server too, but it
 * notices a failed start only by a timeout, does not report the cause, and then never releases its file lock.
 */
final class PostgresPrograms {
    private static final long POLL_MILLIS = 50;
    private static final Pattern ERROR =
            Pattern.compile("(?:FATAL|PANIC|error): ++(?!the database system is)(.+)");  // skips refused connections

    private final Path folder;

    private PostgresPrograms(Path folder) {
        this.folder = folder;
    }

    /** Unpacks the programs below {@code parent}, unless this version is there. Throws if they cannot run. */
    static PostgresPrograms unpack(Path parent) throws IOException {
        Path folder = parent.toAbsolutePath().resolve("PG-" + checksum());
        Path complete = folder.resolve(".complete");
        if (!Files.exists(complete)) {
            try (var tar = new TarArchiveInputStream(new XZCompressorInputStream(Platform.CURRENT.openArchive()))) {
                for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                    if (!entry.isDirectory()) {
                        extract(entry, tar, folder.resolve(entry.getName()));
                    }
                }
            }
            Files.createFile(complete);
        }
        PostgresPrograms programs = new PostgresPrograms(folder);
        programs.requireRunnable();
        return programs;
    }

    /** Runs a program, and returns its output. If it fails, the exception has its first error, in one line. */
    String run(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (LinuxUtils.isUnshareAvailable()) {  // true only for root, which PostgreSQL refuses to run as
            command.addAll(List.of("unshare", "-U"));
        }
        command.add(folder.resolve("bin").resolve(OperatingSystem.executable(program)).toString());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");  // errors in English; on macOS, no server starts without a locale
        Process process = builder.start();
        String output = awaitOutput(process);
        if (process.exitValue() != 0) {
            Matcher error = ERROR.matcher(output);
            throw new IOException(error.find() ? error.group(1) : output.strip().replaceAll("\\s+", " "));
        }
        return output;
    }

    private void requireRunnable() throws IOException {
        try {
            run("postgres", "--version");
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException("its programs cannot run on this system, so " + Platform.USE_EXTERNAL
                    + " (they need " + Platform.CURRENT.libraries() + "; " + e.getMessage() + ")", e);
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
        } catch (InterruptedException _) {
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
            if (!OperatingSystem.isWindows()) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        }
    }

    private static String checksum() throws IOException {
        try (CheckedInputStream archive = new CheckedInputStream(Platform.CURRENT.openArchive(), new CRC32())) {
            archive.transferTo(OutputStream.nullOutputStream());
            return Long.toHexString(archive.getChecksum().getValue());
        }
    }
}
