package apidrive.directory.dumps.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.common.wire.Digest;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.SpaceLeavingOutput;

/** Writes a {@link FileIndex}. */
public final class FileIndexWriter {
    private static final int BLOCK_CHARACTERS = 256 << 10;  // about 800 files
    /** Has the columns of {@link IndexedEntry.Field}. Ids have a fixed length, so they sort like their numbers. */
    private static final String ROWS = """
            SELECT encode(int4send(place.space) || int8send(place.parent), 'hex'), place.key,
                   encode(int4send(entry.space) || int8send(entry.entry), 'hex'),
                   COALESCE(mtime, extract(epoch FROM COALESCE(version.stored_at, entry.stored_at)))::text,
                   size::text, executable::text, media_type, headers::text, metadata::text, content.content::text,
                   encode(root, 'hex'), encode(sha256, 'hex'), encode(aes_key, 'hex'), deflated::text,
                   COALESCE(encode(inline, 'base64'), '-'),
                   (SELECT string_agg(concat_ws(' ', encode(part.root, 'hex'), pin, part.size),
                                      chr(10) ORDER BY number)
                      FROM directory.part
                     WHERE multipart_tag IS NOT NULL AND (part.space, part.content) = (content.space, content.content))
              FROM directory.entry JOIN directory.space ON space.space = entry.space
              LEFT JOIN directory.version
                     ON (version.space, version.entry, version.version) = (entry.space, entry.entry, entry.version)
              LEFT JOIN directory.content ON (content.space, content.content) = (version.space, version.content),
                   LATERAL (SELECT CASE WHEN parent IS NULL THEN 0 ELSE entry.space END, COALESCE(parent, 0),
                                   CASE WHEN parent IS NULL THEN space.name || '/' ELSE entry.key END
                           ) AS place (space, parent, key)
             WHERE entry.parent IS NOT NULL OR entry.key = '/'
             ORDER BY place.space, place.parent, place.key""";

    private final ZipOutputStream zip;
    private final MasterKey masterKey;
    private final StringBuilder block = new StringBuilder();
    private final StringBuilder table = new StringBuilder();

    private FileIndexWriter(ZipOutputStream zip, MasterKey masterKey) {
        this.zip = zip;
        this.masterKey = masterKey;
    }

    /** Writes the index of all spaces. The connection must be in a transaction. */
    public static void write(Connection connection, Path file, MasterKey masterKey) throws SQLException {
        TimeLimit.extend(connection, BackupCatalog.MAX_SORT, same -> {
            try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(new SpaceLeavingOutput(file)))) {
                zip.setLevel(Deflater.BEST_SPEED);  // only takes back what base64 adds
                FileIndexWriter writer = new FileIndexWriter(zip, masterKey);
                Sql.eachInBatches(same, ROWS, writer::add);
                writer.finishBlock();
                writer.put(FileIndex.TABLE, writer.seal(writer.table));
                return null;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void add(ResultSet row) throws SQLException {
        if (block.length() >= BLOCK_CHARACTERS) {
            finishBlock();
        }
        if (block.isEmpty()) {
            table.append(row.getString(1)).append(row.getString(2)).append(FileIndex.END);
        }
        for (int column = 1; column <= FileIndex.FIELDS; column++) {
            block.append(Objects.toString(row.getString(column), "")).append(FileIndex.END);
        }
    }

    private void finishBlock() {
        byte[] sealed = seal(block);
        String name = Digest.of(sealed).toString();
        put(name, sealed);
        table.append(name).append(FileIndex.END);
        block.setLength(0);
    }

    private byte[] seal(StringBuilder text) {
        return masterKey.encrypt(text.toString()).getBytes(UTF_8);
    }

    private void put(String name, byte[] bytes) {
        try {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
