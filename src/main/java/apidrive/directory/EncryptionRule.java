package apidrive.directory;

import static apidrive.problem.Problem.SPACE_ENCRYPTED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Pattern;

import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;
import apidrive.manifest.Label;
import apidrive.sql.Sql;
import apidrive.wire.EncryptedForm;

/**
 * Keeps plain text out of an encrypted space. Every {@link Change} applies this rule, so it covers all protocols. It
 * prevents accidents only: without the key, a node can check the form of a name but not its encryption.
 *
 * <p>The {@code require} methods throw SPACE_ENCRYPTED, and do nothing in other spaces.
 */
record EncryptionRule(boolean isEncrypted) {
    private static final String IS_ENCRYPTED = "SELECT key_id IS NOT NULL FROM apidrive.space WHERE name = ?";
    private static final Pattern NAME = Pattern.compile("[\\w-]{59,}" + Pattern.quote(EncryptedForm.NAME_SUFFIX));
    /** The actions of the change log that store nothing but names and contents. */
    private static final Set<String> ACTIONS = Set.of("write", "create", "move", "copy", "trash", "restore", "delete");

    /** Returns the rule of the path's space, after applying it to the path. Throws FORBIDDEN for a stranger. */
    static EncryptionRule check(Connection connection, FilePath path, Caller caller) throws SQLException {
        EncryptionRule rule = new EncryptionRule(
                Sql.first(connection, IS_ENCRYPTED, row -> row.getBoolean(1), path.space()).orElse(false));
        if (rule.isEncrypted && !hasEncryptedNames(path)) {
            PathLookup.find(connection, path, caller).require(Right.ADD);
            throw plainText();
        }
        return rule;
    }

    void requireNames(FilePath path) {
        if (isEncrypted && !hasEncryptedNames(path)) {
            throw plainText();
        }
    }

    /** Requires the media type of encrypted files, and neither headers nor metadata. */
    void requireContent(VersionDraft draft) {
        Label label = draft.object().label();
        if (isEncrypted && !(label.mediaType().equals(EncryptedForm.MEDIA_TYPE) && label.headers().isEmpty()
                && draft.metadata().isEmpty())) {
            throw plainText();
        }
    }

    void requireAction(String action) {
        if (isEncrypted && !ACTIONS.contains(action)) {
            throw SPACE_ENCRYPTED.because("an encrypted space has no links, shares, tags or properties; to work "
                    + "together, use the encrypted space of a group");
        }
    }

    private static boolean hasEncryptedNames(FilePath path) {
        return path.keys().stream().allMatch(key -> NAME.matcher(key.replace("/", "")).matches());
    }

    private static RuntimeException plainText() {
        return SPACE_ENCRYPTED.because("this space is encrypted and refuses plain names and contents; use the Files "
                + "page or the apidrive command");
    }
}
