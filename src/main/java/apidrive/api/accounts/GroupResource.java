package apidrive.api.accounts;

import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.people.account.Members;
import apidrive.http.DocumentWriter;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.StreamingOutput;

/** The members of the caller's groups. Changes need a session: a stolen token could otherwise let its thief in. */
@Path("/api/drive/groups/{name}/members")
@Produces(Format.JSON_TYPE)
public record GroupResource(Authenticator authenticator, Members members) {
    @GET
    public StreamingOutput list(@PathParam("name") String group, @Context HttpServletRequest request) {
        Stream<Document> all = members.of(group, authenticator.requireAccountOrAdministrator(request).actor())
                .map(member -> new Document().with("Name", member.name()).with("DisplayName", member.displayName())
                        .with("Role", member.role().text()).with("IsDisabled", member.isDisabled()));
        return DocumentWriter.stream(all, request);
    }

    @PUT
    @Path("{member}")
    @Consumes(Format.JSON_TYPE)
    public void set(@PathParam("name") String group, @PathParam("member") String member, Document body,
            @Context HttpServletRequest request) {
        Audit.Actor actor = signedIn(request);
        members.set(group, member, GroupRole.parse(new Fields(body).only("Role").required("Role")), actor);
    }

    @DELETE
    @Path("{member}")
    public void remove(@PathParam("name") String group, @PathParam("member") String member,
            @Context HttpServletRequest request) {
        members.remove(group, member, signedIn(request));
    }

    private Audit.Actor signedIn(HttpServletRequest request) {
        return authenticator.requireAccountOrAdministrator(request).requireSignIn().actor();
    }
}
