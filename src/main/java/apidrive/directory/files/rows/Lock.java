package apidrive.directory.files.rows;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;

/**
 * A write lock (RFC 4918 §7), which all protocols obey. A lock on a folder also prevents adding and removing its
 * children.
 *
 * @param isPersonal whether all devices of its holder may write; otherwise only the program that sends the token
 * @param owner      how that program describes its user, as XML
 * @param timeout    the time from now until {@code endsAt}, in whole seconds
 */
public record Lock(UUID token, FilePath path, boolean isRecursive, boolean isExclusive, boolean isPersonal,
        Holder holder, Optional<String> owner, Instant since, Instant endsAt, Duration timeout) {
    /**
     * The account or token that has created a lock.
     *
     * @param creator     its {@link Lock#creator}
     * @param name        the short name of the account; empty for a token without one
     * @param displayName how to call it before people
     */
    public record Holder(String creator, Optional<String> name, String displayName) {
    }

    /** Returns the text that identifies this caller as the creator of locks. */
    public static String creator(Caller caller) {
        return caller.account().map(Subjects::account).orElse("token " + caller.name());
    }

    /** Returns the lock that people see on a file: one on the file itself, and a program's before a person's. */
    public static Optional<Lock> shown(List<Lock> locks, FilePath file) {
        return locks.stream().filter(lock -> !file.isFolder() && lock.path.equals(file))
                .reduce((first, other) -> first.isPersonal ? other : first);
    }

    boolean covers(FilePath other) {
        return isRecursive ? path.contains(other) : path.equals(other);
    }

    public boolean overlaps(Lock other) {
        return covers(other.path) || other.covers(path);
    }

    /** A person who has locked a file can still open it in a program. */
    public boolean conflictsWith(Lock other) {
        boolean isOwn = (isPersonal || other.isPersonal) && holder.creator.equals(other.holder.creator);
        return (isExclusive || other.isExclusive) && overlaps(other) && !isOwn;
    }

    public boolean isCreatedBy(Caller caller) {
        return holder.creator.equals(creator(caller));
    }

    /** Whether the caller has created this lock, and has sent its token if it is a program's. */
    public boolean isHeldBy(Caller caller) {
        return isCreatedBy(caller) && (isPersonal || caller.lockTokens().contains(token));
    }
}
