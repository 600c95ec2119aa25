package apidrive.api.admin.network;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.util.function.Supplier;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.people.join.JoinTokens;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/**
 * Creates tokens with which further nodes join the drive.
 *
 * @param tokens throws if this node has none
 * @param url    the node's own
 */
@Path("/api/admin/join-tokens")
@Produces(Format.JSON_TYPE)
public record JoinTokenResource(Supplier<JoinTokens> tokens, URI url, boolean isEnabled) {
    /**
     * Creates a token for a node with the {@code Role} full, the default, or storage. Throws FORBIDDEN if the operator
     * has turned this off: a full node controls the directory, and locking an account cannot take that back.
     */
    @POST
    public Document create(Document body, @Context HttpServletRequest request) {
        if (!isEnabled) {
            throw FORBIDDEN.because("only an operator can add a server to this drive; run 'apidrive join-token' on a "
                    + "full node, with the settings of that node");
        }
        Object role = body.get("Role").orElse("full");
        if (!role.equals("full") && !role.equals("storage")) {
            throw MALFORMED.because("Role must be full or storage");
        }
        JoinTokens.Created created = tokens.get().create(url, role.equals("storage"), AccessFilter.actor(request));
        return new Document().with("Token", created.token().text()).with("Url", url.toString())
                .with("EndsAt", created.endsAt().toString());
    }
}
