package apidrive.legacy.cloudstrype.oauth;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.directory.base.identity.Identity;
import apidrive.directory.people.credential.Grants;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.IdentitySource;
import apidrive.legacy.cloudstrype.CloudstrypeProtocol;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Authenticates the access tokens of applications. They are valid only on the routes listed here, so they cannot
 * create credentials or shares, which would outlast their grant. Throws FORBIDDEN if the grant lacks the scope.
 */
public record ApplicationTokens(Grants grants) implements IdentitySource {
    static final List<String> SCOPES = List.of("read", "write", "groups");

    private static final Pattern FILES = Pattern.compile(
            "/api/(filesystem|chunk|v1/clouds|v1/me/(clouds|options|tags|trash))(/.*)?"
            + "|/api/v1/me/(dirs|files)/.*:(/(data|tags|move|copy|trash)(/[^/]+)?)?/?", Pattern.DOTALL);
    private static final Pattern USER = Pattern.compile("/api/(v1/me|auth/((users?/)?me|validate)|rest-auth/user)/?");
    private static final Pattern GROUPS = Pattern.compile("/api/auth/groups?(/[^/]+)?/?");

    @Override
    public Optional<Identity> find(HttpServletRequest request) {
        return CloudstrypeProtocol.matchedPath(request).flatMap(path -> AuthHeaders.token(request)
                .flatMap(grants::findAccessToken).map(token -> admit(token.grant(), request, path)));
    }

    private static Identity admit(Grants.Grant grant, HttpServletRequest request, String path) {
        String scope = neededScope(AuthHeaders.isSafe(request), path);
        if (!List.of(grant.scope().split(" ")).contains(scope)) {
            throw FORBIDDEN.because("the token lacks the scope " + scope).with("WWW-Authenticate",
                    AuthHeaders.BEARER_CHALLENGE + ", error=\"insufficient_scope\"");  // RFC 6750 §3.1
        }
        return grant.identity();
    }

    private static String neededScope(boolean isRead, String path) {
        if (FILES.matcher(path).matches()) {
            return isRead ? "read" : "write";
        }
        if (isRead && USER.matcher(path).matches()) {
            return "read";
        }
        if (isRead && GROUPS.matcher(path).matches()) {
            return "groups";
        }
        throw FORBIDDEN.because("an application cannot do this");
    }
}
