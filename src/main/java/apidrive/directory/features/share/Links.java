package apidrive.directory.features.share;

import static apidrive.common.problem.Problem.LINK_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;

import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.gate.Admission;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.base.secret.Argon2Hash;
import apidrive.directory.base.secret.PasswordThrottle;
import apidrive.directory.base.secret.Secret;

/** Opens shared links, checks their passwords, and counts their downloads. Thread-safe. */
public final class Links {
    /** What a link with a limit may still send, in whole files. Rounding hides that thirds do not add up to 1. */
    private static final String UNSENT = "round(2::bigint * max_downloads - sent, 15)";
    private static final String HAS_DOWNLOADS = "(max_downloads IS NULL OR downloads < max_downloads)";
    /** A constant, so that {@link Share} can use it without loading this class. */
    static final String IS_USED_UP = "(NOT " + HAS_DOWNLOADS + " OR (" + UNSENT + " <= 0) IS TRUE)";
    private static final String FIND = Share.SELECT + "WHERE subject = ? AND state = 'active'";
    private static final String IN_FORCE = """
            SELECT FROM directory.share JOIN directory.right_in_force USING (space, entry, subject) WHERE id = ?""";
    private static final String LEFT = """
            SELECT least(max_downloads - downloads, floor(%s)) FROM directory.share WHERE id = ?""".formatted(UNSENT);
    private static final String RESERVE = """
            UPDATE directory.share SET sent = sent + ?::numeric
             WHERE id = ? AND %s AND round(?::numeric, 15) <= %s""".formatted(HAS_DOWNLOADS, UNSENT);
    private static final String RELEASE = "UPDATE directory.share SET sent = sent - ?::numeric WHERE id = ?";
    private static final String REHASH = "UPDATE directory.share SET password = ? WHERE id = ? AND password = ?";
    private static final String COUNT =
            "UPDATE directory.share SET downloads = downloads + 1 WHERE id = ? AND " + HAS_DOWNLOADS;
    /** A request waits with its place for downloads, and the link's owner can keep the row locked for minutes. */
    private static final String WITH_SHORT_WAIT =  // always true; as a condition, it needs no statement of its own
            " AND (SELECT %s) IS DISTINCT FROM ''".formatted(TimeLimit.lockWaitsAtMost(Duration.ofSeconds(1)));
    private static final int MAX_SENDER = 64;  // characters, as in a display name

    /** A valid link, and its secret. */
    public record Open(Share share, Share.Link link, String secret) {
        /** Returns a caller that has only the rights of this link, and has given this name. Throws MALFORMED. */
        public Caller caller(String client, Optional<String> sender) {
            return Caller.ofSubject("link " + share.id(), client, share.subject())
                    .withSender(sender.map(Links::visibleName).filter(name -> !name.isEmpty()));
        }

        /** Throws LINK_NOT_FOUND if the link has been deleted, has ended, or has stopped since it was opened. */
        public void requireInForce(Connection connection) throws SQLException {
            if (!Sql.exists(connection, IN_FORCE, share.id())) {
                throw ended();
            }
        }

        public boolean isLimited() {
            return link.maxDownloads().isPresent();
        }

        /** The cookie that proves that a browser sent the right password; empty if there is no password. */
        public Optional<String> cookie() {
            return link.passwordHash().map(hash -> Secret.derive(secret, hash));
        }
    }

    private final Database database;
    private final PasswordThrottle throttle;

    public Links(Database database, PasswordThrottle throttle) {
        this.database = database;
        this.throttle = throttle;
    }

    /** Finds a link, without checking its password. Throws LINK_NOT_FOUND unless it is {@link ShareState#ACTIVE}. */
    public Open open(String secret) {
        return database.inTransactionByIndex(connection ->
                Sql.first(connection, FIND, Share::of, Subjects.link(secret)))
                .map(share -> new Open(share, share.link().orElseThrow(), secret)).orElseThrow(Links::ended);
    }

    /**
     * Returns the link if this is its password; an imported hash is then replaced by our own. Waits and throws like
     * {@link PasswordThrottle#attempt}.
     */
    public Optional<Open> unlock(Open open, String password, String client, Admission request) {
        return throttle.attempt("link " + open.share().id(), password, client, request,
                () -> open.link().passwordHash().filter(hash -> Argon2Hash.matches(hash, password))
                        .map(hash -> Argon2Hash.isCurrent(hash) ? open : rehash(open, hash, Argon2Hash.of(password))));
    }

    /** Returns the name of the shared folder. The top folder has the display name of its account or group. */
    public String folderName(Open open) {
        FilePath path = open.share().path();
        return path.isTop() ? database.autocommit(connection -> Recipients.displayName(connection, path.space()))
                : path.name();
    }

    /** Returns how many whole files can still be downloaded; empty if the link has no limit. */
    public Optional<Long> downloadsLeft(Open open) {
        return open.isLimited() ? database.first(LEFT, row -> row.getLong(1), open.share().id()) : Optional.empty();
    }

    /**
     * Notes that a link with a limit is going to send {@code bytes} of a file of {@code size} bytes, which is at least
     * 1. Throws LINK_NOT_FOUND if it would then have sent more than twice its limit in whole files.
     */
    public void reserve(Open open, long bytes, long size) {
        String part = part(bytes, size);
        if (updateSoon(RESERVE, part, open.share().id(), part) == 0) {
            throw ended();
        }
    }

    /** Undoes {@link #reserve} for the bytes that were not sent. */
    public void release(Open open, long bytes, long size) {
        updateSoon(RELEASE, part(bytes, size), open.share().id());
    }

    /** Counts a download. Throws LINK_NOT_FOUND if the limit has been reached, or the link has been deleted. */
    public void countDownload(Open open) {
        UUID id = open.share().id();
        // With a limit, giving up would abort a download that has been charged already.
        if ((open.isLimited() ? database.update(COUNT, id) : updateSoon(COUNT, id)) == 0) {
            throw ended();
        }
    }

    /** Returns the link with the cookie that fits the new hash, unless another hash has replaced the old one. */
    private Open rehash(Open open, String old, String hash) {
        updateSoon(REHASH, hash, open.share().id(), old);
        return Optional.of(open(open.secret())).filter(now -> now.link().passwordHash().equals(Optional.of(hash)))
                .orElse(open);
    }

    /** Throws {@link apidrive.common.sql.SqlFailure} if the link stays locked. */
    private int updateSoon(String sql, Object... values) {
        return database.update(sql + WITH_SHORT_WAIT, values);
    }

    /** Removes line breaks and invisible characters, such as those that reverse the text around the name. */
    private static String visibleName(String typed) {
        String name = typed.replaceAll("[\\p{C}\\p{Z}]+", " ").strip();
        if (name.length() > MAX_SENDER) {
            throw MALFORMED.because("the name of the sender must have at most " + MAX_SENDER + " characters");
        }
        return name;
    }

    private static String part(long bytes, long size) {
        return BigDecimal.valueOf(bytes).divide(BigDecimal.valueOf(size), MathContext.DECIMAL128).toPlainString();
    }

    private static RuntimeException ended() {
        return LINK_NOT_FOUND.because("this link does not exist or has ended; ask for a new one");
    }
}
