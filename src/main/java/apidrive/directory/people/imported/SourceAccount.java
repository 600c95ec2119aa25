package apidrive.directory.people.imported;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.directory.base.secret.Argon2Hash;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.provider.ImportedLinks;

/**
 * A person or group as Nextcloud has it. The constructor throws MALFORMED for a hash that would never match.
 *
 * @param id           the uid or gid
 * @param passwordHash Argon2id in PHC string format
 * @param groups       the ids of a person's groups in the drive
 * @param subject      the id at an identity provider of the drive
 */
public record SourceAccount(String id, boolean isGroup, String displayName, Optional<String> email,
        boolean isAdministrator, boolean isDisabled, Optional<String> passwordHash, List<UUID> groups,
        Optional<ImportedLinks.Subject> subject) {

    public SourceAccount {
        if (passwordHash.filter(hash -> isGroup || !Argon2Hash.isSupported(hash)).isPresent()) {
            throw MALFORMED.because("only a person has a password, and its hash is Argon2id with at most 64 MiB");
        }
        groups = groups.stream().distinct().sorted().toList();
    }

    /** Returns a text that changes with each component, and reveals none. */
    public String digest() {
        return Secret.hash(toString() + List.of(displayName, email, isAdministrator, isDisabled, passwordHash, groups,
                subject));
    }

    /** Omits the hash, so that it is never logged. */
    @Override
    public String toString() {
        return (isGroup ? "group " : "person ") + id;
    }
}
