package apidrive.api.admin.network;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.api.admin.QueryParameters;
import apidrive.cluster.status.ReplicationStatus;
import apidrive.cluster.status.ReplicationStatusCollector;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

/** Lists the missing copies, and counts the chunks that would be lost if a server left. */
@Path("/api/admin/network")
@Produces(Format.JSON_TYPE)
public record HealResource(HealTable table, ReplicationStatusCollector statusCollector, InstantSource clock) {
    private static final String SEPARATOR = ".";  // between the chunk id and the node id of a cursor
    private static final int ID_LENGTH = 36;

    /**
     * Returns at most {@code limit} missing copies (1 to 1,000) after the cursor {@code after}, sorted by chunk and
     * server. With {@code failing}, returns only copies with a failed attempt. {@code Next} is the cursor of the next
     * page, null on the last page.
     */
    @GET
    @Path("heal")
    public Document heal(@QueryParam("after") @DefaultValue("") String after,
            @QueryParam("limit") @DefaultValue("50") String limit,
            @QueryParam("failing") @DefaultValue("false") String failing) {
        int pageSize = QueryParameters.limit(limit);
        List<HealTable.Row> rows = table.page(chunk(after), node(after), Boolean.parseBoolean(failing), pageSize);
        HealTable.Row last = rows.size() == pageSize ? rows.get(pageSize - 1) : null;
        return new Document().with("Hints", rows.stream().map(HealResource::describe).toList())
                .with("Next", last == null ? null : last.chunk() + SEPARATOR + last.node());
    }

    /**
     * Counts the chunks whose only known reachable copy is on each server, and the chunks with no reachable copy. The
     * SQL view {@code risk} has the same numbers, as of the last replication status.
     */
    @GET
    @Path("risk")
    public Document risk() {
        ReplicationStatus status = statusCollector.current(clock.instant());
        return new Document().with("Away", status.unavailable())
                .with("Servers", status.soleCopies().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(server -> new Document().with("Id", server.getKey().toString())
                        .with("Chunks", server.getValue())).toList());
    }

    private static Document describe(HealTable.Row row) {
        return new Document().with("Chunk", row.chunk()).with("Node", row.node().toString()).with("Known", row.known())
                .with("Attempts", row.attempts()).with("CreatedAt", row.createdAt()).with("DueAt", row.dueAt())
                .with("LastError", row.lastError().orElse(null));
    }

    private static ChunkId chunk(String after) {
        return idAt(after, 0).flatMap(ChunkId::parse).orElseThrow(HealResource::malformed);
    }

    private static NodeId node(String after) {
        return idAt(after, ID_LENGTH + SEPARATOR.length()).flatMap(NodeId::parse).orElseThrow(HealResource::malformed);
    }

    /** Returns the id at offset {@code from} of a cursor; the lowest id if the cursor is empty. */
    private static Optional<String> idAt(String after, int from) {
        return after.isEmpty() ? Optional.of(new UUID(0, 0).toString())
                : Optional.of(after).filter(text -> text.length() == ID_LENGTH + SEPARATOR.length() + ID_LENGTH)
                .map(text -> text.substring(from, from + ID_LENGTH));
    }

    private static RuntimeException malformed() {
        return MALFORMED.because("after must be the Next value of the previous page");
    }
}
