package apidrive.api.admin;

import java.time.InstantSource;
import java.util.List;

import apidrive.chunk.Releases;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.account.Audit;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Releases the chunks of deleted files early, and lists unreachable servers that have chunks pinned here. */
@Path("/api/admin/network")
@Produces(Format.JSON_TYPE)
public final class ReleaseResource {
    private static final String UNREACHABLE_OWNERS = """
            SELECT owner::text, url, since, chunks FROM apidrive_view.unreachable_owners
             WHERE chunks > 0 ORDER BY since""";

    private final Database database;
    private final Releases releases;
    private final InstantSource clock;
    private final Audit audit;
    private final CachedQuery<List<Document>> unreachableOwners;

    /** {@code database} is this node's database; {@code releases} come from the directory's database. */
    public ReleaseResource(Database database, Releases releases, InstantSource clock, Audit audit) {
        this.database = database;
        this.releases = releases;
        this.clock = clock;
        this.audit = audit;
        this.unreachableOwners = new CachedQuery<>(this::countChunks);
    }

    /** Deletes the bytes of deleted files now, even though restoring a recent backup may still need them. */
    @POST
    @Path("release")
    public void release(@Context HttpServletRequest request) {
        releases.expedite(clock.instant());
        audit.add(AccessFilter.actor(request), "release-now", "network", Audit.DONE);
    }

    /** Returns the unreachable servers whose files and objects still have chunks pinned on this node. */
    @GET
    @Path("unreachable-owners")
    public List<Document> unreachableOwners() {
        return unreachableOwners.result();
    }

    private List<Document> countChunks() {
        return database.rows(UNREACHABLE_OWNERS, row -> new Document().with("Id", row.getString(1))
                .with("Url", row.getString(2)).with("Since", Instants.instant(row, 3)).with("Chunks", row.getLong(4)));
    }
}
