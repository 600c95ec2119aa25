package apidrive.api.admin.node;

import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import apidrive.api.admin.AuditedActions;
import apidrive.api.admin.QueryParameters;
import apidrive.chunk.ChunkProblems;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Lists the chunks of this node by id and extends their leases. */
@Path("/api/admin/chunks")
@Produces(Format.JSON_TYPE)
public record ChunkAdminResource(ChunkTable table, ReplicatedChunks chunks, Audit audit) {
    /**
     * Returns at most {@code limit} chunks (1 to 1,000) whose id starts with {@code id} and is above {@code after},
     * ascending. {@code Next} is the {@code after} of the next page, null on the last page.
     */
    @GET
    public Document page(@QueryParam("id") @DefaultValue("") String id,
            @QueryParam("after") @DefaultValue("") String after,
            @QueryParam("limit") @DefaultValue("50") String limit) {
        IdPrefixRange wanted = IdPrefixRange.of(id)
                .orElseThrow(() -> MALFORMED.because("id must be a prefix of a chunk id"));
        IdPrefixRange range = after.isEmpty() ? wanted : wanted.from(QueryParameters.chunk(after).uuid());
        int pageSize = QueryParameters.limit(limit);
        List<ChunkTable.Row> rows = table.page(range.after(), range.last(), pageSize);
        UUID next = rows.size() == pageSize ? rows.get(pageSize - 1).id().uuid() : null;
        return new Document().with("Chunks", rows.stream().map(ChunkAdminResource::describe).toList())
                .with("Next", next == null ? null : next.toString());
    }

    /** Extends the lease at once. */
    @POST
    @Path("{id}/renew")
    public Document renew(@PathParam("id") String id, @Context HttpServletRequest request) {
        ChunkId chunk = QueryParameters.chunk(id);
        Map<ChunkId, Instant> renewed = new AuditedActions(audit).call(AccessFilter.actor(request), "renew-chunk",
                chunk.toString(), () -> chunks.renew(List.of(chunk)));
        if (!renewed.containsKey(chunk)) {
            throw ChunkProblems.of(CHUNK_NOT_FOUND, chunk);
        }
        return new Document().with("Id", chunk).with("ExpiresAt", renewed.get(chunk));
    }

    private static Document describe(ChunkTable.Row row) {
        return new Document().with("Id", row.id()).with("Size", row.size()).with("Sha256", row.digest().toString())
                .with("StoredAt", row.storedAt()).with("LeasedUntil", row.leasedUntil().orElse(null))
                .with("CheckedAt", row.checkedAt().orElse(null)).with("DamagedAt", row.damagedAt().orElse(null))
                .with("ExpiryPartition", row.expiryPartition()).with("Pinned", row.isPinned())
                .with("Blocked", row.isBlocked());
    }
}
