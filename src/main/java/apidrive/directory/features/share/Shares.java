package apidrive.directory.features.share;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.right.Roles;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.base.secret.Argon2Hash;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.features.policy.LinkRules;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.ChangeTable;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.EntryRows;

/**
 * Creates, lists and deletes shares. Only the owner of a space, the editors of its group and administrators can share;
 * recipients cannot share further. Thread-safe.
 */
public final class Shares {
    /** The limit of a page in an answer. */
    public static final PageLimit PAGE = PageLimit.ofAnswer(1_000);

    /** From one space to one account, group or address. A recipient's search, feed and WebDAV visit each share. */
    private static final int MAX_PER_RECIPIENT = 5_000;
    private static final String TOO_MANY = """
            SELECT FROM directory.share WHERE subject = ANY (?) AND space = ? AND subject <> 'bucket' AND %s
             GROUP BY subject HAVING count(*) > ?""".formatted(Subjects.HAS_SHARE_LIMIT);
    private static final String OWNER = "SELECT account FROM directory.space WHERE name = ? AND account IS NOT NULL";
    private static final String DELETE_RIGHT = """
            DELETE FROM directory.right WHERE space = ? AND entry = ? AND subject = ?""";
    private static final String INSERT = """
            WITH granted AS (
                INSERT INTO directory.right
                       (space, entry, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete,
                        ends_at)
                VALUES (?, ?, ?, true, ?, ?, ?, ?, ?, ?) RETURNING space, entry, subject)
            INSERT INTO directory.share
                   (space, entry, subject, id, creator, created_at, secret, password, max_downloads, note, label,
                    hides_download)
            SELECT space, entry, subject, ?, ?::uuid, now(), ?, ?, ?::integer, ?, ?, ? FROM granted""";
    private static final String BY_ID = Share.SELECT + "WHERE id = ?";
    private static final String BY_IDS = Share.SELECT + "WHERE id = ANY (?)";
    /**
     * The shares after an id that meet two conditions: one on the table, and one on {@link Share#SELECT}. Sorts first,
     * so that a page does not compute the paths of all later pages too.
     */
    static final String SORTED = """
            SELECT found.* FROM (SELECT id FROM directory.share WHERE id > ? AND (%s) ORDER BY id OFFSET 0) AS sorted,
                   LATERAL (%s AND id = sorted.id OFFSET 0) AS found
             ORDER BY sorted.id""";
    private static final String ALL = Share.SELECT + "WHERE id > ? ORDER BY id";
    private static final String GIVEN = SORTED.formatted("""
            (creator = ?::uuid OR creator IS NULL) AND ? OR space = ANY (ARRAY(
                SELECT space FROM directory.membership JOIN directory.space ON account = group_id
                 WHERE member = ?::uuid AND role <> 'viewer'
                 UNION ALL SELECT space FROM directory.space WHERE account = ?::uuid))""",
            Share.SELECT + "WHERE true");
    private static final String RECEIVED = SORTED.formatted(
            "subject = ANY (?) AND space = COALESCE((SELECT space FROM directory.space WHERE name = ?::text), space)",
            Share.SELECT + "WHERE top = '/' AND (ends_at IS NULL OR ends_at > now())");
    private static final String DELETE = """
            DELETE FROM directory.right AS granted USING directory.share
             WHERE (granted.space, granted.entry, granted.subject) = (share.space, share.entry, share.subject)
            """;
    private static final String DELETE_ONE = DELETE + "AND id = ? RETURNING share.space";
    private static final String DELETE_RECEIVED = DELETE + "AND share.subject = ?";
    private static final String DELETE_GIVEN_TO_SELF =
            DELETE_RECEIVED + " AND creator = ? AND NOT directory.may_share(creator, share.space)";
    private static final String DELETE_BUCKET_GRANTS_TO_SELF = """
            DELETE FROM directory.bucket_grant AS own
             USING directory.origin JOIN directory.share ON (share.space, share.id) = (origin.space, origin.share)
             WHERE (share.space, share.entry, share.subject) = (own.space, own.bucket, 'bucket')
               AND own.subject = ? AND origin.account = ? AND NOT directory.may_share(origin.account, own.space)""";

    /** What a share allows, until when, and what it shows. */
    public record Grant(FilePath path, Rights rights, Optional<Instant> endsAt, Presentation presentation) {
        public Grant(FilePath path, Rights rights, Optional<Instant> endsAt) {
            this(path, rights, endsAt, Presentation.NONE);
        }
    }

    private final Directory directory;
    private final Database database;
    private final MasterKey key;

    public Shares(Directory directory, Database database, MasterKey key) {
        this.directory = directory;
        this.database = database;
        this.key = key;
    }

    /**
     * Grants rights to a {@linkplain Subjects subject}, replacing its existing share of this file or folder. Throws
     * FILE_NOT_FOUND, FORBIDDEN, MALFORMED and QUOTA_EXCEEDED.
     */
    public Share create(Grant grant, String subject, Caller caller) {
        return create(grant, subject, Optional.empty(), caller);
    }

