package apidrive.api.admin.auth;

import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Manages the drive's tokens that belong to no account, and single-use links to the admin page. */
@Path("/api/admin")
@Produces(Format.JSON_TYPE)
public final class TokenResource {
    private static final String TOKEN = "token";
    private static final String WRITER = "writer";
    private static final String BACKUP = "backup-token";

    private final Database database;
    private final Credentials credentials;
    private final URI url;
    private final InstantSource clock;

    /** {@code database} is the directory's; {@code url} is the public URL of the drive. */
    public TokenResource(Database database, URI url, InstantSource clock) {
        this.database = database;
        this.credentials = new Credentials(database);
        this.url = url;
        this.clock = clock;
    }

    @GET
    @Path("tokens")
    public List<Document> list() {
        return credentials.list(Optional.empty()).stream().map(token -> new Document()
                .with("Id", token.id().toString()).with("Name", token.name())
                .with("Kind", isWriter(token) ? WRITER : token.kind().text())
                .with("CreatedAt", token.createdAt()).with("UsedAt", token.usedAt().orElse(null))
                .with("ExpiresAt", token.endsAt().orElse(null))).toList();
    }

    /**
     * Creates an administrator token, unless {@code Kind} is "writer" or "backup-token". The secret is only in this
     * response. In an open network, send a token of another drive as {@code Token} to make it a writer token here.
     */
    @POST
    @Path("tokens")
    @Consumes(Format.JSON_TYPE)
    public Document create(Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body);
        String kind = fields.text("Kind").orElse(TOKEN);
        Credential.Draft draft = switch (kind) {
            case TOKEN, WRITER -> Credential.Draft.nodeToken(fields.required("Name"), kind.equals(TOKEN));
            case BACKUP -> Credential.Draft.backupToken(fields.required("Name"));
            default -> throw MALFORMED.because("Kind must be " + TOKEN + ", " + WRITER + " or " + BACKUP);
        };
        TokenText token = fields.text("Token").map(text -> TokenText.parse(text).filter(_ -> kind.equals(WRITER))
                .orElseThrow(() ->
                        MALFORMED.because("Token must be a token of another drive, and Kind must be writer")))
                .orElseGet(TokenText::random);
        Audit.Actor actor = AccessFilter.actor(request);
        database.run(connection -> {
            Audit.recordSuccess(connection, actor, "create-" + kind, draft.name());
            Credentials.issue(connection, token, draft, actor);
        });
        return new Document().with("Name", draft.name()).with("Token", token.text());
    }

    /** Revokes a token, and ends the sessions that were opened with it. */
    @DELETE
    @Path("tokens/{id}")
    public void revoke(@PathParam("id") String id, @Context HttpServletRequest request) {
        credentials.revoke(Optional.empty(), Fields.id(id), AccessFilter.actor(request));
    }

    /** Creates a link with this {@code Name} for another administrator. */
    @POST
    @Path("links")
    @Consumes(Format.JSON_TYPE)
    public Document link(Document body, @Context HttpServletRequest request) {
        String name = new Fields(body).required("Name").strip();
        Instant end = clock.instant().plus(AdminLink.LIFETIME);
        String link = database.inTransaction(
                connection -> AdminLink.create(connection, url, name, AccessFilter.actor(request), end));
        return new Document().with("Name", name).with("Url", link).with("ExpiresAt", end);
    }

    private static boolean isWriter(Credential token) {
        return token.kind() == Credential.Kind.TOKEN && !token.identity().isAdministrator();
    }
}
