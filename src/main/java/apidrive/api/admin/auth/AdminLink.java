package apidrive.api.admin.auth;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.directory.account.Audit;
import apidrive.directory.account.Credential;
import apidrive.directory.account.Credentials;

/** Single-use links to the admin page. The token is in the URL fragment, so it stays out of requests and logs. */
public final class AdminLink {
    /** How long a link can be used. */
    public static final Duration LIFETIME = Duration.ofHours(24);

    private AdminLink() {
    }

    /** Creates a link when no administrator is signed in: at the first start, or on the command line. */
    public static String create(Database database, URI url, String creator, InstantSource clock) {
        return create(database, url, creator, new Audit.Actor(creator, null), clock.instant().plus(LIFETIME));
    }

    static String create(Database database, URI url, String name, Audit.Actor actor, Instant endsAt) {
        Credential.Draft link = new Credential.Draft(Optional.empty(), Credential.Kind.LINK, name, true,
                Optional.of(endsAt));
        return database.inTransaction(connection -> {
            Audit.recordSuccess(connection, actor, "create-link", link.name());
            return url + "/admin/#" + Credentials.create(connection, link).text();
        });
    }
}
