package apidrive.backup.storage;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.TemporaryFiles;
import apidrive.common.job.Threads;
import apidrive.common.os.DiskFiles;
import apidrive.common.problem.ProblemException;
import apidrive.piece.cloud.CloudHttp;
import apidrive.piece.cloud.S3Bucket;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** A backup in an S3 bucket. Drafts and fetched files are in a temporary folder. */
final class BucketTarget implements BackupTarget {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);  // enough for a part at 70 kB/s
    private static final int CONNECTIONS = 4;
    private static final int ATTEMPTS = 3;
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int FETCH_BYTES = 4 << 20;  // in one request
    private static final int OPEN_ARCHIVES = 32;  // a pack's list of entries takes up to 700 kB

    @FunctionalInterface
    private interface Request<T> {
        T send() throws IOException;
    }

    private final Path temporary = TemporaryFiles.createFolder();
    /** Private addresses are allowed, because only administrators and operators choose the bucket. */
    private final CloudHttp http = new CloudHttp(true, InetAddress::getAllByName, TIMEOUT, CONNECTIONS);
    private final Cache<String, ZipFile> archives =
            Caffeine.newBuilder().maximumSize(OPEN_ARCHIVES).executor(Runnable::run).build();
    private final String location;
    private final S3Bucket bucket;
    private final String prefix;

    BucketTarget(String location, Map<String, String> settings, Map<String, String> secrets, String prefix)
            throws IOException {
        this.location = location;
        this.bucket = new S3Bucket(http, settings, secrets);
        this.prefix = prefix;
    }

    @Override
    public void create() {
        // a bucket has no folders
    }

    @Override
    public boolean lock() {
        return false;
    }

    @Override
    public Map<String, Long> list(String folder) throws IOException {
        return send(() -> {
            Map<String, Long> files = new HashMap<>();
            bucket.list(prefix + folder, (key, size) -> files.put(key.substring(prefix.length()), size));
            return files;
        });
    }

    /** A file of a backup changes only by growing, so a copy of the same size is still right. */
    @Override
    public synchronized Path fetch(String name) throws IOException {
        long size = size(name);
        Path copy = draft(name + "." + size);
        if (!Files.exists(copy) || Files.size(copy) != size) {
            try (OutputStream out = Files.newOutputStream(copy)) {
                for (long from = 0; from < size; from += FETCH_BYTES) {
                    out.write(read(name, from, (int) Math.min(FETCH_BYTES, size - from)));
                }
            }
        }
        return copy;
    }

    @Override
    public byte[] readEntry(String name, String entry, int maxBytes) throws IOException {
        ZipFile zip = archives.getIfPresent(name);
        if (zip == null) {
            zip = ZipFile.builder().setIgnoreLocalFileHeader(true).setSeekableByteChannel(
                    new RangeChannel(size(name), (from, length) -> read(name, from, length))).get();
            archives.put(name, zip);
        }
        synchronized (zip) {  // its channel has one position
            ZipArchiveEntry found = Optional.ofNullable(zip.getEntry(entry))
                    .orElseThrow(() -> new ZipException("no entry " + entry));
            byte[] bytes = new byte[(int) Math.min(maxBytes, found.getSize())];
            try (DataInputStream in = new DataInputStream(zip.getInputStream(found))) {
                in.readFully(bytes);
            }
            return bytes;
        }
    }

    @Override
    public Path draft(String name) {
        return temporary.resolve(name.replace('/', '-'));
    }

    @Override
    public void store(Path draft, String name) throws IOException {
        send(() -> {
            bucket.put(prefix + name, draft);
            return null;
        });
    }

    @Override
    public boolean delete(String name) throws IOException {
        return send(() -> bucket.delete(prefix + name));
    }

    @Override
    public void close() throws IOException {
        http.close();
        DiskFiles.deleteTree(temporary);
    }

    @Override
    public String toString() {
        return location;
    }

    private long size(String name) throws IOException {
        return send(() -> bucket.size(prefix + name)).orElseThrow(() -> new NoSuchFileException(this + "/" + name));
    }

    private byte[] read(String name, long from, int length) throws IOException {
        return send(() -> bucket.read(prefix + name, from, length));
    }

    /** The failure is unchecked and no {@link ProblemException}, so that no reader takes it for a damaged file. */
    private <T> T send(Request<T> request) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.send();
            } catch (ProblemException e) {
                if (attempt == ATTEMPTS || !Threads.sleep(PAUSE.multipliedBy(attempt))) {
                    throw new CommandFailure(ExitCode.INCOMPLETE, "The bucket cannot be used: " + e.detail() + ".");
                }
            }
        }
    }
}
