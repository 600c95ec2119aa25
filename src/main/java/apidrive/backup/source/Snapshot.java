package apidrive.backup.source;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

import apidrive.common.config.TemporaryFiles;
import apidrive.common.os.DiskFiles;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.Dump;
import apidrive.directory.dumps.catalog.BackupCatalog;
import apidrive.directory.dumps.catalog.FileIndex;
import apidrive.directory.dumps.catalog.FileIndexWriter;

/**
 * The directory at one moment. A node sends it as a ZIP archive of four entries: this record, the encrypted
 * {@link Dump}, and the {@link BackupCatalog} and {@link FileIndex} from the same transaction.
 *
 * @param directory the id of the directory
 * @param bytes     about how many bytes the items of the catalog have
 */
public record Snapshot(String directory, Instant time, long bytes) {
    /** The version of this archive, of segments and of restore points, which change together. */
    public static final int FORMAT = 1;
    public static final String DUMP = "directory.dump";
    public static final String CATALOG = "catalog";
    public static final String FILE_INDEX = "files.zip";

    private static final String SUMMARY = "summary.json";
    private static final List<String> FILES = List.of(DUMP, CATALOG, FILE_INDEX);
    private static final int MAX_SUMMARY_BYTES = 1_024;

    /** Writes the archive. It passes through temporary files, so that a slow client keeps no transaction open. */
    public static void write(Database directory, MasterKey masterKey, OutputStream out) throws IOException {
        Path folder = TemporaryFiles.createFolder();
        try {
            Document summary = directory.inTransaction(connection -> {
                Dump.beginSnapshot(connection);
                Dump.Summary dumped = new Dump(folder.resolve(DUMP), masterKey).write(connection);
                FileIndexWriter.write(connection, folder.resolve(FILE_INDEX), masterKey);
                return new Document().with("Format", FORMAT).with("Directory", dumped.directory().toString())
                        .with("Time", dumped.at().truncatedTo(ChronoUnit.SECONDS).toString())
                        .with("Bytes", BackupCatalog.write(connection, folder.resolve(CATALOG)));
            });
            ZipOutputStream zip = new ZipOutputStream(out);
            zip.setLevel(Deflater.NO_COMPRESSION);
            zip.putNextEntry(new ZipEntry(SUMMARY));
            zip.write(Format.JSON.write(summary));
            for (String name : FILES) {
                zip.putNextEntry(new ZipEntry(name));
                Files.copy(folder.resolve(name), zip);
            }
            zip.finish();
        } finally {
            DiskFiles.deleteTree(folder);
        }
    }

    /** Extracts the files into a folder. Throws IOException if the archive is cut short or fails its checksums. */
    public static Snapshot unpack(Path archive, Path folder) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(Files.newInputStream(archive)))) {
            Document summary = Format.JSON.readDocument(next(zip, SUMMARY).readNBytes(MAX_SUMMARY_BYTES));
            if (summary.number("Format").orElse(0) != FORMAT) {
                throw new IOException("the server writes backups in another format; use the server's build");
            }
            for (String name : FILES) {
                Files.copy(next(zip, name), folder.resolve(name));
            }
            return new Snapshot(summary.text("Directory").orElseThrow(),
                    Instant.parse(summary.text("Time").orElseThrow()), summary.number("Bytes").orElseThrow());
        }
    }

    private static InputStream next(ZipInputStream zip, String name) throws IOException {
        ZipEntry entry = zip.getNextEntry();
        if (entry == null || !entry.getName().equals(name)) {
            throw new IOException("the server's snapshot lacks " + name + "; use the server's build");
        }
        return zip;
    }
}