    /** Creates a link that meets the {@link LinkRules}. Throws FILE_NOT_FOUND, FORBIDDEN and MALFORMED. */
    public Share createLink(Grant grant, Optional<String> password, Optional<Integer> maxDownloads, Caller caller) {
        String secret = Secret.random();
        Share.Link link = new Share.Link(key.encrypt(secret), password.map(Argon2Hash::of), maxDownloads);
        return create(grant, Subjects.link(secret), Optional.of(link), caller);
    }

    /** Creates a link for a protocol that has its own form of secrets. For errors see {@link #createLink}. */
    public void createLinkWithSecret(Grant grant, String secret, Caller caller) {
        Share.Link link = new Share.Link(key.encrypt(secret), Optional.empty(), Optional.empty());
        create(grant, Subjects.link(secret), Optional.of(link), caller);
    }

    /**
     * Returns the secret of a link to its owner; empty if the master key has changed. No other account gets it,
     * because it would still know the secret after leaving the group. Tokens of the drive have no account, so they get
     * it only from {@link #secretOfNew}.
     */
    public Optional<String> secret(Share share, Caller caller) {
        return share.isCreatedBy(caller) ? secretOfNew(share) : Optional.empty();
    }

    /** Reads what the caller may do with shares at this moment. */
    public ShareAccess accessOf(Caller caller) {
        return database.autocommit(connection -> ShareAccess.read(connection, caller));
    }

    /** Returns the secret of a link that the caller has just created. */
    public Optional<String> secretOfNew(Share share) {
        return share.link().flatMap(link -> key.decrypt(link.encryptedSecret()));
    }

    /** Returns those of these shares that exist. Checks no rights. */
    public Map<UUID, Share> byId(List<UUID> ids) {
        return database.inTransactionByIndex(connection -> Sql.rows(connection, BY_IDS, Share::of,
                connection.createArrayOf("uuid", ids.toArray()))).stream()
                .collect(Collectors.toMap(Share::id, share -> share));
    }

    /** Returns a page of the shares of all spaces, sorted by id. Checks no rights. */
    public Page<Share> all(UUID after) {
        return database.inTransactionByIndex(connection -> Share.page(connection, ALL, PAGE, after));
    }

    /**
     * Returns a page of the shares in the spaces where the caller is an editor, sorted by id. An administrator also
     * gets its own in other spaces, and those of tokens.
     */
    public Page<Share> given(Caller caller, UUID after, PageLimit limit) {
        caller.limit().requireNone();
        UUID account = caller.account().orElse(null);
        return database.inTransactionByIndex(connection ->
                Share.page(connection, GIVEN, limit, after, account, caller.isAdministrator(), account, account));
    }

    /** Returns a page of the valid shares granted to the caller's account and groups, sorted by id. */
    public Page<Share> received(Caller caller, UUID after, PageLimit limit) {
        return receivedIn(Optional.empty(), caller, after, limit);
    }

    /** Returns a page like {@link #received}, but only from {@code space} if there is one of that name. */
    public Page<Share> receivedIn(Optional<String> space, Caller caller, UUID after, PageLimit limit) {
        return database.inTransactionByIndex(connection -> {
            Array subjects = connection.createArrayOf("text", caller.accountAndGroups(connection).toArray());
            return Share.page(connection, RECEIVED, limit, after, subjects, space.orElse(null));
        });
    }

    /** Returns a share that the caller has made and may still make, or manages. Throws NOT_FOUND for all others. */
    public Share requireOwn(Caller caller, UUID id) {
        return database.inTransactionByIndex(connection -> {
            Optional<Share> share = Sql.first(connection, BY_ID, Share::of, id);
            if (share.isEmpty() || !mayShare(connection, owner(connection, share.get().path()), caller)
                    || !(caller.isAdministrator() || ShareAccess.read(connection, caller).mayChange(share.get()))) {
                throw NOT_FOUND.because("you have no share " + id);
            }
            return share.get();
        });
    }

    /** Deletes a share. Throws NOT_FOUND if it does not exist, or if the caller may not share in its space. */
    public void delete(UUID id, Caller caller) {
        boolean hasMoved = database.inTransactionByIndex(connection -> {
            Optional<Share> share = Sql.first(connection, BY_ID, Share::of, id);
            if (share.isEmpty() || !mayShare(connection, owner(connection, share.get().path()), caller)) {
                throw NOT_FOUND.because("you have no share " + id);
            }
            delete(connection, share.get(), caller, directory.now());
            return Sql.exists(connection, BY_ID, id);
        });
        if (hasMoved) {
            delete(id, caller);  // another transaction moved it to another space meanwhile
        }
    }

    /** Deletes a share and logs that, in the caller's transaction. Checks no rights. */
    public static void delete(Connection connection, Share share, Caller caller, Instant now) throws SQLException {
        for (int space : Sql.rows(connection, DELETE_ONE, row -> row.getInt(1), share.id())) {
            FilePath path = share.path();
            EntryPath shared = new EntryPath(space, path, PathLookup.find(connection, path, caller).entries());
            ChangeTable.add(connection, caller, now,
                    Event.of(Action.UNSHARE, shared).withDetail(recipientAndRights(share)));
        }
    }

