package apidrive.api.admin.node;

import java.util.List;

import apidrive.api.admin.AuditedActions;
import apidrive.api.admin.QueryParameters;
import apidrive.cluster.replication.ChunkBlocker;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** The block list: chunks that no node stores or serves. An object is blocked by its root chunk. */
@Path("/api/admin/blocks")
@Produces(Format.JSON_TYPE)
public record BlockResource(ChunkTable table, ChunkBlocker blocker, Audit audit) {
    /**
     * Returns at most {@code limit} blocked chunks with ids above {@code after}, ascending. {@code Next} is the
     * {@code after} of the next page, null on the last page.
     */
    @GET
    public Document page(@QueryParam("after") @DefaultValue("") String after,
            @QueryParam("limit") @DefaultValue("50") String limit) {
        int pageSize = QueryParameters.limit(limit);
        List<ChunkTable.Block> blocks = table.blocks(after.isEmpty() ? ChunkId.LOWEST : QueryParameters.chunk(after),
                pageSize);
        return new Document().with("Blocks", blocks.stream().map(block -> new Document().with("Id", block.id())
                        .with("Since", block.since()).with("HasBytes", block.hasBytes())).toList())
                .with("Next", blocks.size() == pageSize ? blocks.get(pageSize - 1).id() : null);
    }

    /** Blocks a chunk, whether or not any node has it. */
    @PUT
    @Path("{id}")
    public void block(@PathParam("id") String id, @Context HttpServletRequest request) {
        change("block-chunk", QueryParameters.chunk(id), true, request);
    }

    /** Unblocks a chunk. If it was blocked for more than a day, a client has to store its bytes again. */
    @DELETE
    @Path("{id}")
    public void unblock(@PathParam("id") String id, @Context HttpServletRequest request) {
        change("unblock-chunk", QueryParameters.chunk(id), false, request);
    }

    private void change(String action, ChunkId id, boolean isBlocked, HttpServletRequest request) {
        new AuditedActions(audit).run(AccessFilter.actor(request), action, id.toString(),
                () -> blocker.change(id, isBlocked));
    }
}
