package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.SQLException;

import apidrive.common.sql.Sql;
import apidrive.common.tree.StoredObject;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.VersionDraft;

/**
 * A stranger cannot change or delete a file that a signed-in client has stored through SOS or dtfc. Rights cannot say
 * this, because all clients of these protocols are one subject.
 */
final class StrangerRule {
    /** A public file keeps the last version of each owner. */
    private static final String SIGNED_IN_VERSION =
            "SELECT FROM directory.version WHERE space = ? AND entry = ? AND owner NOT LIKE 'address %' LIMIT 1";

    private StrangerRule() {
    }

    /** Throws FORBIDDEN if the rule protects this file from the caller. */
    static void requireDeletable(Change change, LockedPath file) throws SQLException {
        if (isProtected(change, file)) {
            throw FORBIDDEN.because("an account has stored this file; sign in to delete it");
        }
    }

    /**
     * Returns the next version of an existing file. Names are often hashes, so a stranger may store the bytes of a
     * protected file again, but its label and metadata stay. Throws FORBIDDEN for other bytes.
     */
    static VersionDraft nextVersion(Change change, LockedPath file, VersionDraft sent) throws SQLException {
        if (!isProtected(change, file)) {
            return sent;
        }
        FileVersion old = file.version().orElseThrow();
        StoredObject bytes = sent.object();
        if (!bytes.digests().equals(old.object().digests())) {
            throw FORBIDDEN.because("an account has stored this file; sign in to replace it");
        }
        StoredObject labelled = new StoredObject(bytes.root(), bytes.size(), bytes.digests(), old.object().label());
        return new VersionDraft(sent.content(), labelled, sent.encrypted(), old.metadata());
    }

    private static boolean isProtected(Change change, LockedPath file) throws SQLException {
        return change.caller().isOfProtocol() && change.caller().owner().isStranger()
                && Sql.exists(change.connection(), SIGNED_IN_VERSION, file.found().space(), file.found().last());
    }
}
