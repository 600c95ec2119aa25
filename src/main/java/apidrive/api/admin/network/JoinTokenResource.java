package apidrive.api.admin.network;

import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.util.function.Supplier;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.key.JoinTokens;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Creates tokens with which further nodes join the drive. */
@Path("/api/admin/join-tokens")
@Produces(Format.JSON_TYPE)
public final class JoinTokenResource {
    private final Supplier<JoinTokens> tokens;
    private final URI url;

    /** {@code tokens} throws if this node has none; {@code url} is the node's own. */
    public JoinTokenResource(Supplier<JoinTokens> tokens, URI url) {
        this.tokens = tokens;
        this.url = url;
    }

    /** Creates a token for a node with the {@code Role} full, the default, or storage. */
    @POST
    public Document create(Document body, @Context HttpServletRequest request) {
        Object role = body.get("Role").orElse("full");
        if (!role.equals("full") && !role.equals("storage")) {
            throw MALFORMED.because("Role must be full or storage");
        }
        JoinTokens.Created created = tokens.get().create(url, role.equals("storage"), AccessFilter.actor(request));
        return new Document().with("Token", created.token().text()).with("Url", url.toString())
                .with("EndsAt", created.endsAt().toString());
    }
}
