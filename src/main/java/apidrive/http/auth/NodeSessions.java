package apidrive.http.auth;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.credential.Sessions;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Lets an operator in without the directory: the links that {@code admin-link} writes into the node's own database,
 * and the sessions that they open while the directory is away. Both work only on this node. Thread-safe.
 */
public final class NodeSessions implements IdentitySource {
    /** Names no session, because the directory would take one that it does not know for one that has ended. */
    private static final Identity OPERATOR = new Identity(Audit.Actor.COMMAND_LINE, Optional.empty(), true);
    private static final String INSERT = """
            INSERT INTO apidrive.admin_session (id, hash, is_link, ends_at) VALUES (?, ?, ?, now() + ?::interval)""";
    private static final String HASH =
            "SELECT hash FROM apidrive.admin_session WHERE id = ? AND is_link = ? AND ends_at > now()";
    private static final String DELETE = "DELETE FROM apidrive.admin_session WHERE id = ?";
    private static final String DELETE_ENDED = "DELETE FROM apidrive.admin_session WHERE ends_at <= now()";

    private final Database database;

    /** {@code database} is the node's own. */
    public NodeSessions(Database database) {
        this.database = database;
    }

    /** Creates the token of a link, which {@link #consumeLink} accepts once. */
    public TokenText createLink(Duration lifetime) {
        return create(true, lifetime);
    }

    /** Deletes a link; returns false if the text is not the token of a valid one. */
    public boolean consumeLink(String text) {
        return find(text, true).filter(this::delete).isPresent();
    }

    /** Opens a session of an administrator. Its secret works as a cookie and as a token. */
    public Sessions.Opened open() {
        TokenText secret = create(false, Sessions.BROWSER_LIFETIME);
        return new Sessions.Opened(OPERATOR, secret);
    }

    /** Ends the session of a request, if it is one of this node's. */
    public void close(HttpServletRequest request) {
        AuthHeaders.credential(request).flatMap(text -> find(text, false)).ifPresent(this::delete);
    }

    @Override
    public Optional<Identity> find(HttpServletRequest request) {
        return AuthHeaders.credential(request).flatMap(text -> find(text, false)).map(_ -> OPERATOR);
    }

    private Optional<UUID> find(String text, boolean isLink) {
        return TokenText.parse(text).filter(token -> database.first(HASH, row -> row.getString(1), token.id(), isLink)
                .filter(token::matches).isPresent()).map(TokenText::id);
    }

    private TokenText create(boolean isLink, Duration lifetime) {
        TokenText token = TokenText.random();
        database.update(DELETE_ENDED);
        database.update(INSERT, token.id(), token.hash(), isLink, lifetime.toString());
        return token;
    }

    private boolean delete(UUID id) {
        return database.update(DELETE, id) == 1;
    }
}
