package apidrive.api.node;

import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.cluster.release.DirectorySigner;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.people.join.JoinRequest;
import apidrive.directory.people.join.JoinTokens;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/**
 * Gives a new node the keys of the drive for its join token.
 *
 * @param tokens    throws if this node has none
 * @param addresses returns the address of a request's client
 */
@Path(JoinResource.PATH)
@Produces(Format.JSON_TYPE)
public record JoinResource(Supplier<JoinTokens> tokens, Supplier<DirectorySigner> directory,
        Function<HttpServletRequest, String> addresses) {
    public static final String PATH = "/api/drive/join";

    @POST
    public Document redeem(Document body, @Context HttpServletRequest request) {
        JoinRequest join = JoinRequest.verify(body);
        return tokens.get().redeem(join, addresses.apply(request)).encrypt(join.answerKey(), directory.get().key());
    }
}
