package apidrive.object.owner;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import apidrive.common.owner.Owner;

/**
 * How much clients may store without signing in. Thread-safe.
 *
 * @param percent   of the capacity, for all strangers of a drive that has accounts; empty if they have no limits
 * @param isClaimed whether the drive has an account
 * @param isLifted  whether an administrator has given an address no limit
 * @param capacity  bytes that the drive can store, with the default number of copies
 */
public record StrangersShare(Optional<Integer> percent, BooleanSupplier isClaimed, Predicate<String> isLifted,
        LongSupplier capacity) {
    /** The part that one address gets. */
    static final int ADDRESSES = 4;

    /** Whether the owner has no limit at all. An account is never exempt, because it may get a quota at any time. */
    boolean isExempt(Owner owner) {
        if (!owner.isStranger()) {
            return owner.account().isEmpty();
        }
        return percent.isEmpty() || owner.isLocal() && !isClaimed.getAsBoolean()
                || isLifted.test(owner.address().orElseThrow());
    }

    /** Returns the bytes for all strangers together; empty if only the slots limit them. */
    public Optional<Long> ofAll() {
        return percent.filter(_ -> isClaimed.getAsBoolean())
                .map(part -> (long) (capacity.getAsLong() * (double) part / 100));
    }

    /** Returns the bytes for one address; empty if it has no limit. */
    public Optional<Long> ofOneAddress() {
        return percent.map(_ -> ofAll().orElseGet(capacity::getAsLong) / ADDRESSES);
    }
}
