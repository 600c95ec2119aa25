package apidrive.directory.people.credential;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Digest;
import apidrive.directory.base.identity.FormerNames;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.Seal;
import apidrive.directory.base.secret.Secret;

/**
 * Verifies the app passwords that an import has brought from Nextcloud. Each is an ordinary credential, whose hash is
 * the SHA-512 of the password and that Nextcloud's secret. The password has no id, so the credential's id is the start
 * of the hash. Thread-safe.
 */
public record ImportedPasswords(Database database, Seal seal) {
    /** Nextcloud gives 72 characters to an app, and five groups of five to a person who types them. */
    public static final Pattern TEXT = Pattern.compile("[A-Za-z0-9]{72}|[A-Za-z0-9]{5}(-[A-Za-z0-9]{5}){4}");

    private static final String SECRETS = "SELECT secret FROM directory.imported_secret";
    private static final String STORE_SECRET = """
            INSERT INTO directory.imported_secret (instance, secret) VALUES (?, ?)
                ON CONFLICT (instance) DO UPDATE SET secret = excluded.secret""";
    private static final String FIND = """
            SELECT found.*, imported.id AS uid
              FROM (%s) AS found JOIN directory.imported_account AS imported USING (account)"""
            .formatted(Credentials.BY_ID);

    /** Returns the id of the credential that has this hash, which is in hexadecimal digits. */
    public static UUID idOf(String hash) {
        return new UUID(Long.parseUnsignedLong(hash, 0, 16, 16), Long.parseUnsignedLong(hash, 16, 32, 16));
    }

    /** Stores the secret of a Nextcloud, in the caller's transaction. */
    public void storeSecret(Connection connection, String instance, String secret) throws SQLException {
        Sql.run(connection, STORE_SECRET, instance, seal.encrypt(secret));
    }

    /** Returns the hashes that the first app password in a text can have: one for each imported Nextcloud. */
    public List<String> hashesIn(String text) {
        return TEXT.matcher(text).results().limit(1).flatMap(found -> hashes(found.group())).toList();
    }

    /** Authenticates a request, and records the use. The client may use the person's name from Nextcloud in URLs. */
    public Optional<Identity> authenticate(String password) {
        return hashes(password).flatMap(hash -> find(hash).stream()).findFirst()
                .map(use -> use.record(database, Credentials.USE, use.found().token().orElseThrow()));
    }

    private Stream<String> hashes(String password) {
        return database.rows(SECRETS, row -> row.getString(1)).stream()
                .flatMap(sealed -> seal.decrypt(sealed).stream())
                .map(secret -> Digest.begin("SHA-512").digest((password + secret).getBytes(UTF_8)))
                .map(HexFormat.of()::formatHex);
    }

    private Optional<LastUse<Identity>> find(String hash) {
        return database.first(FIND, row -> Secret.areEqual(row.getString("hash"), hash)
                ? Optional.of(LastUse.of(identity(row), row)) : Optional.<LastUse<Identity>>empty(), idOf(hash))
                .flatMap(found -> found);
    }

    private static Identity identity(ResultSet row) throws SQLException {
        Identity own = Credentials.credential(row).identity();
        String uid = row.getString("uid");
        Stream<FormerNames.Renaming> imported = Stream.of(uid, LowerCase.of(uid)).distinct()
                .map(name -> new FormerNames.Renaming(name, own.name()));
        return new Identity(own.name(), own.account(), own.isAdministrator(), own.session(), own.token(), own.limit(),
                new FormerNames(Stream.concat(imported, own.formerNames().renamings().stream()).toList()));
    }
}
