package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.NAME_TAKEN;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.lookup.Bucket;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/**
 * The names that buckets have claimed in the whole drive. Each space has its own bucket names, so only a claim tells
 * which bucket another client means. A claim lasts until the bucket is renamed, moved or deleted: closing a bucket for
 * a while does not let another account take over its URLs. Thread-safe.
 */
public final class BucketNames {
    /** Keeps one account from taking all good names. */
    private static final int MAX_PER_SPACE = 100;
    /** A name outlasts its bucket anyway. A stale answer refuses a request, and never sends it to another space. */
    private static final Duration OWN_NAME_AGE = Duration.ofSeconds(1);
    private static final long MAX_OWN_NAMES = 10_000;

    private static final String FIND = """
            SELECT space.name, space, bucket FROM directory.bucket_name AS claim JOIN directory.space USING (space)
             WHERE claim.name = ?""";
    /** Whether the space {@code wanted.space} has a bucket named {@code wanted.name}, or has one in its history. */
    private static final String IS_OWN = """
            EXISTS (SELECT FROM directory.space AS own
                      JOIN directory.entry AS top ON top.space = own.space AND top.parent IS NULL AND top.key = '/'
                     WHERE own.name = wanted.space AND EXISTS (
                           SELECT FROM directory.entry
                            WHERE space = own.space AND parent = top.entry AND key = wanted.name || '/'
                            UNION ALL
                           SELECT FROM directory.place
                            WHERE space = own.space AND parent = top.entry AND key = wanted.name || '/'))""";
    private static final String FIND_FOREIGN = """
            SELECT space.name, claim.space, claim.bucket, is_own
              FROM (SELECT ?::text, ?::text) AS wanted (name, space) CROSS JOIN LATERAL (SELECT %s) AS own (is_own)
              LEFT JOIN directory.bucket_name AS claim ON claim.name = wanted.name AND NOT is_own
              LEFT JOIN directory.space ON space.space = claim.space""".formatted(IS_OWN);
    private static final String INSERT =
            "INSERT INTO directory.bucket_name (name, space, bucket) VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
    private static final String LOCK =
            "SELECT FROM directory.bucket_name WHERE name = ? AND space = ? AND bucket = ? FOR UPDATE";
    private static final String COUNT = "SELECT count(*) FROM directory.bucket_name WHERE space = ?";

    /** The bucket that has a name: the name and the number of its space, and the number of its folder. */
    public record Claim(String spaceName, int space, long entry) {
    }

    private record Name(String space, String bucket) {
    }

    private final Database database;
    private final Cache<Name, Boolean> ownNames = Caffeine.newBuilder().maximumSize(MAX_OWN_NAMES)
            .expireAfterWrite(OWN_NAME_AGE).executor(Runnable::run).build();

    public BucketNames(Database database) {
        this.database = database;
    }

    /** Returns the bucket that has claimed a name. Checks no rights. */
    public Optional<Claim> find(String name) {
        FileName.requireCharacters(name);
        return database.first(FIND, BucketNames::claim, name);
    }

    /**
     * Returns the bucket that has claimed a name, unless {@code ownSpace} has a bucket of that name, or had one within
     * the time of its history. Otherwise an intruder could rename a bucket, claim its name, and get all later uploads.
     */
    public Optional<Claim> findForeign(String name, String ownSpace) {
        FileName.requireCharacters(name);
        Name wanted = new Name(ownSpace, name);
        if (ownNames.getIfPresent(wanted) != null) {
            return Optional.empty();
        }
        return database.first(FIND_FOREIGN, row -> {
            if (row.getBoolean("is_own")) {
                ownNames.put(wanted, true);
            }
            return row.getString(1) == null ? Optional.<Claim>empty() : Optional.of(claim(row));
        }, name, ownSpace).orElseThrow();
    }

    /**
     * Claims the name of a bucket unless it has done so, and locks the claim until the change ends. Checks no rights.
     * Throws NAME_TAKEN and QUOTA_EXCEEDED.
     */
    static void claim(Change change, Bucket bucket, String name) throws SQLException {
        Connection connection = change.connection();
        if (Sql.run(connection, INSERT, name, bucket.space(), bucket.entry()) > 0
                && Sql.first(connection, COUNT, row -> row.getLong(1), bucket.space()).orElseThrow() > MAX_PER_SPACE) {
            throw QUOTA_EXCEEDED.because("a space can open at most " + MAX_PER_SPACE + " buckets to others");
        } else if (!Sql.exists(connection, LOCK, name, bucket.space(), bucket.entry())) {
            throw NAME_TAKEN.because("a bucket that others can use needs a name that is unique in the drive, and "
                    + "another space has claimed '" + name + "'; rename your bucket");
        }
    }

    private static Claim claim(ResultSet row) throws SQLException {
        return new Claim(row.getString(1), row.getInt(2), row.getLong(3));
    }
}
