package apidrive.api.admin.node;

import apidrive.api.admin.CachedQuery;
import apidrive.cluster.status.Capacity;
import apidrive.common.sql.Disk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.files.content.InlineUsageJob;
import apidrive.object.ObjectPins;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Reports the room for files in the whole network, and the state of the data on this node. */
@Path("/api/admin/storage")
@Produces(Format.JSON_TYPE)
public final class StorageResource {
    private final InlineUsageJob inline;
    private final CachedQuery<Long> uploads;
    private final DirectoryConnection directory;
    private final Disk disk;

    public StorageResource(InlineUsageJob inline, ObjectPins pins, DirectoryConnection directory, Disk disk) {
        this.inline = inline;
        this.uploads = new CachedQuery<>(pins::countUploads);
        this.directory = directory;
        this.disk = disk;
    }

    @GET
    public Document storage() {
        Capacity room = inline.capacity();
        return new Document().with("TotalBytes", room.total()).with("UsedBytes", room.total() - room.free())
                .with("DamagedInlineFiles", inline.damaged())
                .with("InlineBytes", inline.bytes()).with("MaxInlineBytes", inline.maxBytes())
                .with("Uploads", directory.isUp() ? uploads.result() : null).with("Disk", disk.state().text());
    }
}
