package apidrive.api.files;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.mount.Mount;
import apidrive.directory.features.mount.MountChanges;
import apidrive.directory.features.mount.MountTarget;
import apidrive.directory.features.mount.Mounts;
import apidrive.directory.features.search.TreeQuery.Top;
import apidrive.directory.protocols.dav.Resource;
import apidrive.directory.protocols.dav.Resources;
import apidrive.http.Fields;
import apidrive.http.FileUrl;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Lists, moves and declines the groups and shares in the tree of an account. */
@Path("/api/drive/mounts")
@Produces(Format.JSON_TYPE)
public record MountsResource(Authenticator authenticator, Database database) {
    private static final int PAGE = 200;  // mounts; each has two paths of up to 4 KiB

    @GET
    public Document list(@QueryParam("after") @DefaultValue("0") String after, @Context HttpServletRequest request)
            throws IOException {
        Caller caller = requireAccount(request);
        long afterId = Fields.count("after", after);
        List<Mount> rest = Mounts.of(database, caller).all().stream().filter(mount -> mount.id() > afterId).toList();
        List<Mount> page = rest.stream().limit(PAGE).toList();
        Map<Top, Resource> targets = new HashMap<>();
        new Resources(database).forEachById(page.stream().flatMap(mount -> mount.target().stream())
                .map(MountTarget::entry).toList(), caller,
                found -> targets.put(new Top(found.path().space(), found.id()), found));
        return new Document().with("Mounts", page.stream().map(mount ->
                        describe(mount, mount.target().map(to -> targets.get(new Top(to.space(), to.entry()))))))
                .with("Next", page.size() < rest.size() ? Long.toString(page.getLast().id()) : null);
    }

    @PUT
    @Path("{id}")
    @Consumes(Format.JSON_TYPE)
    public void place(@PathParam("id") String id, Document body, @Context HttpServletRequest request) {
        MountChanges changes = new MountChanges(database, requireAccount(request));
        Fields fields = new Fields(body).only("Folder", "Name");
        changes.place(Fields.count("id", id), fields.text("Folder").map(FileUrl::parseDecoded), fields.text("Name"));
    }

    @DELETE
    @Path("{id}")
    public void decline(@PathParam("id") String id, @Context HttpServletRequest request) {
        new MountChanges(database, requireAccount(request)).decline(Fields.count("id", id));
    }

    private static Document describe(Mount mount, Optional<Resource> found) {
        return new Document().with("Id", Long.toString(mount.id())).with("Name", mount.name())
                .with("Folder", text(mount.folder())).with("Target", found.map(top -> text(top.path())).orElse(null))
                .with("Kind", kind(mount)).with("State", LowerCase.of(mount.state().name()))
                .with("Owner", mount.target().map(MountTarget::owner).orElse(null))
                .with("MayMove", mount.mayMove()).with("Size", found.map(Resource::size).orElse(null))
                .with("ModifiedAt", found.map(Resource::modifiedAt).orElse(null));
    }

    /** Null if the access has ended. */
    private static String kind(Mount mount) {
        if (!mount.isPersonal()) {
            return "restricted";
        }
        return mount.target().map(target -> target.kind() == MountTarget.Kind.SHARE ? "share" : "group").orElse(null);
    }

    private static String text(FilePath path) {
        return path.space() + "/" + path;
    }

    private Caller requireAccount(HttpServletRequest request) {
        return authenticator.requireAccount(request).withoutAdministration();
    }
}
