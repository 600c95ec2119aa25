package apidrive.api.admin;

import java.util.List;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

/** Lists the audit log. */
@Path("/api/admin/audit")
@Produces(Format.JSON_TYPE)
public record AuditResource(Audit audit) {
    /** Returns at most {@code limit} rows (1 to 1,000) with a number below {@code before}, newest first. */
    @GET
    public List<Document> page(@QueryParam("before") @DefaultValue("9223372036854775807") String before,
            @QueryParam("limit") @DefaultValue("50") String limit) {
        return audit.page(QueryParameters.number("before", before), QueryParameters.limit(limit)).stream()
                .map(entry -> new Document()
                .with("Number", entry.number()).with("At", entry.at()).with("Actor", entry.actor())
                .with("Client", entry.client().orElse(null)).with("Action", entry.action())
                .with("Subject", entry.subject()).with("Outcome", entry.outcome())
                .with("Server", entry.server().orElse(null))).toList();
    }
}
