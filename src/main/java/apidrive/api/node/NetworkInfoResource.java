package apidrive.api.node;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/**
 * Returns the network settings that a client needs, besides the server list, to send chunks directly to their
 * replicas.
 */
@Path("/api/drive/network")
@Produces({Format.JSON_TYPE, Format.TEXT_JSON_TYPE, Format.BSON_TYPE})
public final class NetworkInfoResource {
    private final Document info;

    /** There are 2^{@code partitionBits} partitions; {@code copies} and {@code ack} are the default write concern. */
    public NetworkInfoResource(String name, int partitionBits, int copies, int ack, boolean isClosed) {
        this.info = new Document().with("Network", name).with("PartitionBits", partitionBits).with("Copies", copies)
                .with("Ack", Math.min(ack, copies)).with("Closed", isClosed);
    }

    @GET
    public Document info() {
        return info;
    }
}
