package apidrive.directory;

import java.util.Optional;

/**
 * The client that sent a request: what its rights depend on, and how the log of changes names it.
 *
 * @param name            name of the administrator's token, or of the protocol; {@link #EVERYBODY} for all other clients
 * @param client          the client's address; for IPv6 its /64 network
 * @param isAdministrator whether the caller may do everything
 * @param secret          SHA-256 of the secret that proves which files are the caller's, in lower-case hexadecimal
 */
public record Caller(String name, String client, boolean isAdministrator, Optional<String> secret) {
    /** The subject of rights that every client has. */
    public static final String EVERYBODY = "everybody";

    /** The subjects whose rights the caller has, as the table {@code right} names them. */
    String[] subjects() {
        return secret.map(hash -> new String[] {EVERYBODY, subject(hash)}).orElse(new String[] {EVERYBODY});
    }

    /** The subject that gets all rights to new entries of the caller; null for a caller without a secret. */
    String owner() {
        return secret.map(Caller::subject).orElse(null);
    }

    private static String subject(String hash) {
        return "secret " + hash;
    }
}
