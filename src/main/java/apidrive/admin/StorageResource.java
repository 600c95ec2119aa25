package apidrive.admin;

import java.util.function.Supplier;

import apidrive.admin.auth.AdminOnly;
import apidrive.api.hifadhi.Capacity;
import apidrive.wire.Document;
import apidrive.wire.Format;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Reports the room for files in the whole network, and the damaged chunks of this node. */
@Path("/api/admin/storage")
@Produces(Format.JSON_TYPE)
@AdminOnly
public final class StorageResource {
    private final Supplier<Capacity> capacity;
    private final CachedQuery<Long> damaged;

    public StorageResource(Supplier<Capacity> capacity, ChunkTable table) {
        this.capacity = capacity;
        this.damaged = new CachedQuery<>(table::countDamaged);
    }

    @GET
    public Document storage() {
        Capacity room = capacity.get();
        return new Document().with("TotalBytes", room.total()).with("UsedBytes", room.total() - room.free())
                .with("DamagedChunks", damaged.result());
    }
}
