package apidrive.common.owner;

import java.util.UUID;

/**
 * One address, all addresses, or one account, as an inclusive range of {@linkplain Owner#id ids} that an index
 * can search.
 */
public record Strangers(String first, String last) {
    public static final Strangers ALL = new Strangers(Owner.ADDRESS, Owner.ADDRESS + "~");

    /** Throws IllegalArgumentException if the range could contain an account and other owners. */
    public Strangers {
        if (!first.equals(last) && (!first.startsWith(Owner.ADDRESS) || !last.startsWith(Owner.ADDRESS))) {
            throw new IllegalArgumentException("not a range of addresses: " + first + " to " + last);
        }
    }

    /** {@code client} has the form that {@link Owner#ofAddress} needs. */
    public static Strangers at(String client) {
        return new Strangers(Owner.ADDRESS + client, Owner.ADDRESS + client);
    }

    /** Selects what an account has stored outside its space. */
    public static Strangers ofAccount(UUID account) {
        String id = Owner.ofAccount(account).id();
        return new Strangers(id, id);
    }
}
