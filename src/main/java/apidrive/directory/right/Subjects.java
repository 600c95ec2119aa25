package apidrive.directory.right;

import java.util.UUID;

import apidrive.directory.secret.Secret;

/** The subjects of rights, as the table {@code right} names them. */
public final class Subjects {
    /** All clients. Anonymous clients are still limited by the node's public access setting. */
    public static final String EVERYBODY = "everybody";
    /** Clients of SOS and dtfc, whose protocols decide which files they may write. */
    static final String PROTOCOL = "protocol";
    static final String LINK = "link ";

    private Subjects() {
    }

    /** An account or a group. */
    public static String account(UUID id) {
        return "account " + id;
    }

    /** An IPv4 address or an IPv6 /64 network, in the format of {@link apidrive.http.limit.ClientAddresses#client}. */
    public static String address(String client) {
        return "address " + client;
    }

    /** An uploader without an account. */
    public static String secret(String secret) {
        return "secret " + Secret.hash(secret);
    }

    public static String link(String secret) {
        return LINK + Secret.hash(secret);
    }
}
