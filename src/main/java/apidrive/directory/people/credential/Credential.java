package apidrive.directory.people.credential;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.text.Keyword;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.right.CredentialLimit;

/**
 * A credential without its secret.
 *
 * @param isDevice whether it is the app password of a sync app
 * @param identity the client that it authenticates
 * @param usedAt   last use, to the minute; empty if never used
 * @param endsAt   empty if it works until it is revoked
 * @param givenId  what S3 signatures name in place of {@code id}, if an administrator chose it
 */
public record Credential(UUID id, Kind kind, String name, boolean isDevice, Identity identity, Instant createdAt,
        Optional<Instant> usedAt, Optional<Instant> endsAt, Optional<String> givenId) {
    /** The name of a link that belongs to the e-mail address of its account. Other links have the account's name. */
    public static final String MAILED_LINK = "sent by e-mail";
    /** The id of the access key from the settings of the nodes. No client can read its secret. */
    public static final UUID OF_SETTINGS = UUID.fromString("00000000-0000-8000-8000-000000000053");

    /** The kinds of random secrets. */
    public enum Kind implements Keyword {
        /** Unless it is limited, has all rights of its account, including any administrator rights. */
        TOKEN,
        /** For programs that ask for a name and a password. Never allows administration. */
        APP_PASSWORD,
        /** For S3 clients; see {@link AccessKeys}. Never allows administration. */
        ACCESS_KEY,
        /** Works once: sets the password of its account, or opens the admin page if it has no account. */
        LINK,
        /** The access that an account gave an application; see {@link Grants}. */
        GRANT,
        /** A token of the drive that only the routes of the command {@code backup} accept. */
        BACKUP_TOKEN;

        /** Whether people can create this kind, and send it with their requests. */
        public boolean isToken() {
            return this == TOKEN || this == APP_PASSWORD || this == ACCESS_KEY;
        }

        public static Optional<Kind> parse(String text) {
            return Keyword.find(values(), text);
        }
    }

    /** A new credential. Without an account it belongs to the node. Throws MALFORMED for a bad name. */
    public record Draft(Optional<UUID> account, Kind kind, String name, boolean administers,
            Optional<Instant> endsAt, CredentialLimit limit) {
        public Draft {
            name = Account.label(name);
        }

        /** A credential without a limit. */
        public Draft(Optional<UUID> account, Kind kind, String name, boolean administers, Optional<Instant> endsAt) {
            this(account, kind, name, administers, endsAt, CredentialLimit.NONE);
        }

        /** A token of the node, which works until it is revoked. */
        public static Draft nodeToken(String name, boolean administers) {
            return new Draft(Optional.empty(), Kind.TOKEN, name, administers, Optional.empty());
        }

        /** A backup token. It is created and ends like an administrator's token, but has none of its rights. */
        public static Draft backupToken(String name) {
            return new Draft(Optional.empty(), Kind.BACKUP_TOKEN, name, true, Optional.empty());
        }
    }
}
