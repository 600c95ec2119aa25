package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.KEY_CONFLICT;
import static apidrive.common.problem.Problem.SPACE_ENCRYPTED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.common.wire.EncryptedForm;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.lookup.PathLookup;

/**
 * Keeps plain text out of an encrypted space. Every {@link Change} applies this rule, so it covers all protocols. It
 * prevents accidents only: without the key, a node can check the form of a name but not its encryption.
 *
 * <p>The {@code require} methods throw SPACE_ENCRYPTED for plain text in an encrypted space.
 *
 * @param suffix the end of the names under the space's key; empty in an ordinary space
 */
record EncryptionRule(Optional<String> suffix) {
    private static final String KEY_ID = "SELECT key_id FROM directory.space WHERE name = ? AND key_id IS NOT NULL";

    /** {@code keyId} is null for an ordinary space. */
    static EncryptionRule of(byte[] keyId) {
        return new EncryptionRule(Optional.ofNullable(keyId).map(EncryptedForm::nameSuffix));
    }

    /** Returns the rule of the path's space, after {@linkplain #requirePath applying it to the path}. */
    static EncryptionRule check(Connection connection, FilePath path, Caller caller) throws SQLException {
        EncryptionRule rule = of(Sql.first(connection, KEY_ID, row -> row.getBytes(1), path.space()).orElse(null));
        if (rule.refuses(path)) {
            rule.requirePath(PathLookup.find(connection, path, caller));
        }
        return rule;
    }

    /** Throws FORBIDDEN instead for a stranger, who must not learn that the space is encrypted. */
    void requirePath(PathLookup.Found found) {
        if (refuses(found.path())) {
            found.require(Right.ADD);
            throw plainText();
        }
    }

    /**
     * Also throws KEY_CONFLICT, in any space, for a name under a key that is not the space's. The encryption may have
     * stopped or started anew during an upload, and then the envelopes of the upload's key are gone.
     */
    void requireNames(FilePath path) {
        if (refuses(path)) {
            throw plainText();
        }
        if (names(path).filter(EncryptedForm.NAME.asMatchPredicate())
                .anyMatch(name -> suffix.filter(name::endsWith).isEmpty())) {
            throw KEY_CONFLICT.because("this name is encrypted with a key that this space does not have; ask its "
                    + "members whether they stopped the encryption or started it anew");
        }
    }

    /** Requires the media type of encrypted files, and neither headers nor metadata. */
    void requireContent(Label label, Map<String, String> metadata) {
        if (isEncrypted() && !(label.mediaType().equals(EncryptedForm.MEDIA_TYPE) && label.headers().isEmpty()
                && metadata.isEmpty())) {
            throw plainText();
        }
    }

    boolean allows(Action action) {
        return !isEncrypted() || action.isAllowedIfEncrypted();
    }

    void requireAction(Action action) {
        if (!allows(action)) {
            throw SPACE_ENCRYPTED.because("an encrypted space has no links, shares, tags or properties; to work "
                    + "together, use the encrypted space of a group");
        }
    }

    void requireUnencrypted() {
        if (isEncrypted()) {
            throw SPACE_ENCRYPTED.because("a server cannot move files into or out of an encrypted space; download and "
                    + "upload them");
        }
    }

    private boolean isEncrypted() {
        return suffix.isPresent();
    }

    private boolean refuses(FilePath path) {
        return isEncrypted() && !names(path).allMatch(EncryptedForm.NAME.asMatchPredicate());
    }

    private static Stream<String> names(FilePath path) {
        return path.keys().stream().map(key -> key.replace("/", ""));
    }

    private static RuntimeException plainText() {
        return SPACE_ENCRYPTED.because("this space is encrypted and refuses plain names and contents; use the Files "
                + "page or the apidrive command");
    }
}
