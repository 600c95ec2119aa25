package apidrive.api.objects;

import java.util.List;

import apidrive.directory.right.Subjects;
import apidrive.directory.secret.Secret;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.object.Uploader;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The client that stores an object.
 *
 * @param newSecret a secret generated for the client; null if the client is signed in or sent its own
 */
record NewUploader(Uploader uploader, String newSecret) {
    static NewUploader of(HttpServletRequest request, Authenticator authenticator) {
        List<String> known = authenticator.caller(request, AuthHeaders.secret(request)).uploaders();
        String secret = known.isEmpty() ? Secret.random() : null;
        return new NewUploader(new Uploader(known.isEmpty() ? Subjects.secret(secret) : known.get(0)), secret);
    }
}
