package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.NAME_TAKEN;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.Caller;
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
    /** A stale answer never sends a request to another space, but lacks denials that another node has just set. */
    private static final Duration OWN_NAME_AGE = Duration.ofSeconds(1);
    private static final long MAX_OWN_NAMES = 10_000;

    /** The columns that {@link #claim(ResultSet)} reads. */
    private static final String CLAIM = """
            space.name, claim.space, claim.bucket, denying_policy, concat('checked ', denials_id),
            ARRAY(SELECT DISTINCT condition FROM directory.bucket_grant
                   WHERE space = claim.space AND bucket = claim.bucket AND condition IS NOT NULL) AS conditions""";
    private static final String FIND = """
            SELECT %s FROM directory.bucket_name AS claim JOIN directory.space USING (space)
              LEFT JOIN directory.access_control USING (space, bucket)
             WHERE claim.name = ?""".formatted(CLAIM);
    /** Has a row if the space {@code wanted.space} has a bucket named {@code wanted.name}, or one in its history. */
    private static final String OWN = """
            SELECT true AS is_own, (SELECT denying_policy FROM directory.access_control
                                     WHERE space = own.space AND bucket = folder.entry) AS own_policy
              FROM directory.space AS own
              JOIN directory.entry AS top ON top.space = own.space AND top.parent IS NULL AND top.key = '/'
              LEFT JOIN directory.entry AS folder
                ON folder.space = own.space AND folder.parent = top.entry AND folder.key = wanted.name || '/'
             WHERE own.name = wanted.space AND (folder.entry IS NOT NULL OR EXISTS (
                   SELECT FROM directory.place
                    WHERE space = own.space AND parent = top.entry AND key = wanted.name || '/' OFFSET 0))""";
    private static final String RESOLVE = """
            SELECT %s, is_own, own_policy
              FROM (SELECT ?::text, ?::text) AS wanted (name, space) LEFT JOIN LATERAL (%s OFFSET 0) AS own ON true
              LEFT JOIN directory.bucket_name AS claim ON claim.name = wanted.name AND is_own IS NULL
              LEFT JOIN directory.space ON space.space = claim.space
              LEFT JOIN directory.access_control AS rules
                ON rules.space = claim.space AND rules.bucket = claim.bucket""".formatted(CLAIM, OWN);
    private static final String INSERT =
            "INSERT INTO directory.bucket_name (name, space, bucket) VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
    private static final String LOCK =
            "SELECT FROM directory.bucket_name WHERE name = ? AND space = ? AND bucket = ? FOR UPDATE";
    private static final String COUNT = "SELECT count(*) FROM directory.bucket_name WHERE space = ?";

    /**
     * The bucket that has a name: the name and the number of its space, and the number of its folder.
     *
     * @param checked    begins the {@code second_subject} of its grants, which so apply only with these very denials
     * @param conditions those of its {@linkplain Grant#condition grants}
     */
    public record Claim(String spaceName, int space, long entry, List<Denial> denials, String checked,
            List<String> conditions) {
        /** Returns the sender of a request as a guest in this bucket, with the conditions that it meets. */
        public Caller guest(Caller sender, PolicyCondition.Request request) {
            Caller guest = sender.asGuest().withSubject(checked);
            for (String condition : conditions) {
                if (PolicyCondition.allHold(PolicyCondition.read(Format.parseJson(condition)), request)) {
                    guest = guest.withSubject(checked + condition);
                }
            }
            return guest;
        }
    }

    /** What a name means in a space: the bucket of another space, or else its own, which has these denials. */
    public record Meaning(Optional<Claim> foreign, List<Denial> ownDenials) {
    }

    /** With {@code changes} in the key, a lookup that began before a change cannot be used after it. */
    private record Name(String space, String bucket, long changes) {
    }

    private final Database database;
    private final AtomicLong changes = new AtomicLong();
    private final Cache<Name, Meaning> ownNames = Caffeine.newBuilder().maximumSize(MAX_OWN_NAMES)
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
     * Finds the bucket that has claimed a name, unless {@code ownSpace} has a bucket of that name, or had one within
     * the time of its history. Otherwise an intruder could rename a bucket, claim its name, and get all later uploads.
     */
    public Meaning resolve(String name, String ownSpace) {
        FileName.requireCharacters(name);
        Name wanted = new Name(ownSpace, name, changes.get());
        return Optional.ofNullable(ownNames.getIfPresent(wanted)).orElseGet(() -> database.first(RESOLVE, row -> {
            Meaning meaning = new Meaning(row.getString(1) == null ? Optional.empty() : Optional.of(claim(row)),
                    denials(row.getString("own_policy")));
            if (row.getBoolean("is_own")) {
                ownNames.put(wanted, meaning);
            }
            return meaning;
        }, name, ownSpace).orElseThrow());
    }

    /** Makes this node see a change of a bucket's denials at once. Call it after the commit. */
    public void forgetDenials() {
        changes.incrementAndGet();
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
        return new Claim(row.getString(1), row.getInt(2), row.getLong(3), denials(row.getString(4)),
                row.getString(5), Sql.list(row, "conditions", String.class));
    }

    private static List<Denial> denials(String policy) {
        return policy == null ? List.of() : Denial.ofPolicy(policy);
    }
}
