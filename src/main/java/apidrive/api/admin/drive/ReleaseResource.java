package apidrive.api.admin.drive;

import java.time.InstantSource;
import java.util.List;

import apidrive.api.admin.CachedQuery;
import apidrive.cluster.release.DeletionPause;
import apidrive.cluster.release.PendingReleases;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Releases the chunks of deleted files early, and lists unreachable directories that have chunks pinned here. */
@Path("/api/admin/network")
@Produces(Format.JSON_TYPE)
public final class ReleaseResource {
    /** A full node reports an outage of its own directory elsewhere. Here it would linger after each failover. */
    private static final String UNREACHABLE_OWNERS = """
            SELECT owner::text, url, since, chunks FROM apidrive_view.unreachable_owners
             WHERE chunks > 0 AND left(owner::text, 18) NOT IN (
                   SELECT left(known.id::text, 18) FROM apidrive.known_directory AS known, apidrive.node
                    WHERE node.role = 'full')
             ORDER BY since""";

    private final Database database;
    private final Database directory;
    private final InstantSource clock;
    private final Audit audit;
    private final CachedQuery<List<Document>> unreachableOwners;

    /** {@code database} is this node's database, and {@code directory} is the directory's. */
    public ReleaseResource(Database database, Database directory, InstantSource clock, Audit audit) {
        this.database = database;
        this.directory = directory;
        this.clock = clock;
        this.audit = audit;
        this.unreachableOwners = new CachedQuery<>(this::countChunks);
    }

    /**
     * Deletes the bytes of deleted files now, even though restoring a recent backup may still need them. While a
     * backup runs, they are deleted when it ends.
     */
    @POST
    @Path("release")
    public void release(@Context HttpServletRequest request) {
        new DeletionPause(directory).endAfterRestore();
        PendingReleases.expedite(directory, clock.instant());
        audit.add(AccessFilter.actor(request), "release-now", "network", Audit.DONE);
    }

    /** Returns the unreachable directories whose files and objects still have chunks pinned on this node. */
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
