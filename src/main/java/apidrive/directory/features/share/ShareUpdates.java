package apidrive.directory.features.share;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.secret.Argon2Hash;
import apidrive.directory.features.policy.LinkRules;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.EntryRows;

/**
 * Changes shares in place, so that a link keeps its URL and its count of downloads. A share can be changed
 * by its creator, and in the space of a group also by the managers. Thread-safe.
 */
public final class ShareUpdates {
    private static final String BY_ID = Share.SELECT + "WHERE id = ?";
    private static final String CURRENT = BY_ID + " AND share.space = ? AND share.entry = ?";
    /** Waits for a download that is being counted. */
    private static final String LOCK = "SELECT FROM directory.share WHERE id = ? AND space = ? FOR NO KEY UPDATE";
    /**
     * {@link apidrive.directory.files.lookup.VisibleHistory} begins at {@code created_at}, so a new right must move
     * it.
     */
    private static final String UPDATE = """
            WITH changed AS (
                UPDATE directory.share SET password = ?, max_downloads = ?::integer, used_up_at = NULL,
                       created_at = CASE WHEN ? THEN now() ELSE created_at END,
                       note = ?, label = ?, hides_download = ?
                 WHERE space = ? AND id = ? RETURNING space, entry, subject)
            UPDATE directory.right
               SET may_see = ?, may_read = ?, may_add = ?, may_change = ?, may_delete = ?, ends_at = ?
             WHERE (space, entry, subject) IN (SELECT * FROM changed)""";

    /** An empty field stays as it is. An empty value for the end, password or limit removes it. */
    public record Update(Optional<Rights> rights, Optional<Optional<Instant>> endsAt,
            Optional<Optional<String>> password, Optional<Optional<Integer>> maxDownloads,
            Presentation.Edit presentation) {
    }

    private final Database database;
    private final Directory directory;

    public ShareUpdates(Directory directory, Database database) {
        this.database = database;
        this.directory = directory;
    }

    /** Changes the share with this id like {@link #update(Share, Update, Caller)}. */
    public Share update(UUID id, Update update, Caller caller) {
        Share own = database.inTransactionByIndex(connection -> {
            Optional<Share> share = Sql.first(connection, BY_ID, Share::of, id);
            if (share.isEmpty()
                    || !Shares.mayShare(connection, Shares.owner(connection, share.get().path()), caller)) {
                throw NOT_FOUND.because("you have no share " + id);
            }
            return share.get();
        });
        return update(own, update, caller);
    }

    /**
     * Returns the changed share. A new end or download limit reopens one that has ended. Throws FORBIDDEN, also for
     * the {@link LinkRules}; MALFORMED; QUOTA_EXCEEDED; and NOT_FOUND or FILE_NOT_FOUND if the share is in the trash,
     * or has moved since it was read.
     */
    public Share update(Share share, Update update, Caller caller) {
        update.rights().ifPresent(rights -> Shares.requireValid(rights, share.path()));
        if (share.link().isEmpty() && (update.password().flatMap(password -> password).isPresent()
                || update.maxDownloads().flatMap(limit -> limit).isPresent())) {
            throw MALFORMED.because("only a link can have a password or a download limit");
        }
        Update hashed = new Update(update.rights(), update.endsAt(),
                update.password().map(password -> password.map(Argon2Hash::of)), update.maxDownloads(),
                update.presentation());
        return directory.change(Action.SHARE, share.path(), caller, change -> write(change, share, hashed));
    }

    private static Share write(Change change, Share share, Update hashed) throws SQLException {
        Connection connection = change.connection();
        Caller caller = change.caller();
        Found found = PathLookup.require(connection, share.path(), caller);
        boolean mayShare = Shares.mayShare(connection, Shares.owner(connection, share.path()), caller);
        EntryRows.lockForAnnotation(connection, found);
        Sql.first(connection, LOCK, _ -> true, share.id(), found.space());
        Share old = current(connection, found, share.id());
        if (!mayShare || !ShareAccess.read(connection, caller).mayChange(old)) {
            throw FORBIDDEN.because("only its creator or a manager can change a share; delete it and share again")
                    .withReason("share-of-other");
        }
        Rights rights = hashed.rights().orElse(old.rights());
        Optional<String> password = hashed.password().orElse(old.link().flatMap(Share.Link::passwordHash));
        Optional<Instant> end = old.link().isEmpty() ? hashed.endsAt().orElse(old.endsAt())
                : admit(LinkRules.read(connection), old, hashed, change.now());
        Presentation shown = old.presentation().with(hashed.presentation());
        shown.requireFits(old.link().isPresent(), maxDownloads(old, hashed));
        Sql.run(connection, UPDATE, password.orElse(null), maxDownloads(old, hashed).orElse(null),
                hasNewRight(old, hashed) || old.state() == ShareState.ENDED,
                shown.note(), shown.label(), shown.hidesDownload(), found.space(), old.id(),
                rights.has(Right.SEE), rights.has(Right.READ), rights.has(Right.ADD), rights.has(Right.CHANGE),
                rights.has(Right.DELETE), end.orElse(null));
        Origins.record(connection, new Origins.Target(OriginKind.SHARE, old.id(), Optional.of(found.space())),
                caller.actor());
        Share changed = current(connection, found, old.id());
        change.log(Event.of(Action.SHARE, EntryPath.of(found)).withDetail(Shares.recipientAndRights(changed)));
        return changed;
    }

    /**
     * Checks the change of a link, and returns its end. A link that is older than the rules may come closer to them
     * field by field, as the sync apps send changes. It must meet them all in order to give more than before.
     */
    private static Optional<Instant> admit(LinkRules rules, Share old, Update update, Instant now) {
        Optional<Instant> end = update.endsAt().orElse(old.endsAt());
        Optional<Integer> oldLimit = old.link().flatMap(Share.Link::maxDownloads);
        boolean givesMore = hasNewRight(old, update)
                || end.orElse(Instant.MAX).isAfter(old.endsAt().orElse(Instant.MAX))
                || maxDownloads(old, update).orElse(Integer.MAX_VALUE) > oldLimit.orElse(Integer.MAX_VALUE);
        if (givesMore || update.password().isPresent()) {
            rules.checkPassword(update.password().map(Optional::isPresent).orElse(old.hasPassword()));
        }
        return givesMore || update.endsAt().isPresent() ? rules.checkEnd(end, now) : end;
    }

    private static boolean hasNewRight(Share old, Update update) {
        return !old.rights().granted().containsAll(update.rights().orElse(old.rights()).granted());
    }

    private static Optional<Integer> maxDownloads(Share old, Update update) {
        Optional<Integer> limit = update.maxDownloads().orElse(old.link().flatMap(Share.Link::maxDownloads));
        long downloads = old.link().map(Share.Link::downloads).orElse(0L);
        if (limit.isPresent() && limit.get() < downloads) {
            throw MALFORMED.because("the limit cannot be lower than the " + downloads + " downloads so far")
                    .withReason("download-limit-too-low", downloads);
        }
        return limit;
    }

    private static Share current(Connection connection, Found found, UUID id) throws SQLException {
        return Sql.first(connection, CURRENT, Share::of, id, found.space(), found.last())
                .orElseThrow(() -> NOT_FOUND.because("the shared file or folder was moved or deleted"));
    }
}
