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
import apidrive.directory.dumps.Dump;
import apidrive.directory.dumps.SpaceLeavingOutput;

/** Writes a {@link FileIndex}. */
public final class FileIndexWriter {
    private static final int BLOCK_CHARACTERS = 256 << 10;  // about 800 files
    /**
     * Has the columns of {@link IndexedEntry.Field}. Ids have a fixed length, so they sort like their numbers. It
     * sorts only the entries, and then looks up the rest, because whole rows may exceed temp_file_limit.
     */
    private static final String ROWS = """
            SELECT encode(int4send(place_space) || int8send(place_parent), 'hex'), place_key,
                   encode(int4send(entry.space) || int8send(entry.entry), 'hex'),
                   concat_ws(' ', COALESCE(mtime, extract(epoch FROM COALESCE(version.stored_at, entry.stored_at))),
                             btime),
                   size::text, executable::text, media_type, headers::text, metadata::text, content.content::text,
                   encode(root, 'hex'), encode(sha256, 'hex'), encode(aes_key, 'hex'), deflated::text,
                   COALESCE(encode(inline, 'base64'), '-'),
                   (SELECT string_agg(concat_ws(' ', encode(part.root, 'hex'), pin, part.size),
                                      chr(10) ORDER BY number)
                      FROM directory.part
                     WHERE multipart_tag IS NOT NULL AND (part.space, part.content) = (content.space, content.content))
              FROM (SELECT space, entry, version, stored_at, COALESCE(parent, 0) AS place_parent,
                           CASE WHEN parent IS NULL THEN 0 ELSE space END AS place_space,
                           CASE WHEN parent IS NULL THEN name || '/' ELSE key END AS place_key
                      FROM directory.entry JOIN directory.space USING (space) WHERE parent IS NOT NULL OR key = '/'
                     ORDER BY place_space, place_parent, place_key OFFSET 0) AS entry
              LEFT JOIN LATERAL (
                   SELECT * FROM directory.version
                    WHERE (space, entry, version) = (entry.space, entry.entry, entry.version) OFFSET 0
                   ) AS version ON true
              LEFT JOIN LATERAL (
                   SELECT * FROM directory.content
                    WHERE (space, content) = (version.space, version.content) OFFSET 0) AS content ON true
             ORDER BY place_space, place_parent, place_key""";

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
        TimeLimit.extend(connection, Dump.MAX_STATEMENT, same -> {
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
