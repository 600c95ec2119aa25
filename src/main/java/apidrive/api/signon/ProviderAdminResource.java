package apidrive.api.signon;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.provider.Group;
import apidrive.directory.people.provider.Link;
import apidrive.directory.people.provider.Person;
import apidrive.directory.people.provider.ProviderGroups;
import apidrive.directory.people.provider.ProviderKind;
import apidrive.directory.people.provider.ProviderLinks;
import apidrive.directory.people.provider.Providers;
import apidrive.directory.people.provider.SignInRules;
import apidrive.http.DocumentWriter;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.StreamingOutput;

/** The rules, people and groups of both kinds of provider. Each change needs a recent sign-in. */
@Path("/api/admin/providers")
@Produces(Format.JSON_TYPE)
public record ProviderAdminResource(Providers providers, SignInRules rules, ProviderLinks links,
        ProviderGroups groups) {
    private static final int MAX_PAUSE_DAYS = 3_650;

    @GET
    public Document list() {
        List<SignInRules.State> states = rules.states();
        return new Document().with("IsOnlyWayIn", states.stream().anyMatch(SignInRules.State::isOnlyWayIn))
                .with("PauseDays", states.stream().flatMap(state -> state.pauseDays().stream()).findAny().orElse(null))
                .with("Providers", states.stream().map(state -> new Document().with("Kind", state.kind().text())
                        .with("Name", state.name()).with("Issuer", state.issuer())
                        .with("IsOff", state.isOff())).toList());
    }

    /** Changes the rules that the body has. A null for {@code PauseDays} means never. */
    @PUT
    @Consumes(Format.JSON_TYPE)
    public void setRules(Document body, @Context HttpServletRequest request) {
        Audit.Actor actor = AccessFilter.recentActor(request);
        Fields fields = new Fields(body).only("IsOnlyWayIn", "PauseDays");
        Optional<Integer> days = fields.number("PauseDays", 1, MAX_PAUSE_DAYS).map(Long::intValue);
        fields.flag("IsOnlyWayIn").ifPresent(isOn -> rules.setOnlyWayIn(isOn, actor));
        if (fields.has("PauseDays")) {
            rules.setPause(ProviderKind.OIDC, days, actor);
        }
    }

    @DELETE
    @Path("{kind}")
    public void delete(@PathParam("kind") String kind, @Context HttpServletRequest request) {
        providers.delete(ProviderKind.parse(kind), AccessFilter.recentActor(request));
    }

    @GET
    @Path("{kind}/people")
    public StreamingOutput people(@PathParam("kind") String kind, @Context HttpServletRequest request) {
        Stream<Document> all = links.all(ProviderKind.parse(kind)).map(this::describe);
        return DocumentWriter.stream(all, request);
    }

    /** Links a waiting person to {@code Account}; without one, to a new account. */
    @POST
    @Path("{kind}/link")
    @Consumes(Format.JSON_TYPE)
    public void link(@PathParam("kind") String kind, Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body).only("Subject", "Account");
        links.link(ProviderKind.parse(kind), fields.required("Subject"), fields.text("Account"),
                AccessFilter.recentActor(request));
    }

    @POST
    @Path("{kind}/unlink")
    @Consumes(Format.JSON_TYPE)
    public void unlink(@PathParam("kind") String kind, Document body, @Context HttpServletRequest request) {
        links.unlink(ProviderKind.parse(kind), new Fields(body).only("Subject").required("Subject"),
                AccessFilter.recentActor(request));
    }

    @GET
    @Path("{kind}/groups")
    public List<Document> groups(@PathParam("kind") String kind) {
        return groups.list(ProviderKind.parse(kind)).stream().map(mapping -> new Document()
                .with("Id", mapping.source().id()).with("Name", mapping.source().name())
                .with("Group", mapping.group().orElse(null))
                .with("People", mapping.people()).with("IsDecided", mapping.isDecided())).toList();
    }

    /** Maps the provider's group {@code Name} to {@code Group}; without one, ignores it. */
    @PUT
    @Path("{kind}/groups")
    @Consumes(Format.JSON_TYPE)
    public void map(@PathParam("kind") String kind, Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body).only("Id", "Name", "Group");
        String name = fields.required("Name");
        groups.map(ProviderKind.parse(kind), new Group(fields.text("Id").orElse(name), name), fields.text("Group"),
                AccessFilter.recentActor(request));
    }

    private Document describe(Link link) {
        Person person = link.person();
        return new Document().with("Subject", person.subject()).with("Name", person.name())
                .with("DisplayName", person.displayName().orElse(null)).with("Email", person.email().orElse(null))
                .with("Groups", Group.names(person.groups()))
                .with("Account", link.account().orElse(null))
                .with("Namesake", link.account().isPresent() ? null : links.suggestAccount(link).orElse(null))
                .with("LinkedBy", link.linkedBy().orElse(null)).with("SignedInAt", link.signedInAt().orElse(null))
                .with("IsPaused", link.isPaused());
    }
}
