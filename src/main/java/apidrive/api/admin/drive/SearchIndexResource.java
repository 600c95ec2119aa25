package apidrive.api.admin.drive;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.files.index.TextIndex;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Shows the size and the progress of the search's indexes. */
@Path("/api/admin/search")
@Produces(Format.JSON_TYPE)
public record SearchIndexResource(TextIndex index) {
    @GET
    public Document status() {
        TextIndex.Status status = index.status();
        return new Document().with("HasTrigramIndex", status.hasTrigramIndex()).with("Indexed", status.indexed())
                .with("Failed", status.failed()).with("Waiting", status.waiting()).with("Bytes", status.bytes())
                .with("FullSpaces", status.fullSpaces());
    }
}
