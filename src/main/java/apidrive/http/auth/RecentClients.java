package apidrive.http.auth;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.common.sql.Database;
import apidrive.directory.base.identity.AccessCheck;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.base.secret.TokenText;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/**
 * The tokens and cookies that the directory has lately accepted, by their SHA-256. They save a query for each chunk,
 * and keep clients of chunks working while the directory is away. Thread-safe.
 */
final class RecentClients {
    private static final Duration FRESH = Duration.ofSeconds(5);
    private static final Duration BEFORE_OUTAGE = Duration.ofMinutes(5);
    private static final Duration MAX_AGE = Duration.ofHours(1);
    private static final long MAX_BYTES = 5 << 20;  // about 10,000 clients

    private record Accepted(Identity identity, long nanos) {
        boolean isWithin(Duration age) {
            return System.nanoTime() - nanos <= age.toNanos();
        }
    }

    private final Cache<String, Accepted> clients = Caffeine.newBuilder().maximumWeight(MAX_BYTES)
            .weigher((String hash, Accepted accepted) -> accepted.identity().cachedBytes())
            .expireAfterWrite(MAX_AGE).executor(Runnable::run).build();

    /** Notes the directory's answer. The token of an application is left out: it is valid only for some routes. */
    void update(String credential, Optional<Identity> answer) {
        String hash = Secret.hash(credential);
        answer.filter(identity -> identity.token().isEmpty() || TokenText.parse(credential).isPresent())
                .ifPresentOrElse(identity -> clients.put(hash, new Accepted(identity, System.nanoTime())),
                        () -> clients.invalidate(hash));
    }

    /** Returns the client, if the directory accepted the credential within the last five seconds. */
    Optional<Identity> fresh(String credential) {
        return within(FRESH, credential);
    }

    /** Returns the client, if it {@link Identity#isReusable} and was accepted within {@link Identity#REUSE}. */
    Optional<Identity> reusable(String credential) {
        return within(Identity.REUSE, credential).filter(Identity::isReusable);
    }

    /** Returns a client that was accepted shortly before an outage of this length, and at most an hour ago. */
    Optional<Identity> before(Duration outage, String credential) {
        return within(outage.plus(BEFORE_OUTAGE), credential);
    }

    /** Forgets the clients that have lost their access, which an outage would otherwise give back to them. */
    void forgetRevoked(Database directory) {
        List<Identity> recent = clients.asMap().values().stream().filter(accepted -> accepted.isWithin(BEFORE_OUTAGE))
                .map(Accepted::identity).toList();
        if (!recent.isEmpty()) {
            Set<Identity> revoked = directory.inTransactionByIndex(open -> AccessCheck.failing(open, recent));
            clients.asMap().values().removeIf(accepted -> revoked.contains(accepted.identity()));
        }
    }

    private Optional<Identity> within(Duration age, String credential) {
        return Optional.ofNullable(clients.getIfPresent(Secret.hash(credential)))
                .filter(accepted -> accepted.isWithin(age)).map(Accepted::identity);
    }
}
