package apidrive.api.files;

import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.files.rewind.Actor;
import apidrive.directory.files.rewind.Actors;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Tells which devices, keys and links a caller can undo, and when and where an actor has changed files. */
@Path("/api/drive/actors")
@Produces(Format.JSON_TYPE)
public record ActorResource(Authenticator authenticator, Actors actors) {
    @GET
    public Document list(@Context HttpServletRequest request) {
        return new Document().with("Actors", actors.recent(authenticator.requireAccountOrAdministrator(request))
                .stream().map(one -> describe(one.actor()).with("Changes", one.changes()).with("Last", one.last()))
                .toList());
    }

    @GET
    @Path("{actor}")
    public Document get(@PathParam("actor") String actor, @QueryParam("day") String day,
            @Context HttpServletRequest request) {
        Actors.Changes changes = actors.changesOf(actor, Optional.ofNullable(day).map(one -> Fields.time("day", one)),
                authenticator.requireAccountOrAdministrator(request));
        return RewindRoutes.withChart(describe(changes.actor()), changes.chart()).with("Spaces", changes.spaces()
                .stream().map(space -> new Document().with("Space", space.name()).with("Last", space.last())
                        .with("DisplayName", space.displayName()).with("IsEncrypted", space.isEncrypted()))
                .toList());
    }

    static Document describe(Actor actor) {
        return new Document().with("Id", actor.id().toString()).with("Kind", actor.kind().text())
                .with("Name", actor.name().orElse(null)).with("Account", actor.ownerName().orElse(null));
    }
}
