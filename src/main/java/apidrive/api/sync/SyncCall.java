package apidrive.api.sync;

import static apidrive.common.problem.Problem.METHOD_NOT_ALLOWED;

import java.util.List;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;
import apidrive.directory.base.right.Caller;
import apidrive.http.RequestPath;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;

/**
 * One request of a sync app.
 *
 * @param sentPath the decoded path below the {@link #root}
 */
public record SyncCall(HttpServletRequest http, String sentPath, Authenticator authenticator) {
    private static final Pattern OCS_VERSION = Pattern.compile("^/ocs/v[12]\\.php(?=/)");

    /** Whether the desktop app or nextcloudcmd has sent a request. */
    public static boolean isFromDesktop(HttpServletRequest http) {
        return String.valueOf(http.getHeader("User-Agent")).contains("mirall/");
    }

    /** The decoded path, in which {@code /ocs} stands for both {@code /ocs/v1.php} and {@code /ocs/v2.php}. */
    public String path() {
        return OCS_VERSION.matcher(sentPath).replaceFirst("/ocs");
    }

    /** The path of the address that the user gave to the app, without a slash at its end. */
    public String root() {
        String whole = RequestPath.of(http);
        return http.getContextPath() + whole.substring(0, whole.length() - sentPath.length());
    }

    /** The URL of the drive's pages as the client reaches them, without a slash at its end. */
    public String driveUrl() {
        return authenticator.driveUrl(http);
    }

    /** Returns the signed-in person. Throws UNAUTHENTICATED, and FORBIDDEN for a token without an account. */
    public Caller caller() {
        return authenticator.requireAccount(http);
    }

    /** Returns the name by which the app knows an account. An app signs out if the id of its user changes. */
    public String knownName(String name) {
        return Authenticator.formerNames(http).original(name);
    }

    /** Whether a name that the app has sent means the caller, in any case of letters. */
    public boolean isNameOf(Caller caller, String sent) {
        String name = LowerCase.of(sent);
        return name.equals(caller.name()) || Authenticator.formerNames(http).present(name).equals(caller.name());
    }

    /** Throws METHOD_NOT_ALLOWED unless the request has one of these methods. */
    public void requireMethod(String... methods) {
        if (!List.of(methods).contains(http.getMethod())) {
            throw METHOD_NOT_ALLOWED.because("this route does not take that method")
                    .with("Allow", String.join(", ", methods));
        }
    }
}
