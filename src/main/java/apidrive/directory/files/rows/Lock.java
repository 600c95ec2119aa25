package apidrive.directory.files.rows;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;

/**
 * A WebDAV write lock (RFC 4918 §7). A lock on a folder also prevents adding and removing its children.
 *
 * @param creator identifies the only client that can use the token
 * @param owner   how that client describes its user, as XML
 * @param timeout the time until the lock ends
 */
public record Lock(UUID token, FilePath path, boolean isRecursive, boolean isExclusive, String creator,
        Optional<String> owner, Duration timeout) {
    /** The longest time for which a crashed client keeps a file locked. */
    public static final Duration MAX_TIMEOUT = Duration.ofHours(1);

    /** Shortens the timeout to {@link #MAX_TIMEOUT}. */
    public Lock {
        timeout = timeout.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout;
    }

    /** Returns the {@link #creator} of this caller's locks. */
    public static String creator(Caller caller) {
        return caller.account().map(Subjects::account).orElse("token " + caller.name());
    }

    public Lock withTimeout(Duration other) {
        return new Lock(token, path, isRecursive, isExclusive, creator, owner, other);
    }

    boolean covers(FilePath other) {
        return isRecursive ? path.contains(other) : path.equals(other);
    }

    public boolean overlaps(Lock other) {
        return covers(other.path) || other.covers(path);
    }

    public boolean conflictsWith(Lock other) {
        return (isExclusive || other.isExclusive) && overlaps(other);
    }

    /** Whether the caller has created this lock, and has sent its token. */
    public boolean isHeldBy(Caller caller) {
        return caller.lockTokens().contains(token) && creator.equals(creator(caller));
    }
}
