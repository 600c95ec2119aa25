package apidrive.api.admin.node;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import apidrive.api.admin.AuditedActions;
import apidrive.api.admin.QueryParameters;
import apidrive.cluster.replication.read.ReplicaLocator;
import apidrive.common.tree.StoredObject;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import apidrive.object.ObjectDocument;
import apidrive.object.ObjectPeers;
import apidrive.object.ObjectPins;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.object.write.ObjectWriter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/**
 * The objects of the whole network.
 *
 * @param copies the default number of copies per chunk
 */
@Path("/api/admin/objects")
@Produces(Format.JSON_TYPE)
public record ObjectAdminResource(ObjectReader reader, ObjectPeers peers, ObjectPins pins, ReplicaLocator locator,
        int copies, Audit audit) {
    private static final int LEAVES_PER_PAGE = 1_024;  // 64 MiB of the object

    /** Shows the object with this root, SHA-1, SHA-256 or SHA-512. */
    @GET
    @Path("{id}")
    public Document show(@PathParam("id") String id) {
        StoredObject object = reader.open(id).object();
        ObjectPins.Retention retention = pins.retention(object.id());
        return ObjectDocument.of(object).with("Chunks", ObjectWriter.chunks(object.size())).with("Wanted", copies)
                .with("Uploads", retention.uploads()).with("EndsAt", retention.endsAt().orElse(null));
    }

    /**
     * Counts the copies of up to 1,024 leaves, starting at leaf number {@code from}. The first page includes the root;
     * inner tree nodes are not counted. {@code Next} is the {@code from} of the next page, null on the last page.
     */
    @GET
    @Path("{id}/copies")
    public Document copies(@PathParam("id") String id, @QueryParam("from") @DefaultValue("0") String from) {
        OpenObject object = reader.open(id);
        long first = QueryParameters.number("from", from);
        long leaves = chunks(object.object()) - 1;
        if (first < 0 || first > leaves) {
            throw MALFORMED.because("the object has " + leaves + " leaves");
        }
        long end = Math.min(leaves, first + LEAVES_PER_PAGE);
        Set<ChunkId> chunks = new LinkedHashSet<>(first == 0 ? List.of(object.object().id()) : List.of());
        Iterator<TreeWalk.Leaf> walk = object.leaves(first * Chunk.MAX_BYTES,
                Math.min(object.object().size(), end * Chunk.MAX_BYTES));
        walk.forEachRemaining(leaf -> chunks.add(ChunkId.of(leaf.digest())));
        ReplicaLocator.Locations answer = locator.locate(chunks);
        Map<Integer, Integer> byCopies = new TreeMap<>();
        Map<NodeId, Integer> byServer = new HashMap<>();
        for (ChunkId chunk : chunks) {
            Set<NodeId> replicas = answer.present().get(chunk);
            byCopies.merge(replicas.size(), 1, Integer::sum);
            replicas.forEach(server -> byServer.merge(server, 1, Integer::sum));
        }
        return new Document().with("Counted", chunks.size()).with("Next", end < leaves ? end : null)
                .with("Copies", byCopies.entrySet().stream()
                        .map(entry -> new Document().with("Copies", entry.getKey())
                                .with("Chunks", entry.getValue())).toList())
                .with("Servers", byServer.entrySet().stream().sorted(Map.Entry.comparingByKey())
                        .map(entry -> new Document().with("Id", entry.getKey().toString())
                                .with("Chunks", entry.getValue())).toList())
                .with("Unreachable", describe(answer.unreachable()));
    }

    /** Deletes all uploads of the object in this drive. Files with the same bytes are not affected. */
    @DELETE
    @Path("{id}")
    public void delete(@PathParam("id") String id, @Context HttpServletRequest request) {
        ChunkId root = reader.open(id).object().id();
        new AuditedActions(audit).run(AccessFilter.actor(request), "delete-object", root.toString(),
                () -> peers.delete(root, List.of(), true));
    }

    /** Returns the number of leaves, plus one for the root. */
    private static long chunks(StoredObject object) {
        return Math.ceilDiv(object.size(), Chunk.MAX_BYTES) + 1;
    }

    private static List<String> describe(Set<NodeId> servers) {
        return servers.stream().map(NodeId::toString).sorted().toList();
    }
}
