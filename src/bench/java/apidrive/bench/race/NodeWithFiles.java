package apidrive.bench.race;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.bench.client.BucketClient;
import apidrive.bench.client.Parallel;
import apidrive.bench.client.Payload;
import apidrive.bench.measure.Markdown;
import apidrive.common.sql.Sql;

/**
 * A node whose bucket already has many files, in folders of 1,000. SQL copies their rows from two uploaded files,
 * because millions of uploads would take hours.
 *
 * <p>Every tenth file is inline; with more, the directory would have no room for new inline files. The others all
 * refer to the chunks of one file. So every file can be read, and the directory has its full size, but the tables of
 * chunks do not.
 */
final class NodeWithFiles extends ApiDrive {
    static final int INLINE_BYTES = 256;
    static final int CHUNKED_BYTES = 8 * Payload.KIB;
    /** The seed of every file's {@link Payload}. */
    static final long SEED = 1;
    private static final int INLINE_STEP = 10;
    private static final long PIN_RANGE = 1L << 62;  // the pins of a directory differ in their last 62 bits
    private static final int WRITERS = 2;
    private static final int BATCH = 50;  // folders in a transaction

    private static final String SIZE = "SELECT pg_size_pretty(pg_database_size(current_database()))";
    private static final String BUCKET_ENTRY = "SELECT entry FROM directory.entry WHERE key = ?";
    /**
     * Parameters: the bucket's entry, the first and last folder, the files in a folder, the distance between two pins,
     * and the step between inline files. The pins are spread over the range of real ones, but ascend, because random
     * inserts into large indexes are slow.
     */
    private static final String FILL = """
            WITH model AS (
                SELECT space, parent, key, content, root, size, sha256, aes_key, md5, inline, media_type
                  FROM directory.entry JOIN directory.version USING (space, entry)
                       JOIN directory.content USING (space, content)
                 WHERE (space, parent) = (SELECT space, entry FROM directory.entry WHERE entry = ?)),
            folder AS (
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, parent, number || '/', now() FROM model, generate_series(?, ?) AS number
                 WHERE key = 'inline'
                RETURNING space, entry),
            file AS (
                INSERT INTO directory.entry (space, parent, key, version, stored_at)
                SELECT space, entry, generate_series(0, ? - 1)::text, 1, now() FROM folder
                RETURNING entry, parent, key::integer AS number),
            pinned AS (
                SELECT space, entry, file.parent AS folder, root, size, sha256, aes_key, md5, inline, media_type,
                       (left(content::text, 19) || to_hex((1::bigint << 63) + entry * ?))::uuid AS pin
                  FROM file JOIN model ON (number % ? = 0) = (key = 'inline')),
            content AS (
                INSERT INTO directory.content (space, content, root, size, sha256, stored_at, aes_key, md5, inline)
                SELECT space, pin, root, size, sha256, now(), aes_key, md5, inline FROM pinned),
            version AS (
                INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at)
                SELECT space, entry, 1, pin, media_type, '{}', now() FROM pinned),
            total AS (
                INSERT INTO directory.total (space, entry, parent, bytes, files, entries, tag)
                SELECT space, entry, folder, size, 1, 0, entry FROM pinned)
            INSERT INTO directory.total (space, entry, bytes, files, entries, tag)
            SELECT space, folder, sum(size), count(*), count(*), folder FROM pinned GROUP BY space, folder""";

    final int folders;

    /** {@code files} is rounded down to a multiple of 1,000. */
    NodeWithFiles(int files, Path parent, Path war, RaceOptions options) {
        super(Markdown.format("%,d files", files), parent, war, options);
        folders = files / Reads.PAGE;
    }

    @Override
    void start() throws Exception {
        super.start();
        upload("inline", INLINE_BYTES);
        upload("chunked", CHUNKED_BYTES);
        long began = System.nanoTime();
        Parallel.run(WRITERS, this::fill);
        try (Connection connection = superuser(directoryFolder());
             Statement statement = connection.createStatement()) {
            statement.execute("VACUUM ANALYZE");
            statement.execute("CHECKPOINT");
            System.err.println(Markdown.format("%s: filled in %.0f s; the directory has %s", name(),
                    (System.nanoTime() - began) / 1e9,
                    Sql.first(connection, SIZE, row -> row.getString(1)).orElseThrow()));
        }
    }

    /** Returns the name of a random file in a folder; {@code bytes} is INLINE_BYTES or CHUNKED_BYTES. */
    static int randomFile(int bytes) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int inline = random.nextInt(Reads.PAGE / INLINE_STEP) * INLINE_STEP;
        return bytes == INLINE_BYTES ? inline : inline + random.nextInt(1, INLINE_STEP);
    }

    private void upload(String key, int bytes) throws IOException {
        try (BucketClient files = new BucketClient(bucket(Access.S3, 0), bytes)) {
            files.put(key, SEED);
        }
    }

    private void fill(int writer) throws Exception {
        try (Connection connection = superuser(directoryFolder());
             Statement statement = connection.createStatement()) {
            statement.execute("SET session_replication_role = replica");  // skips triggers and foreign keys
            long bucket = Sql.first(connection, BUCKET_ENTRY, row -> row.getLong(1), BUCKET + "/").orElseThrow();
            for (int first = writer * BATCH; first < folders; first += WRITERS * BATCH) {
                Sql.run(connection, FILL, bucket, first, Math.min(first + BATCH, folders) - 1, Reads.PAGE,
                        PIN_RANGE / (folders * (Reads.PAGE + 1L)), INLINE_STEP);
            }
        }
    }
}
