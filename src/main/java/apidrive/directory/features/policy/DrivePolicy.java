package apidrive.directory.features.policy;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.config.ProtocolName;
import apidrive.common.config.PublicAccess;
import apidrive.common.wire.Document;

/**
 * Who may use a drive, and how.
 *
 * @param isClaimed          whether the drive has an account; groups do not count
 * @param publicAccess       what clients may do without signing in
 * @param olderProtocols     those of {@link ProtocolName#OLDER_SYSTEMS} that are on, in that order
 * @param isRegistrationOpen whether people can create their own accounts
 * @param defaultQuota       the quota of new accounts and groups in bytes; empty for none
 * @param mayPeopleAddStores whether accounts that are not administrators can add clouds and desktop members
 * @param allowsPublicBuckets whether S3's policies and ACLs can allow anything to everybody, or to all accounts
 * @param maxRetentionDays   the longest retention of object lock that a client can set, 1 to 100,000 days
 * @param links              what is demanded of links
 * @param searchesContents   whether the words in files are indexed, except in spaces that opt out
 * @param maxFiles           the most files, folders and earlier versions in one space
 * @param readLogDays        how long the log of reads keeps a row, up to 100,000 days; 0 turns the log off
 */
public record DrivePolicy(boolean isClaimed, PublicAccess publicAccess, List<String> olderProtocols,
        boolean isRegistrationOpen, Optional<Long> defaultQuota, boolean mayPeopleAddStores,
        boolean allowsPublicBuckets, int maxRetentionDays, LinkRules links, boolean searchesContents, long maxFiles,
        int readLogDays) {
    private static final int DEFAULT_RETENTION_DAYS = 365;
    private static final int DEFAULT_READ_LOG_DAYS = 90;
    private static final long DEFAULT_MAX_FILES = 100_000_000;  // what one PostgreSQL server is designed for
    private static final int MAX_DAYS = 100_000;  // far beyond any law, and within the years that clients can read

    /** The policy of a new drive. */
    public static final DrivePolicy OPEN = new DrivePolicy(false, PublicAccess.WRITE, ProtocolName.OLDER_SYSTEMS,
            false, Optional.empty(), false, true, DEFAULT_RETENTION_DAYS, LinkRules.NONE, false, DEFAULT_MAX_FILES,
            DEFAULT_READ_LOG_DAYS);
    /** What a node assumes until it has learned the policy of the drive that it joins. */
    public static final DrivePolicy PRIVATE = new DrivePolicy(true, PublicAccess.NONE, List.of(), false,
            Optional.empty(), false, false, DEFAULT_RETENTION_DAYS, LinkRules.NONE, false, DEFAULT_MAX_FILES,
            DEFAULT_READ_LOG_DAYS);

    public static final String PUBLIC_ACCESS = "PublicAccess";
    public static final String OLDER_PROTOCOLS = "OlderProtocols";
    public static final String REGISTRATION = "Registration";
    public static final String DEFAULT_QUOTA = "DefaultQuota";
    public static final String PEOPLE_ADD_STORES = "PeopleAddStores";
    public static final String PUBLIC_BUCKETS = "PublicBuckets";
    public static final String MAX_RETENTION_DAYS = "MaxRetentionDays";
    public static final String LINKS_NEED_PASSWORD = "LinksNeedPassword";
    public static final String MAX_LINK_DAYS = "MaxLinkDays";
    public static final String LINK_GROUPS = "LinkGroups";
    public static final String SEARCH_IN_CONTENTS = "SearchInContents";
    public static final String MAX_FILES = "MaxFiles";
    public static final String READ_LOG_DAYS = "ReadLogDays";
    private static final String IS_CLAIMED = "IsClaimed";

    public DrivePolicy {
        olderProtocols = ProtocolName.OLDER_SYSTEMS.stream().filter(olderProtocols::contains).toList();
    }

    /** Reads {@link #toDocument}. Throws MALFORMED. */
    static DrivePolicy of(Document document) {
        return PRIVATE.with(document);
    }

    /** Whether reading needs a sign-in or a link. A private drive does not offer the space {@code public}. */
    public boolean isPrivate() {
        return publicAccess == PublicAccess.NONE;
    }

    /** Whether the protocol is on. WebDAV and S3 always are, unless the settings of a node turn them off there. */
    public boolean serves(ProtocolName protocol) {
        return !ProtocolName.OLDER_SYSTEMS.contains(protocol.system()) || olderProtocols.contains(protocol.system());
    }

    public Document toDocument() {
        return links.addTo(new Document().with(IS_CLAIMED, isClaimed).with(PUBLIC_ACCESS, publicAccess.text())
                .with(OLDER_PROTOCOLS, olderProtocols).with(REGISTRATION, isRegistrationOpen)
                .with(DEFAULT_QUOTA, defaultQuota.orElse(null)).with(PEOPLE_ADD_STORES, mayPeopleAddStores)
                .with(PUBLIC_BUCKETS, allowsPublicBuckets).with(MAX_RETENTION_DAYS, maxRetentionDays)
                .with(SEARCH_IN_CONTENTS, searchesContents).with(MAX_FILES, maxFiles)
                .with(LINK_GROUPS, links.groups().map(ids -> ids.stream().map(UUID::toString).toList()).orElse(null))
                .with(READ_LOG_DAYS, readLogDays));
    }

    /** Returns this policy with the members of {@link #toDocument} that {@code changes} has. Throws MALFORMED. */
    public DrivePolicy with(Document changes) {
        return new DrivePolicy(flag(changes, IS_CLAIMED).orElse(isClaimed),
                changes.get(PUBLIC_ACCESS).map(DrivePolicy::access).orElse(publicAccess),
                changes.get(OLDER_PROTOCOLS).map(DrivePolicy::systems).orElse(olderProtocols),
                flag(changes, REGISTRATION).orElse(isRegistrationOpen),
                has(changes, DEFAULT_QUOTA) ? changes.get(DEFAULT_QUOTA).map(DrivePolicy::bytes) : defaultQuota,
                flag(changes, PEOPLE_ADD_STORES).orElse(mayPeopleAddStores),
                flag(changes, PUBLIC_BUCKETS).orElse(allowsPublicBuckets),
                days(changes, MAX_RETENTION_DAYS).orElse(maxRetentionDays),
                new LinkRules(flag(changes, LINKS_NEED_PASSWORD).orElse(links.needsPassword()),
                        has(changes, MAX_LINK_DAYS) ? days(changes, MAX_LINK_DAYS) : links.maxDays(),
                        has(changes, LINK_GROUPS) ? changes.get(LINK_GROUPS).map(DrivePolicy::ids) : links.groups()),
                flag(changes, SEARCH_IN_CONTENTS).orElse(searchesContents),
                changes.get(MAX_FILES).map(value -> number(MAX_FILES, value, 1, Long.MAX_VALUE)).orElse(maxFiles),
                changes.get(READ_LOG_DAYS).map(value -> (int) number(READ_LOG_DAYS, value, 0, MAX_DAYS))
                        .orElse(readLogDays));
    }

    /** Returns this policy without the public access, protocols and registration that {@code other} denies. */
    DrivePolicy restrictedTo(DrivePolicy other) {
        return new DrivePolicy(isClaimed,
                publicAccess.includes(other.publicAccess) ? other.publicAccess : publicAccess,
                olderProtocols.stream().filter(other.olderProtocols::contains).toList(),
                isRegistrationOpen && other.isRegistrationOpen, defaultQuota, mayPeopleAddStores,
                allowsPublicBuckets, maxRetentionDays, links, searchesContents, maxFiles, readLogDays);
    }

    /** Whether the document has this member, even if its value is null. */
    private static boolean has(Document changes, String member) {
        return changes.members().keySet().stream().anyMatch(member::equalsIgnoreCase);
    }

    private static Optional<Boolean> flag(Document changes, String member) {
        return changes.get(member).map(_ -> changes.get(member, Boolean.class)
                .orElseThrow(() -> MALFORMED.because(member + " must be true or false")));
    }

    private static PublicAccess access(Object value) {
        return PublicAccess.parse(value.toString())
                .orElseThrow(() -> MALFORMED.because(PUBLIC_ACCESS + " must be write, read or none"));
    }

    private static List<String> systems(Object value) {
        if (value instanceof List<?> list && list.stream().map(String::valueOf)
                .allMatch(ProtocolName.OLDER_SYSTEMS::contains)) {
            return list.stream().map(String::valueOf).toList();
        }
        throw MALFORMED.because(
                OLDER_PROTOCOLS + " must be a list with any of " + String.join(", ", ProtocolName.OLDER_SYSTEMS));
    }

    private static List<UUID> ids(Object value) {
        if (value instanceof List<?> list && list.stream().map(String::valueOf)
                .allMatch(id -> id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"))) {
            return list.stream().map(String::valueOf).map(UUID::fromString).toList();
        }
        throw MALFORMED.because(LINK_GROUPS + " must be a list with the ids of groups, or null for all accounts");
    }

    private static Optional<Integer> days(Document changes, String member) {
        return changes.get(member).map(value -> (int) number(member, value, 1, MAX_DAYS));
    }

    private static long number(String member, Object value, long min, long max) {
        long number = value instanceof Long || value instanceof Integer ? ((Number) value).longValue() : -1;
        if (number < min || number > max) {
            throw MALFORMED.because(member + " must be a whole number from " + min + " to " + max);
        }
        return number;
    }

    private static long bytes(Object value) {
        if ((value instanceof Long || value instanceof Integer) && ((Number) value).longValue() >= 0) {
            return ((Number) value).longValue();
        }
        throw MALFORMED.because(DEFAULT_QUOTA + " must be a number of bytes, or null for no quota");
    }
}
