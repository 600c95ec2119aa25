package apidrive.directory.protocols.s3;

import static java.time.temporal.ChronoUnit.DAYS;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A lifecycle rule of a bucket. As in S3, a period of days ends at the midnight in UTC that follows it.
 *
 * @param uploadDays the age at which an unfinished multipart upload ends
 */
public record LifecycleRule(String id, boolean isEnabled, Filter filter, Current current, Noncurrent noncurrent,
        Optional<Integer> uploadDays) {
    /**
     * Selects the versions that meet all its conditions. Sizes are in bytes.
     *
     * @param isBarePrefix whether the client sent the prefix outside a filter, as older clients do
     */
    public record Filter(Optional<String> prefix, boolean isBarePrefix, Map<String, String> tags,
            Optional<Long> largerThan, Optional<Long> smallerThan) {
        /** Whether it can select delete markers and uploads, which have neither tags nor a size. */
        public boolean isOnlyPrefix() {
            return tags.isEmpty() && largerThan.isEmpty() && smallerThan.isEmpty();
        }

        /** A folder that another protocol has created has no version, and is never selected. */
        private boolean selects(KeyVersion version) {
            return version.isDeleteMarker() ? isOnlyPrefix() : version.file().isPresent()
                    && version.attributes().tags().entrySet().containsAll(tags.entrySet())
                    && version.size() > largerThan.orElse(-1L) && version.size() < smallerThan.orElse(Long.MAX_VALUE);
        }
    }

    /**
     * When a current version expires: at an age, or on a date. A delete marker that hides no version expires in the
     * same way, or at once with {@code removesMarkers}.
     */
    public record Current(Optional<Integer> days, Optional<Instant> date, Optional<Boolean> removesMarkers) {
        public static final Current NEVER = new Current(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** A replaced version expires {@code days} after that, unless it is among the newest {@code keptVersions}. */
    public record Noncurrent(Optional<Integer> days, Optional<Integer> keptVersions) {
        public static final Noncurrent NEVER = new Noncurrent(Optional.empty(), Optional.empty());
    }

    /** When a version or an upload expires, and by which rule. */
    public record Expiry(Instant at, String ruleId) {
    }

    /** Returns the earliest of the times that {@code expiry} gives for these rules. */
    static Optional<Expiry> earliest(List<LifecycleRule> rules, Function<LifecycleRule, Optional<Instant>> expiry) {
        return rules.stream().flatMap(rule -> expiry.apply(rule).map(at -> new Expiry(at, rule.id())).stream())
                .min(Comparator.comparing(Expiry::at));
    }

    String prefix() {
        return filter.prefix().orElse("");
    }

    /** Whether the rule concerns versions or delete markers, and not only uploads. */
    public boolean expiresVersions() {
        return !current.equals(Current.NEVER) || !noncurrent.equals(Noncurrent.NEVER);
    }

    /** For the latest version of a key with the rule's prefix. A delete marker must be the key's only version. */
    Optional<Instant> expiryOfCurrent(KeyVersion version) {
        if (!filter.selects(version)) {
            return Optional.empty();
        }
        if (version.isDeleteMarker() && current.removesMarkers().orElse(false)) {
            return Optional.of(Instant.EPOCH);
        }
        return current.days().map(days -> endOf(version.storedAt(), days)).or(current::date);
    }

    /** For a replaced version of a key with the rule's prefix, which has {@code newer} other replaced versions. */
    Optional<Instant> expiryOfNoncurrent(KeyVersion version, Instant replacedAt, int newer) {
        boolean isKept = noncurrent.equals(Noncurrent.NEVER) || newer < noncurrent.keptVersions().orElse(0);
        return isKept || !filter.selects(version) ? Optional.empty()
                : Optional.of(endOf(replacedAt, noncurrent.days().orElse(0)));
    }

    /** For an upload to a key with the rule's prefix. */
    Optional<Instant> expiryOfUpload(Instant startedAt) {
        return uploadDays.map(days -> endOf(startedAt, days));
    }

    private static Instant endOf(Instant start, int days) {
        return start.truncatedTo(DAYS).plus(days + 1L, DAYS);
    }
}
