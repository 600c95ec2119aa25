package apidrive.directory.protocols.s3;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import apidrive.common.sql.Page;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.ObjectLock;

/** Applies lifecycle rules to the versions of one key, which it gets from the newest to the oldest. For one thread. */
final class ExpiredVersions {
    /** A version or delete marker that a rule has expired. */
    record Expired(String key, KeyVersion version, String ruleId) {
        /** Whether a version that was read later is the same, with the same tags, and as current as it was. */
        boolean matches(KeyVersion later) {
            return state(later).equals(state(version));
        }

        private static List<Object> state(KeyVersion version) {
            return List.of(version.id(), version.isLatest(), version.storedAt(), version.attributes().tags(),
                    version.file().map(FileVersion::content));
        }
    }

    private final String key;
    private final List<LifecycleRule> rules;
    private final Instant day;
    private KeyVersion successor;
    private int newerNoncurrent;

    private ExpiredVersions(String key, List<LifecycleRule> rules, Instant day) {
        this.key = key;
        this.rules = rules.stream().filter(rule -> key.startsWith(rule.prefix())).toList();
        this.day = day;
    }

    /** Returns the newest {@code limit} of the versions that these enabled rules had expired by {@code day}. */
    static Page<Expired> find(KeyHistory history, List<LifecycleRule> rules, Instant day, int limit)
            throws SQLException {
        ExpiredVersions versions = new ExpiredVersions(history.key(), rules, day);
        Page<Expired> expired = history.select(versions::next, limit);
        KeyVersion oldest = versions.successor;
        boolean isOnlyMarker = oldest != null && oldest.isLatest() && oldest.isDeleteMarker();
        return isOnlyMarker
                ? new Page<>(versions.check(oldest, rule -> rule.expiryOfCurrent(oldest)).stream().toList(), false)
                : expired;
    }

    private Optional<Expired> next(KeyVersion version) {
        KeyVersion newer = successor;
        successor = version;
        if (newer == null) {
            boolean isCurrentObject = version.isLatest() && !version.isDeleteMarker();
            return isCurrentObject ? check(version, rule -> rule.expiryOfCurrent(version)) : Optional.empty();
        }
        // The successor is older if another protocol has moved or restored it to this key.
        Instant replacedAt = Collections.max(List.of(newer.storedAt(), version.storedAt()));
        int newerVersions = newerNoncurrent;
        newerNoncurrent += version.isDeleteMarker() ? 0 : 1;
        return isLocked(version) ? Optional.empty()
                : check(version, rule -> rule.expiryOfNoncurrent(version, replacedAt, newerVersions));
    }

    /** The database would refuse these versions, but they could fill the limit and hide older ones. */
    private boolean isLocked(KeyVersion version) {
        ObjectLock lock = version.file().map(FileVersion::lock).orElse(ObjectLock.NONE);
        return lock.hasLegalHold() || lock.retainUntil().filter(day::isBefore).isPresent();
    }

    private Optional<Expired> check(KeyVersion version, Function<LifecycleRule, Optional<Instant>> expiry) {
        return LifecycleRule.earliest(rules, expiry).filter(first -> !first.at().isAfter(day))
                .map(first -> new Expired(key, version, first.ruleId()));
    }
}
