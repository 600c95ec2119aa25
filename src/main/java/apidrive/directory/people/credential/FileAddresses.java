package apidrive.directory.people.credential;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.files.lookup.FileLookup;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.version.FileVersion;

/**
 * Secret addresses at which an office program or a media player uses one file as a person, without a password. An
 * address has the rights that the person has at each request, but never those of an administrator. It ends after ten
 * hours, or when the sign-in that has asked for it is ended. Thread-safe.
 */
public record FileAddresses(Database database) {
    private static final Duration LIFETIME = Duration.ofHours(10);  // a long day at work

    private static final String IS_ENCRYPTED = "SELECT FROM directory.space WHERE space = ? AND key_id IS NOT NULL";
    private static final String INSERT = """
            INSERT INTO directory.session (id, hash, kind, account, credential, parent, provider, name, client,
                                           user_agent, max_idle, ends_at, file_space, file, file_name, seen_tag)
            SELECT ?, ?, 'file', ?, maker.credential, parent, provider, ?, ?::cidr,
                   user_agent, lifetime, LEAST(now() + lifetime, maker.ends_at), ?, ?, ?, ?
              FROM (SELECT ?::interval) AS given (lifetime), (
                   SELECT NULL::uuid, id, provider, user_agent, NULL::timestamptz FROM directory.session
                    WHERE id = ?::uuid
                    UNION ALL
                   SELECT id, NULL, NULL, name, ends_at FROM directory.credential WHERE id = ?::uuid
                   ) AS maker (credential, parent, provider, user_agent, ends_at)
            RETURNING ends_at""";
    private static final String FIND = """
            SELECT id, hash, account, account.name, COALESCE(parent, credential) AS asker,
                   file_space, file, file_name, seen_tag
              FROM directory.session JOIN directory.account USING (account)
             WHERE id = ? AND kind = 'file' AND ends_at > now() AND NOT is_disabled AND NOT is_paused""";
    private static final String SET_SEEN = "UPDATE directory.session SET seen_tag = ? WHERE id = ?";
    private static final String SET_SEEN_UNLESS_LOCK_IS_LOST = SET_SEEN + " AND (lock_token IS NULL OR EXISTS ("
            + "SELECT FROM directory.lock WHERE token = session.lock_token AND lock.ends_at > now()))";
    private static final String SET_LOCK =
            "UPDATE directory.session SET lock_token = ? WHERE id = ? AND lock_token IS NULL";
    private static final String CLEAR_LOCK =
            "UPDATE directory.session SET lock_token = NULL WHERE lock_token = ? AND id = ?";

    /** A new address. Its URL consists of the secret and the name. */
    public record Created(TokenText secret, String name, Instant endsAt, boolean isWritable) {
    }

    /**
     * An address that works.
     *
     * @param asker   the credential or session that has asked for the address
     * @param file    follows moves within the space only, because a file in another space can have the same number
     * @param name    the name that the file had when the address was created
     * @param seenTag the tag of the bytes that the address has last read or written; empty if it cannot write
     */
    public record Address(Identity identity, UUID asker, EntryId file, String name, Optional<String> seenTag) {
    }

    /**
     * Creates an address, which can write if that {@code isWanted} and the caller may change the file. Throws
     * FILE_NOT_FOUND, FORBIDDEN, UNAUTHENTICATED without an account, and MALFORMED for a folder or encrypted file.
     */
    public Created create(FilePath file, Caller caller, boolean isWritingWanted) {
        caller.limit().requireNone();
        UUID account = caller.account()
                .orElseThrow(() -> UNAUTHENTICATED.because("sign in with an account to get the address of a file"));
        TokenText secret = TokenText.random();
        return database.inTransaction(connection -> {
            Found found = FileLookup.requireRead(connection, file, caller.withoutAdministration());
            if (file.isFolder() || Sql.exists(connection, IS_ENCRYPTED, found.space())) {
                throw MALFORMED.because("only a file that is not encrypted can be opened in another program");
            }
            boolean isWritable = isWritingWanted && found.rights().has(Right.CHANGE);
            Instant endsAt = Sql.first(connection, INSERT, row -> Instants.instant(row, 1), secret.id(), secret.hash(),
                    account, caller.name(), caller.client(), found.space(), found.last(), file.name(),
                    isWritable ? FileLookup.current(connection, found).object().tag() : null, LIFETIME.toString(),
                    caller.session().orElse(null), caller.credential().orElse(null))
                    .orElseThrow(() -> UNAUTHENTICATED.because("your session has ended; sign in again"));
            return new Created(secret, file.name(), endsAt, isWritable);
        });
    }

    /** Returns the address with this secret; empty if it is unknown or has ended. */
    public Optional<Address> find(TokenText secret) {
        return database.first(FIND, row -> secret.matches(row.getString("hash")) ? Optional.of(address(row))
                : Optional.<Address>empty(), secret.id()).flatMap(found -> found);
    }

    /** Returns where the file of an address is now; empty if it has left its space, or the caller may not see it. */
    public Optional<FilePath> path(Address address, Caller caller) {
        return database.autocommit(connection -> {
            for (FilePath path : PathLookup.pathsOf(connection, List.of(address.file().entry()))) {
                Found found = PathLookup.find(connection, path, caller);
                if (found.space() == address.file().space() && found.isVisible()) {
                    return Optional.of(path);
                }
            }
            return Optional.empty();
        });
    }

    /**
     * Lets the next write of an address replace a version that it reads, unless the address has lost a lock. After a
     * failed save, LibreOffice reads the file again without showing it to the person.
     */
    public void noteRead(Address address, FileVersion version) {
        String tag = version.object().tag();
        if (address.seenTag().filter(seen -> !seen.equals(tag)).isPresent()) {
            update(SET_SEEN_UNLESS_LOCK_IS_LOST, tag, address);
        }
    }

    /** Lets the next write of an address replace the version that it has written. */
    public void noteWritten(Address address, FileVersion version) {
        update(SET_SEEN, version.object().tag(), address);
    }

    /** Notes a lock of the address. It counts as lost if it ends without {@link #noteUnlocked}. */
    public void noteLocked(Address address, UUID token) {
        update(SET_LOCK, token, address);
    }

    public void noteUnlocked(Address address, UUID token) {
        update(CLEAR_LOCK, token, address);
    }

    private void update(String sql, Object value, Address address) {
        database.update(sql, value, address.identity().requireSession());
    }

    private static Address address(ResultSet row) throws SQLException {
        EntryId file = new EntryId(row.getInt("file_space"), row.getLong("file"));
        Identity identity = new Identity(row.getString("name"), Optional.of(row.getObject("account", UUID.class)),
                false, Optional.of(row.getObject("id", UUID.class)), Optional.empty());
        return new Address(identity, row.getObject("asker", UUID.class), file, row.getString("file_name"),
                Optional.ofNullable(row.getString("seen_tag")));
    }
}
