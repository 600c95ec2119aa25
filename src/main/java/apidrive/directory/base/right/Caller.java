package apidrive.directory.base.right;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.owner.Owner;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;

/**
 * The client that sent a request: the subjects that determine its rights, and its name in the change log.
 *
 * @param name            name of the account, token, link or protocol; {@link Subjects#EVERYBODY} for other clients
 * @param client          the client's address; for IPv6 its /64 network
 * @param isAdministrator whether the caller may do everything
 * @param secret          the {@link Subjects#secret} subject, which proves which public files the caller uploaded
 * @param otherSubjects   the caller's subjects besides its account, groups and secret
 * @param lockTokens      the tokens of WebDAV locks that the request contains
 * @param credential      id of the token, app password, access key or OAuth grant that the client sent; empty for a
 *                        session
 * @param limit           the limit of that credential, which {@link apidrive.directory.files.lookup.PathLookup}
 * applies
 * @param owner           against which its public files and objects count
 * @param session         id of the session, if the client sent a cookie or a JWT
 * @param sender          the name that the user of a link has given, which is not verified
 */
public record Caller(String name, String client, boolean isAdministrator, Optional<UUID> account,
        Optional<String> secret, List<String> otherSubjects, Set<UUID> lockTokens, Optional<UUID> credential,
        CredentialLimit limit, Owner owner, Optional<UUID> session, Optional<String> sender) {
    /** The job that applies the lifecycle rules of buckets. No account can have its name. */
    public static final Caller LIFECYCLE =
            new Caller("lifecycle rule", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());
    /** Writes the files of an import, which raise no alert and which no person's undo takes back. */
    public static final Caller IMPORT =
            new Caller("Nextcloud import", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());

    private static final String ACCOUNT_AND_GROUPS =
            "SELECT unnest(subjects) FROM directory.account_subjects(?, ?::uuid, ?::uuid, ?)";

    /** A caller without lock tokens and without a credential. */
    public Caller(String name, String client, boolean isAdministrator, Optional<UUID> account,
            Optional<String> secret, List<String> otherSubjects) {
        this(name, client, isAdministrator, account, secret, otherSubjects, Set.of(), Optional.empty(),
                CredentialLimit.NONE, account.map(Owner::ofAccount)
                        .orElseGet(() -> isAdministrator ? Owner.OPERATOR : Owner.ofAddress(client, false)),
                Optional.empty(), Optional.empty());
    }

    /** A client of SOS or dtfc, which has rights in the spaces of these protocols only. */
    public static Caller ofProtocol(String name, String client, Owner owner) {
        return new Caller(name, client, false, Optional.empty(), Optional.empty(), List.of(Subjects.PROTOCOL),
                Set.of(), Optional.empty(), CredentialLimit.NONE, owner, Optional.empty(), Optional.empty());
    }

    public static Caller ofSubject(String name, String client, String subject) {
        return new Caller(name, client, false, Optional.empty(), Optional.empty(), List.of(subject));
    }

    public Caller withLockTokens(Set<UUID> tokens) {
        return new Caller(name, client, isAdministrator, account, secret, otherSubjects, tokens, credential, limit,
                owner, session, sender);
    }

    public Caller withSender(Optional<String> given) {
        return new Caller(name, client, isAdministrator, account, secret, otherSubjects, lockTokens, credential, limit,
                owner, session, given);
    }

    public Caller withSubject(String subject) {
        return new Caller(name, client, isAdministrator, account, secret,
                Stream.concat(otherSubjects.stream(), Stream.of(subject)).toList(), lockTokens, credential, limit,
                owner, session, sender);
    }

    /** Returns the caller with all rights of its account. The code that calls this must apply the limit itself. */
    public Caller withoutLimit() {
        return new Caller(name, client, isAdministrator, account, secret, otherSubjects, lockTokens, credential,
                CredentialLimit.NONE, owner, session, sender);
    }

    /** Returns the caller with only the rights that its account, its groups and its address have. */
    public Caller withoutAdministration() {
        return new Caller(name, client, false, account, secret, otherSubjects, lockTokens, credential, limit, owner,
                session, sender);
    }

    /**
     * Returns this caller, if it may decide about stores, storage policies and settings of spaces; otherwise throws
     * FORBIDDEN. A stolen credential could move all files to the thief's store. An administrator's token is enough,
     * because it can read every file anyway.
     */
    public Caller requireSignIn() {
        if (credential.isPresent() && !isAdministrator) {
            throw FORBIDDEN.because("sign in with your password for this; a token, app password or key is not enough");
        }
        return this;
    }

    /**
     * Returns the caller as an S3 client in a bucket of another space. A guest has only what the bucket's policy and
     * ACLs allow, because S3 shows earlier versions that a share must not give.
     */
    public Caller asGuest() {
        return withSubject(Subjects.GUEST);
    }

    /** Whether the caller is {@linkplain #ofProtocol a client of SOS or dtfc}. */
    public boolean isOfProtocol() {
        return otherSubjects.contains(Subjects.PROTOCOL);
    }

    public boolean isGuest() {
        return otherSubjects.contains(Subjects.GUEST);
    }

    public boolean isLink() {
        return otherSubjects.stream().anyMatch(subject -> subject.startsWith(Subjects.LINK));
    }

    /** The id of the link whose page the caller uses. It follows the word {@code link} in the caller's name. */
    public Optional<UUID> link() {
        return isLink() && !isSignedIn() && name.startsWith(Subjects.LINK)
                ? Optional.of(UUID.fromString(name.substring(Subjects.LINK.length()))) : Optional.empty();
    }

    /** Returns the caller as the address of a file, for which this credential or session has asked. */
    public Caller askedBy(UUID signIn) {
        return withSubject(Subjects.ASKED_BY + signIn);
    }

    /**
     * The credential or session that the logs of changes and reads name. For the address of a file it is the one that
     * has asked for it, or a thief could hide from alerts and from the undo behind a new address for each file.
     */
    public Optional<UUID> loggedSignIn() {
        return otherSubjects.stream().filter(subject -> subject.startsWith(Subjects.ASKED_BY)).findFirst()
                .map(subject -> UUID.fromString(subject.substring(Subjects.ASKED_BY.length()))).or(actor()::signIn);
    }

    /** Returns the caller with the session that was just opened for it. */
    public Caller withSession(UUID id) {
        return new Caller(name, client, isAdministrator, account, secret, otherSubjects, lockTokens, credential, limit,
                owner, Optional.of(id), sender);
    }

    /** Returns the caller as the audit log and the origins of things name it. */
    public Audit.Actor actor() {
        return new Audit.Actor(name, client, account, session, credential, isAdministrator);
    }

    /** The subjects under which the caller may have uploaded public files and objects; new uploads use the first. */
    public List<String> uploaders() {
        return Stream.concat(account.map(Subjects::account).stream(), secret.stream()).toList();
    }

    /**
     * Returns all subjects of the caller. Groups are read now, because they can change during a long upload. A limited
     * credential has none, so a statement that knows nothing of limits gives it nothing.
     */
    public Array subjects(Connection connection) throws SQLException {
        return connection.createArrayOf("text", subjectList(connection).toArray());
    }

    /** Returns the {@link #subjects} as a list; none at all if the access has ended since the request began. */
    public List<String> subjectList(Connection connection) throws SQLException {
        return limit.isLimited() ? List.of() : subjectList(connection, accountAndGroups(connection));
    }

    /** Returns the {@link #subjectList} without the limit, given the {@link #accountAndGroups} without it. */
    public List<String> subjectList(Connection connection, List<String> own) throws SQLException {
        if (own.isEmpty() && isSignedIn() && (account.isPresent() || !actor().hasAccess(connection))) {
            return List.of();
        }
        List<String> subjects = new ArrayList<>(otherSubjects);
        secret.ifPresent(subjects::add);
        subjects.addAll(own);
        return Collections.unmodifiableList(subjects);
    }

    /** Whether the caller is an administrator whose access has not ended, given its {@link #subjectList}. */
    public boolean isStillAdministrator(List<String> subjects) {
        return isAdministrator && !(isSignedIn() && subjects.isEmpty());
    }

    private boolean isSignedIn() {
        return credential.isPresent() || session.isPresent();
    }

    /** Returns the subjects of the caller's account and its groups; none if it is disabled, or if limited. */
    public List<String> accountAndGroups(Connection connection) throws SQLException {
        return account.isEmpty() || limit.isLimited() ? List.of() : Sql.rows(connection, ACCOUNT_AND_GROUPS,
                row -> row.getString(1), account.get(), credential.orElse(null), session.orElse(null),
                isAdministrator);
    }

    /**
     * Returns the subject that gets all rights to a new entry, or null. In a private space an uploader gets none, so
     * the uploader loses all access when the share ends.
     */
    public String uploader(FilePath path) {
        return path.isPublic() ? uploaders().stream().findFirst().orElse(null) : null;
    }

    /** Returns the id of the owner of a new row at this path; null in a private space, whose quota counts it. */
    public String ownerId(FilePath path) {
        return path.isPublic() ? owner.id() : null;
    }
}
