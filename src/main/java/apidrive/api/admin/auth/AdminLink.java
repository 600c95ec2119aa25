package apidrive.api.admin.auth;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;

/** Single-use links to the admin page. The token is in the URL fragment, so it stays out of requests and logs. */
public final class AdminLink {
    /** How long a link can be used. */
    public static final Duration LIFETIME = Duration.ofHours(24);

    private AdminLink() {
    }

    /** Returns the link with this token to the admin page of the node at {@code url}. */
    public static String of(URI url, TokenText token) {
        return url + "/admin/#" + token.text();
    }

    /** Creates a link in the directory, within the caller's transaction. It works on every full node. */
    static String create(Connection connection, URI url, String name, Audit.Actor actor, Instant endsAt)
            throws SQLException {
        Credential.Draft link = new Credential.Draft(Optional.empty(), Credential.Kind.LINK, name, true,
                Optional.of(endsAt));
        Audit.recordSuccess(connection, actor, "create-link", link.name());
        TokenText token = TokenText.random();
        Credentials.issue(connection, token, link, actor);
        return of(url, token);
    }
}
