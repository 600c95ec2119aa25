package apidrive.api.objects;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import apidrive.common.owner.Owner;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.base.secret.Secret;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.object.Uploader;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The client that stores an object.
 *
 * @param owner     against which the object counts
 * @param newSecret a secret generated for the client; null if the client is signed in or sent its own
 */
record NewUploader(Uploader uploader, Owner owner, String newSecret, Audit.Actor actor) {
    static NewUploader of(HttpServletRequest request, Authenticator authenticator) {
        Caller caller = authenticator.caller(request, AuthHeaders.secret(request));
        List<String> known = caller.uploaders();
        String secret = known.isEmpty() ? Secret.random() : null;
        return new NewUploader(new Uploader(known.isEmpty() ? Subjects.secret(secret) : known.get(0)), caller.owner(),
                secret, caller.actor());
    }

    /** Makes a disabling of the account wait, so that it finds the upload. Throws UNAUTHENTICATED after one. */
    void requireAccess(Connection connection) throws SQLException {
        actor.lockAccount(connection);
        actor.requireAccess(connection);
    }
}
