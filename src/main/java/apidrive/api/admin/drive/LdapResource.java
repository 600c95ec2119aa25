package apidrive.api.admin.drive;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.ldap.LdapSetup;
import apidrive.directory.people.provider.CheckStep;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The settings for LDAP and Active Directory. All but reading them needs a recent sign-in. */
@Path("/api/admin/ldap")
@Produces(Format.JSON_TYPE)
public record LdapResource(LdapSetup setup) {
    @GET
    public Document describe() {
        return setup.describe();
    }

    @PUT
    @Consumes(Format.JSON_TYPE)
    public Document save(Document body, @Context HttpServletRequest request) {
        Audit.Actor actor = AccessFilter.recentActor(request);
        setup.save(settings(body).document(), actor);
        return describe();
    }

    @POST
    @Path("test")
    @Consumes(Format.JSON_TYPE)
    public Document test(Document body, @Context HttpServletRequest request) {
        Audit.Actor actor = AccessFilter.recentActor(request);
        Fields fields = settings(body, "TestName", "TestPassword");
        return CheckStep.report(setup.test(body, fields.text("TestName").filter(Predicate.not(String::isBlank)),
                fields.text("TestPassword").filter(Predicate.not(String::isEmpty)), actor));
    }

    @POST
    @Path("people")
    @Consumes(Format.JSON_TYPE)
    public Document lookUp(Document body, @Context HttpServletRequest request) {
        Audit.Actor actor = AccessFilter.recentActor(request);
        List<String> names = new Fields(body).only("Names").texts("Names").orElse(List.of());
        return new Document().with("NotFound", setup.lookUp(names, actor));
    }

    @POST
    @Path("confirm")
    @Consumes(Format.JSON_TYPE)
    public void confirm(Document body, @Context HttpServletRequest request) {
        Audit.Actor actor = AccessFilter.recentActor(request);
        setup.confirm(new Fields(body).only("Removal").required("Removal"), actor);
    }

    private static Fields settings(Document body, String... more) {
        return new Fields(body)
                .only(Stream.concat(LdapSetup.MEMBERS.stream(), Stream.of(more)).toArray(String[]::new));
    }
}
