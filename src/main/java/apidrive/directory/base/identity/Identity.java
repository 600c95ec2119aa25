package apidrive.directory.base.identity;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.FORBIDDEN;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.CredentialLimit;

/**
 * An authenticated client.
 *
 * @param name    name of the account; without one, the maker and the name of the drive's token or link
 * @param session id of the session, if the client sent a cookie or a JWT
 * @param token   id of the credential, if the client sent a token, an app password or an access key
 * @param limit   the limit of that credential
 */
public record Identity(String name, Optional<UUID> account, boolean isAdministrator, Optional<UUID> session,
        Optional<UUID> token, CredentialLimit limit, FormerNames formerNames) {
    /** How long a node may reuse an identity that {@link #isReusable}. */
    public static final Duration REUSE = Duration.ofSeconds(1);
    private static final int CACHED_BYTES = 500;  // without a folder; as much again for each former name

    /** An identity with all rights of its account. */
    public Identity(String name, Optional<UUID> account, boolean isAdministrator, Optional<UUID> session,
            Optional<UUID> token) {
        this(name, account, isAdministrator, session, token, CredentialLimit.NONE, FormerNames.NONE);
    }

    /** An identity that another node has authenticated. */
    public Identity(String name, Optional<UUID> account, boolean isAdministrator) {
        this(name, account, isAdministrator, Optional.empty(), Optional.empty());
    }

    /**
     * Whether a request that begins with the lookup of a path may reuse this identity without authenticating again.
     * That lookup gives no rights to a revoked credential, or to a disabled account. It does not notice a
     * sign-out or the end of a group's key, and it refuses a former administrator altogether. A credential that
     * expires works for up to {@link #REUSE} longer.
     */
    public boolean isReusable() {
        return token.isPresent() && account.isPresent() && !isAdministrator
                && limit.path().stream().allMatch(folder -> folder.space().equals(name));
    }

    /** Throws BUSY if this identity was reused although its account, which is now {@code fresh}, has been renamed. */
    public void requireSameNames(Identity fresh) {
        if (!formerNames.equals(fresh.formerNames)) {
            throw BUSY.because("this account or one of its groups has just been renamed; try again", REUSE);
        }
    }

    /** Returns the account. Throws FORBIDDEN if there is none. */
    public UUID requireAccount() {
        return account.orElseThrow(() -> FORBIDDEN.because("this token or session has no account; sign in with one"));
    }

    /**
     * Returns the session of an account. Throws FORBIDDEN for other clients: a stolen token must not be able to create
     * more credentials, or to lock the owner out.
     */
    public UUID requireSession() {
        return session.filter(_ -> account.isPresent())
                .orElseThrow(() -> FORBIDDEN.because("sign in with your password for this; a token is not enough"));
    }

    /** The approximate memory of an entry of a cache that has this identity. */
    public int cachedBytes() {
        return CACHED_BYTES * (1 + formerNames.renamings().size()) + limit.path().map(FilePath::pageBytes).orElse(0);
    }
}
