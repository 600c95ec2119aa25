package apidrive.directory.protocols.s3;

import static java.time.temporal.ChronoUnit.DAYS;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.name.FileName;
import apidrive.common.sql.Page;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.protocols.multipart.MultipartCleanupJob;
import apidrive.directory.protocols.multipart.MultipartRows;
import apidrive.directory.protocols.s3.ExpiredVersions.Expired;

/**
 * A scan of a bucket for the versions that its lifecycle rules had expired by {@code day}. It reads only the keys with
 * the prefix of a rule. The calling method owns the transaction.
 *
 * @param id    of the rules
 * @param after the scan continues after this key
 */
record LifecycleScan(UUID id, String space, String bucketName, Bucket bucket, Instant day, String after) {
    /** The keys that one step reads, in about 0.1 s. */
    static final int KEYS = 500;
    /** A step ends with the key that brings its expired versions to this number. Deleting them takes 0.5 s. */
    static final int VERSIONS = 100;

    /**
     * What one step has found.
     *
     * @param expired within a key, the oldest comes first
     * @param lastKey the last key that was read
     * @param hasMore whether that key has further expired versions
     */
    record Batch(List<Expired> expired, String lastKey, boolean hasMore) {
    }

    /** Returns the next expired versions; empty at the end of the bucket. */
    Optional<Batch> next(Connection connection) throws SQLException {
        List<LifecycleRule> rules = enabledRules(connection);
        Optional<String> prefix = rules.stream().filter(LifecycleRule::expiresVersions).map(LifecycleRule::prefix)
                .filter(start -> KeyQuery.ORDER.compare(after, start + FileName.AFTER_ALL) < 0).min(KeyQuery.ORDER);
        return prefix.isEmpty() ? Optional.empty() : Optional.of(next(connection, rules, prefix.get()));
    }

    /** Ends the unfinished uploads that the rules had expired; {@link MultipartCleanupJob} then deletes them. */
    void endUploads(Change change) throws SQLException {
        for (LifecycleRule rule : enabledRules(change.connection())) {
            if (rule.uploadDays().isPresent()) {
                MultipartRows.expireOld(change, bucket.space(), bucketName, rule.prefix(),
                        day.minus(rule.uploadDays().get(), DAYS));
            }
        }
    }

    private Batch next(Connection connection, List<LifecycleRule> rules, String prefix) throws SQLException {
        Page<Map.Entry<String, Long>> keys =
                new KeyWalk(connection, bucket, new KeyQuery(prefix, "", after, KEYS)).withDeleted();
        List<Map.Entry<String, Long>> read = keys.items().stream().limit(KEYS).toList();
        List<Expired> expired = new ArrayList<>();
        for (Map.Entry<String, Long> key : read) {
            Page<Expired> ofKey = ExpiredVersions.find(
                    new KeyHistory(connection, bucket, key.getKey(), key.getValue()), rules, day, VERSIONS);
            int end = expired.size();
            ofKey.items().forEach(version -> expired.add(end, version));
            if (ofKey.hasMore() || expired.size() >= VERSIONS) {
                return new Batch(expired, key.getKey(), ofKey.hasMore());
            }
        }
        boolean isLastPage = !keys.hasMore() && read.size() == keys.items().size();
        return new Batch(expired, isLastPage ? prefix + FileName.AFTER_ALL : read.getLast().getKey(),
                false);
    }

    private List<LifecycleRule> enabledRules(Connection connection) throws SQLException {
        return LifecycleRows.of(connection, bucket).all().stream().filter(LifecycleRule::isEnabled).toList();
    }
}
