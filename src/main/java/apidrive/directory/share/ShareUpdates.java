package apidrive.directory.share;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.Action;
import apidrive.directory.Change;
import apidrive.directory.Directory;
import apidrive.directory.EntryRows;
import apidrive.directory.PathLookup;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.log.EntryPath;
import apidrive.directory.log.Event;
import apidrive.directory.origin.OriginKind;
import apidrive.directory.origin.Origins;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;
import apidrive.directory.right.Rights;
import apidrive.directory.right.Subjects;
import apidrive.directory.secret.Argon2Hash;

/**
 * Changes shares in place, so that a link keeps its URL and its count of downloads. Only the creator can change a
 * share: a share ends when its creator leaves the group, but would outlast a colleague who had widened it.
 * Thread-safe.
 */
public final class ShareUpdates {
    private static final String CURRENT = Share.SELECT + """
            WHERE share.space = ? AND share.entry = ? AND id = ?
              AND (may_see OR may_add) AND (ends_at IS NULL OR ends_at > now())""";
    /** {@link apidrive.directory.VisibleHistory} begins at {@code created_at}, so a new right must move it. */
    private static final String UPDATE = """
            WITH changed AS (
                UPDATE directory.share SET password = ?, created_at = CASE WHEN ? THEN now() ELSE created_at END
                 WHERE space = ? AND id = ? RETURNING space, entry, subject)
            UPDATE directory.right
               SET may_see = ?, may_read = ?, may_add = ?, may_change = ?, may_delete = ?, ends_at = ?
             WHERE (space, entry, subject) IN (SELECT * FROM changed)""";

    /** An empty field stays as it is. An empty value in {@code endsAt} or {@code password} removes it. */
    public record Update(Optional<Rights> rights, Optional<Optional<Instant>> endsAt,
            Optional<Optional<String>> password) {
    }

    private final Directory directory;

    public ShareUpdates(Directory directory) {
        this.directory = directory;
    }

    /** Whether the caller's account may change this share. Only S3 changes that of a bucket. */
    public static boolean mayChange(Share share, Caller caller) {
        return share.isCreatedBy(caller) && !share.subject().equals(Subjects.BUCKET);
    }

    /**
     * Returns the changed share. Throws FORBIDDEN, MALFORMED, and NOT_FOUND or FILE_NOT_FOUND if the share has ended,
     * is suspended, or has moved since it was read.
     */
    public Share update(Share share, Update update, Caller caller) {
        update.rights().ifPresent(rights -> Shares.requireValid(rights, share.path()));
        if (share.link().isEmpty() && update.password().flatMap(password -> password).isPresent()) {
            throw MALFORMED.because("only a link can have a password");
        }
        Update hashed = new Update(update.rights(), update.endsAt(),
                update.password().map(password -> password.map(Argon2Hash::of)));
        return directory.change(Action.SHARE, share.path(), caller, change -> write(change, share, hashed));
    }

    private static Share write(Change change, Share share, Update hashed) throws SQLException {
        Connection connection = change.connection();
        Caller caller = change.caller();
        Found found = PathLookup.require(connection, share.path(), caller);
        boolean mayShare = Shares.mayShare(connection, Shares.owner(connection, share.path()), caller);
        EntryRows.lockForAnnotation(connection, found);
        Share old = current(connection, found, share.id());
        if (!mayShare || !mayChange(old, caller)) {
            throw FORBIDDEN.because("you can change only the shares that you created; delete it and share again");
        }
        Rights rights = hashed.rights().orElse(old.rights());
        Sql.run(connection, UPDATE,
                hashed.password().orElse(old.link().flatMap(Share.Link::passwordHash)).orElse(null),
                !old.rights().granted().containsAll(rights.granted()), found.space(), old.id(), rights.has(Right.SEE),
                rights.has(Right.READ), rights.has(Right.ADD), rights.has(Right.CHANGE), rights.has(Right.DELETE),
                hashed.endsAt().orElse(old.endsAt()).orElse(null));
        Origins.add(connection, new Origins.Target(OriginKind.SHARE, old.id(), Optional.of(found.space())),
                caller.actor());
        change.rows().add(1);
        Share changed = current(connection, found, old.id());
        change.log(Event.of(Action.SHARE, EntryPath.of(found)).withDetail(Shares.recipientAndRights(changed)));
        return changed;
    }

    private static Share current(Connection connection, Found found, UUID id) throws SQLException {
        return Sql.first(connection, CURRENT, Share::of, found.space(), found.last(), id)
                .orElseThrow(() -> NOT_FOUND.because("this share has ended"));
    }
}
