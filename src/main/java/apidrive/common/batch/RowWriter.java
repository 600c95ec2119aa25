package apidrive.common.batch;

import java.util.Optional;

import apidrive.common.owner.Owner;

/**
 * The token buckets of a {@link WriteBudget} against which a write counts.
 *
 * @param own    key of the bucket of the account or address
 * @param shared key of the bucket that an address shares with others, because a client can have many
 */
public record RowWriter(String own, Optional<String> shared) {
    /** An account, by its name or id. */
    public static RowWriter ofAccount(String account) {
        return new RowWriter(account, Optional.empty());
    }

    /** An owner that writes outside spaces, where all addresses share a bucket. */
    public static RowWriter of(Owner owner) {
        return inSpace(owner, "");
    }

    /** Each space has its own shared bucket, so the abuse of one link delays none of another space. */
    public static RowWriter inSpace(Owner owner, String space) {
        return new RowWriter(owner.id(),
                owner.isStranger() ? Optional.of(Owner.STRANGERS + " in " + space) : Optional.empty());
    }

    RowWriter alone() {
        return new RowWriter(own, Optional.empty());
    }
}
