package apidrive.directory.features.thumbnail;

import java.time.InstantSource;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.directory.files.version.FileVersion;
import apidrive.object.ContentKey;
import apidrive.parser.UnreadableFile;
import apidrive.parser.picture.OfficePdfTask.Pages;
import apidrive.parser.text.TextFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored thumbnails and PDFs of contents, and the reasons why contents have none, or no text. It checks no rights.
 * Thread-safe.
 */
public final class ThumbnailStore {
    private static final Logger LOG = LoggerFactory.getLogger(ThumbnailStore.class);
    private static final String ANY_PICTURE = "any picture";
    /** A content that was moved is in two spaces, and has the same key in both. */
    private static final String FIND = """
            SELECT picture, failure FROM directory.thumbnail
             WHERE content = ? AND kind IN (?, ?) ORDER BY failure NULLS FIRST LIMIT 1""";
    private static final String FIND_FAILURE =
            "SELECT failure FROM directory.thumbnail WHERE content = ? AND kind = ?";
    /** Skips a content that is being deleted. */
    private static final String INSERT = """
            INSERT INTO directory.thumbnail (space, content, kind, stored_at, picture, failure)
            SELECT space, content, ?, ?, ?, ? FROM directory.content WHERE content = ?
             LIMIT 1 FOR KEY SHARE SKIP LOCKED
                ON CONFLICT DO NOTHING""";

    /** Exactly one of the two is null. */
    private record Row(byte[] picture, String failure) {
    }

    private final Database directory;
    private final ThumbnailCleanupJob room;
    private final InstantSource clock;

    public ThumbnailStore(Database directory, ThumbnailCleanupJob room, InstantSource clock) {
        this.directory = directory;
        this.room = room;
        this.clock = clock;
    }

    /** Returns the picture with this maximum side in pixels. If there is none, throws the stored failure, if any. */
    public Optional<byte[]> find(FileVersion file, int side) throws UnreadableFile {
        return find(file, pictureKind(side), ANY_PICTURE);
    }

    /** Returns the PDF of an office file. If there is none, throws the stored failure, if any. */
    public Optional<byte[]> findPdf(FileVersion file, Pages pages) throws UnreadableFile {
        return find(file, pdfKind(pages), pdfKind(pages));
    }

    private Optional<byte[]> find(FileVersion file, String kind, String kindOfFailure) throws UnreadableFile {
        Optional<Row> found = directory.first(FIND, row -> new Row(row.getBytes(1), row.getString(2)), file.content(),
                kind, kindOfFailure);
        if (found.map(Row::failure).isPresent()) {
            throw new UnreadableFile(found.get().failure());
        }
        return found.map(Row::picture).map(stored -> key(file).map(key -> key.decryptSalted(stored)).orElse(stored));
    }

    /** Stores a picture, encrypted if the file is private. Does nothing if there is no room or the database fails. */
    public void put(FileVersion file, int side, byte[] picture) {
        put(file, pictureKind(side), picture);
    }

    /** Stores a PDF, encrypted if the file is private. Does nothing if there is no room or the database fails. */
    public void putPdf(FileVersion file, Pages pages, byte[] pdf) {
        put(file, pdfKind(pages), pdf);
    }

    private void put(FileVersion file, String kind, byte[] picture) {
        byte[] stored = key(file).map(key -> key.encryptSalted(picture)).orElse(picture);
        if (room.tryAdd(stored.length)) {
            insert(file, kind, new Row(stored, null));
        }
    }

    /** Stores why a file has no thumbnail. Does nothing if there is no room or the database fails. */
    public void putFailure(FileVersion file, UnreadableFile failure) {
        putFailure(file, ANY_PICTURE, failure);
    }

    /** Stores why a file has no PDF. Does nothing if there is no room or the database fails. */
    public void putPdfFailure(FileVersion file, Pages pages, UnreadableFile failure) {
        putFailure(file, pdfKind(pages), failure);
    }

    /** Returns the stored reason why a file has no text in this format. */
    public Optional<String> findTextFailure(FileVersion file, TextFormat format) {
        return directory.first(FIND_FAILURE, row -> row.getString(1), file.content(), textKind(format));
    }

    /** Stores why a file has no text in this format. Does nothing if there is no room or the database fails. */
    public void putTextFailure(FileVersion file, TextFormat format, UnreadableFile failure) {
        putFailure(file, textKind(format), failure);
    }

    private void putFailure(FileVersion file, String kind, UnreadableFile failure) {
        if (room.tryAdd(0)) {
            insert(file, kind, new Row(null, failure.getMessage()));
        }
    }

    /** Each format has a row of its own, because a new name can make a file readable. */
    private static String textKind(TextFormat format) {
        return "text " + format;
    }

    private static String pdfKind(Pages pages) {
        return "pdf " + pages;
    }

    private static String pictureKind(int side) {
        return "picture " + side;
    }

    private void insert(FileVersion file, String kind, Row row) {
        try {
            directory.update(INSERT, kind, clock.instant(), row.picture(), row.failure(), file.content());
        } catch (RuntimeException e) {
            LOG.info("thumbnail not stored content={} reason={}", file.content(), e.toString());
        }
    }

    private static Optional<ContentKey> key(FileVersion file) {
        return file.encrypted().map(content -> content.encoding().key());
    }
}
