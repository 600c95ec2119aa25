package apidrive.common.owner;

import java.util.Optional;
import java.util.UUID;

/**
 * The account or address against which data outside private spaces counts.
 *
 * @param id      as the tables have it: {@code account ID}, {@code address CIDR} or {@code operator}
 * @param isLocal whether the request came from this machine, and not through a proxy
 */
public record Owner(String id, boolean isLocal) {
    /** The node's own tokens, which have no account. Their data has no limit, and is never removed as a stranger's. */
    public static final Owner OPERATOR = new Owner("operator", false);
    /** The id under which the sum of all addresses is counted. */
    public static final String STRANGERS = "strangers";
    /** No id of an account or address has more characters. */
    public static final int MAX_LENGTH = 48;

    static final String ADDRESS = "address ";
    private static final String ACCOUNT = "account ";

    public static Owner ofAccount(UUID account) {
        return new Owner(ACCOUNT + account, false);
    }

    /** {@code client} is an IPv4 address with /32, or an IPv6 /64 network. */
    public static Owner ofAddress(String client, boolean isLocal) {
        return new Owner(ADDRESS + client, isLocal);
    }

    /** The owner with this id, apart from any request. */
    public static Owner of(String id) {
        return new Owner(id, false);
    }

    /** Whether the owner is an address, because the client has not signed in. */
    public boolean isStranger() {
        return id.startsWith(ADDRESS);
    }

    public Optional<String> address() {
        return isStranger() ? Optional.of(id.substring(ADDRESS.length())) : Optional.empty();
    }

    public Optional<UUID> account() {
        return id.startsWith(ACCOUNT) ? Optional.of(UUID.fromString(id.substring(ACCOUNT.length())))
                : Optional.empty();
    }
}