    /** Deletes what an account gave to itself, by shares or bucket policies, where it may no longer share. */
    public static void deleteGivenToSelf(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, DELETE_GIVEN_TO_SELF, Subjects.account(account), account);
        Sql.run(connection, DELETE_BUCKET_GRANTS_TO_SELF, Subjects.account(account), account);
    }

    /** Deletes the shares that an account or group has received. */
    public static void deleteReceived(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, DELETE_RECEIVED, Subjects.account(account));
    }

    private Share create(Grant grant, String subject, Optional<Share.Link> link, Caller caller) {
        requireValid(grant.rights(), grant.path());
        grant.presentation().requireFits(link.isPresent(), link.flatMap(Share.Link::maxDownloads));
        return directory.change(Action.SHARE, grant.path(), caller,
                change -> insert(change, grant, subject, link, caller));
    }

    static void requireValid(Rights rights, FilePath path) {
        if (rights.granted().isEmpty()) {
            throw MALFORMED.because("a share needs at least one right");
        }
        if (rights.has(Right.ADD) && !path.isFolder()) {
            throw MALFORMED.because("only a folder can have the right 'add'");
        }
    }

    /** Creates a share as a part of a change. */
    public static Share insert(Change change, Grant grant, String subject, Optional<Share.Link> link, Caller caller)
            throws SQLException {
        Rights rights = grant.rights();
        Connection connection = change.connection();
        Found found = PathLookup.require(connection, grant.path(), caller);
        String owner = owner(connection, grant.path());
        if (!mayShare(connection, owner, caller)) {
            throw Roles.refusal(GroupRole.EDITOR, "share what is in it");
        }
        if (subject.equals(owner)) {
            throw MALFORMED.because("this space belongs to that person or group already")
                    .withReason("shared-with-owner");
        }
        Optional<Instant> end = link.isEmpty() ? grant.endsAt() : LinkRules.read(connection)
                .admit(link.get().passwordHash().isPresent(), grant.endsAt(), change.now());
        UUID id = UUID.randomUUID();
        EntryRows.lockForAnnotation(connection, found);  // so that each share finds the one that it replaces
        Sql.run(connection, DELETE_RIGHT, found.space(), found.last(), subject);
        Sql.run(connection, INSERT, found.space(), found.last(), subject, rights.has(Right.SEE),
                rights.has(Right.READ), rights.has(Right.ADD), rights.has(Right.CHANGE), rights.has(Right.DELETE),
                end.orElse(null), id, caller.account().orElse(null),
                link.map(Share.Link::encryptedSecret).orElse(null),
                link.flatMap(Share.Link::passwordHash).orElse(null),
                link.flatMap(Share.Link::maxDownloads).orElse(null), grant.presentation().note(),
                grant.presentation().label(), grant.presentation().hidesDownload());
        requireFewEnough(connection, found.space(), List.of(subject));
        Origins.record(connection, new Origins.Target(OriginKind.SHARE, id, Optional.of(found.space())),
                caller.actor());
        Share share = Sql.first(connection, BY_ID, Share::of, id).orElseThrow();
        if (share.state() == ShareState.FORBIDDEN) {
            throw FORBIDDEN.because("the administrator does not allow you to make links; share with people or groups")
                    .withReason("links-not-allowed");
        }
        change.log(Event.of(Action.SHARE, EntryPath.of(found)).withDetail(recipientAndRights(share)));
        return share;
    }

    /** Throws QUOTA_EXCEEDED if one of these subjects now has too many shares from the space. */
    public static void requireFewEnough(Connection connection, int space, List<String> subjects) throws SQLException {
        if (Sql.exists(connection, TOO_MANY, connection.createArrayOf("text", subjects.toArray()), space,
                MAX_PER_RECIPIENT)) {
            throw QUOTA_EXCEEDED.because("this recipient has " + MAX_PER_RECIPIENT + " shares from this space "
                    + "already; share a folder instead, or end some shares").withReason("too-many", MAX_PER_RECIPIENT);
        }
    }

    /** Returns the subject of the account or group that owns the space. */
    public static String owner(Connection connection, FilePath path) throws SQLException {
        return Sql.first(connection, OWNER, row -> Subjects.account(row.getObject(1, UUID.class)), path.space())
                .orElseThrow(() -> FORBIDDEN.because("files in a public space cannot be shared; send their URL, or "
                        + "copy them to your own space"));
    }

    /** Whether the caller may create and end shares in the space of this {@link #owner}. */
    public static boolean mayShare(Connection connection, String owner, Caller caller) throws SQLException {
        return caller.isAdministrator()
                || caller.accountAndGroups(connection).contains(Subjects.withRole(GroupRole.EDITOR, owner));
    }

    static String recipientAndRights(Share share) {
        if (share.subject().equals(Subjects.BUCKET)) {
            return Subjects.BUCKET;
        }
        return share.kind() + " " + share.with().orElse(share.id().toString()) + " " + share.rights().texts();
    }
}
