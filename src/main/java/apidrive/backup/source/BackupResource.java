package apidrive.backup.source;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.Supplier;

import apidrive.api.admin.QueryParameters;
import apidrive.cluster.release.DeletionPause;
import apidrive.common.name.Printable;
import apidrive.common.sql.Database;
import apidrive.common.tree.Label;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.catalog.BackupStatus;
import apidrive.directory.dumps.catalog.CatalogItem;
import apidrive.directory.dumps.catalog.GoodBackup;
import apidrive.directory.files.content.Contents;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import com.google.common.io.CountingOutputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.StreamingOutput;

/** Serves the command {@code backup}. No answer has a private byte that is not encrypted. */
@Path("/api/admin/backup")
public final class BackupResource {
    /** The command renews its hold every minute. This is how long a killed one holds back releases. */
    public static final Duration LEASE = Duration.ofMinutes(10);

    private final Database directory;
    private final Supplier<MasterKey> masterKey;
    private final SegmentReader segments;
    private final DeletionPause pause;
    private final Audit audit;

    public BackupResource(Database directory, Supplier<MasterKey> masterKey, SegmentReader segments, Audit audit) {
        this.directory = directory;
        this.masterKey = masterKey;
        this.segments = segments;
        this.pause = new DeletionPause(directory);
        this.audit = audit;
    }

    /** Holds back releases and deletions of pieces for ten minutes. */
    @POST
    @Path("holds")
    @Produces(Format.JSON_TYPE)
    public Document hold() {
        return new Document().with("Id", pause.beginBackup(LEASE).toString());
    }

    @PUT
    @Path("holds/{id}")
    public void renew(@PathParam("id") String id) {
        pause.renew(Fields.id(id), LEASE);
    }

    @DELETE
    @Path("holds/{id}")
    public void end(@PathParam("id") String id) {
        pause.end(Fields.id(id));
    }

    /** Records the result of a run of the command: a good restore point, or a failure. */
    @POST
    @Path("results")
    @Consumes(Format.JSON_TYPE)
    public void report(Document body) {
        Fields fields = new Fields(body).only("Failure", "Point", "Time", "Location");
        BackupStatus status = new BackupStatus(directory);
        fields.text("Failure").map(Printable::of).ifPresentOrElse(status::recordFailure, () -> status.recordSuccess(
                new GoodBackup(fields.number("Point", 1, Integer.MAX_VALUE)
                        .orElseThrow(() -> MALFORMED.because("Point is missing")).intValue(),
                        Fields.time("Time", fields.required("Time")), Printable.of(fields.required("Location")))));
    }

    /** Returns a {@link Snapshot}. */
    @GET
    @Path("snapshot")
    @Produces("application/zip")
    public StreamingOutput snapshot(@Context HttpServletRequest request) {
        audit.add(AccessFilter.actor(request), "backup", "network", Audit.DONE);
        return out -> {
            CountingOutputStream sent = new CountingOutputStream(out);
            try {
                Snapshot.write(directory, masterKey.get(), sent);
            } catch (RuntimeException e) {
                if (sent.getCount() == 0) {  // the client can still get a problem document
                    throw e;
                }
                AbortedResponseFilter.guard(request, "snapshot", () -> {
                    throw e;
                });
            }
        };
    }

    /** Returns a {@link apidrive.backup.source.Segment} of the item whose line of the catalog is the body. */
    @POST
    @Path("segments/{number}")
    @Produces(Label.OCTETS)
    public byte[] segment(@PathParam("number") String number, InputStream body) throws IOException {
        String line = new String(body.readNBytes(CatalogItem.MAX_LINE_BYTES), UTF_8);
        return segments.read(CatalogItem.parse(line), QueryParameters.integer("number", number)).encode();
    }

    /** Returns the path of a file with the bytes of a pin; an empty text if there is none, or for a backup token. */
    @GET
    @Path("names/{pin}")
    @Produces(Format.JSON_TYPE)
    public Document name(@PathParam("pin") String pin, @Context HttpServletRequest request) {
        boolean maySeeNames = AccessFilter.admin(request).isAdministrator();
        return new Document().with("Name", maySeeNames ? new Contents(directory).name(Fields.id(pin)) : "");
    }
}
