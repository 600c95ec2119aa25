package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.ACLS_DISABLED;
import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Sql;
import apidrive.directory.files.lookup.Bucket;

/**
 * What keeps a bucket from being opened.
 *
 * @param ownership           one of {@link #OWNERSHIPS}
 * @param allowsPublicBuckets the choice of the administrators for the whole drive
 */
public record AccessControls(Optional<Block> block, Optional<String> ownership, boolean allowsPublicBuckets) {
    /** The value of ObjectOwnership that disables ACLs. */
    public static final String ENFORCED = "BucketOwnerEnforced";
    /** The values of ObjectOwnership. With each of them, the owner of the bucket owns all objects. */
    public static final List<String> OWNERSHIPS = List.of(ENFORCED, "BucketOwnerPreferred", "ObjectWriter");

    private static final String READ = """
            SELECT blocks_acls, ignores_acls, blocks_policy, restricts_policy, ownership, allows_public_buckets
              FROM directory.policy LEFT JOIN directory.access_control ON space = ? AND bucket = ?""";
    private static final String SAVE = """
            INSERT INTO directory.access_control
                   (space, bucket, blocks_acls, ignores_acls, blocks_policy, restricts_policy, ownership)
            VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (space, bucket) DO UPDATE
               SET blocks_acls = excluded.blocks_acls, ignores_acls = excluded.ignores_acls,
                   blocks_policy = excluded.blocks_policy, restricts_policy = excluded.restricts_policy,
                   ownership = excluded.ownership""";

    /**
     * S3's public access block.
     *
     * @param blocksAcls      refuses new public ACLs
     * @param ignoresAcls     lets no ACL allow anything
     * @param blocksPolicy    refuses a new policy that allows anything to everybody
     * @param restrictsPolicy lets such a policy allow nothing, also to the accounts that it names
     */
    public record Block(boolean blocksAcls, boolean ignoresAcls, boolean blocksPolicy, boolean restrictsPolicy) {
    }

    static AccessControls read(Connection connection, Bucket bucket) throws SQLException {
        return Sql.first(connection, READ, row -> new AccessControls(row.getObject(1) == null ? Optional.empty()
                : Optional.of(new Block(row.getBoolean(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4))),
                Optional.ofNullable(row.getString(5)), row.getBoolean(6)), bucket.space(), bucket.entry())
                .orElseThrow();
    }

    void save(Connection connection, Bucket bucket) throws SQLException {
        Sql.run(connection, SAVE, bucket.space(), bucket.entry(), block.map(Block::blocksAcls).orElse(null),
                block.map(Block::ignoresAcls).orElse(null), block.map(Block::blocksPolicy).orElse(null),
                block.map(Block::restrictsPolicy).orElse(null), ownership.orElse(null));
    }

    /** Whether a policy or an ACL that {@code before} turns off would work with these controls. */
    boolean unblocks(AccessControls before) {
        return before.ignoresAcls() && !ignoresAcls() || before.restrictsPolicy() && !restrictsPolicy();
    }

    boolean disablesAcls() {
        return ownership.equals(Optional.of(ENFORCED));
    }

    /** Throws FORBIDDEN and ACLS_DISABLED. Many clients send the ACL private with each upload, so that is allowed. */
    void require(CannedAcl acl) {
        if (acl.isPublic()) {
            requireAclsEnabled();
            requirePublicAllowed(block.filter(Block::blocksAcls).isPresent());
        }
    }

    void requireAclsEnabled() {
        if (disablesAcls()) {
            throw ACLS_DISABLED.because("the ownership controls of this bucket disable ACLs; use a policy");
        }
    }

    /** Throws FORBIDDEN unless a policy may have these grants. */
    void require(List<Grant> grants) {
        if (grants.stream().anyMatch(Grant::isPublic)) {
            requirePublicAllowed(block.filter(Block::blocksPolicy).isPresent());
        }
    }

    private boolean ignoresAcls() {
        return disablesAcls() || block.filter(Block::ignoresAcls).isPresent();
    }

    private boolean restrictsPolicy() {
        return block.filter(Block::restrictsPolicy).isPresent();
    }

    private void requirePublicAllowed(boolean isBlocked) {
        if (!allowsPublicBuckets) {
            throw FORBIDDEN.because("the administrators of this drive do not allow public buckets");
        }
        if (isBlocked) {
            throw FORBIDDEN.because("the public access block of this bucket does not allow this");
        }
    }
}
