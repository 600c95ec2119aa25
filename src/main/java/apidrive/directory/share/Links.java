package apidrive.directory.share;

import static apidrive.common.problem.Problem.LINK_NOT_FOUND;

import java.time.InstantSource;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.account.LoginThrottle;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Subjects;
import apidrive.directory.secret.Argon2Hash;
import apidrive.directory.secret.Secret;

/** Opens shared links, checks their passwords, and counts their downloads. Thread-safe. */
public final class Links {
    private static final String FIND = Share.SELECT + """
            WHERE subject = ? AND top = '/' AND author.is_disabled IS NOT TRUE AND (may_see OR may_add)
              AND (ends_at IS NULL OR ends_at > now()) AND (max_downloads IS NULL OR downloads < max_downloads)""";
    private static final String COUNT = """
            UPDATE directory.share SET downloads = downloads + 1
             WHERE id = ? AND (max_downloads IS NULL OR downloads < max_downloads)""";
    private static final String UNCOUNT = "UPDATE directory.share SET downloads = downloads - 1 WHERE id = ?";

    /** A valid link, and its secret. */
    public record Open(Share share, Share.Link link, String secret) {
        /** Returns a caller that has only the rights of this link. */
        public Caller caller(String client) {
            return Caller.ofSubject("link " + share.id(), client, share.subject());
        }

        /** The cookie that proves that a browser sent the right password; empty if there is no password. */
        public Optional<String> cookie() {
            return link.passwordHash().map(hash -> Secret.derive(secret, hash));
        }
    }

    private final Database database;
    private final LoginThrottle throttle;

    public Links(Database database, InstantSource clock) {
        this.database = database;
        this.throttle = new LoginThrottle(database, clock);
    }

    /**
     * Finds a link, without checking its password. Throws LINK_NOT_FOUND if it is unknown, has ended, is suspended or
     * is used up, if its file is in the trash, or if its creator is disabled.
     */
    public Open open(String secret) {
        return database.inTransactionByIndex(connection ->
                Sql.first(connection, FIND, Share::of, Subjects.link(secret)))
                .map(share -> new Open(share, share.link().orElseThrow(), secret)).orElseThrow(Links::ended);
    }

    /** Whether this is the password of the link. Throws LOCKED_OUT. */
    public boolean isPassword(Open open, String password, String client) {
        return throttle.attempt("link " + open.share().id(), client,
                () -> open.link().passwordHash().filter(hash -> Argon2Hash.matches(hash, password))).isPresent();
    }

    /** Counts a download before its bytes are sent. Throws LINK_NOT_FOUND if the download limit has been reached. */
    public void countDownload(Open open) {
        if (database.update(COUNT, open.share().id()) == 0) {
            throw ended();
        }
    }

    /** Undoes {@link #countDownload} if the response contains no bytes. */
    public void uncountDownload(Open open) {
        database.update(UNCOUNT, open.share().id());
    }

    private static RuntimeException ended() {
        return LINK_NOT_FOUND.because("this link does not exist or has ended; ask for a new one");
    }
}
