package apidrive.legacy.dtfc;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.api.admin.AuditedActions;
import apidrive.common.sql.Database;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Controls the dtfc protocol on all nodes of the drive: disables HTTP methods, and sets tombstones. */
@Path("/api/admin/dtfc")
@Produces(Format.JSON_TYPE)
public final class DtfcResource {
    private static final Pattern SHA512 = Pattern.compile("[0-9a-fA-F]{128}");

    private final Database database;
    private final MethodSwitches switches;
    private final Tombstones tombstones;
    private final AuditedActions actions;

    public DtfcResource(Database database, MethodSwitches switches, Tombstones tombstones, Audit audit) {
        this.database = database;
        this.switches = switches;
        this.tombstones = tombstones;
        this.actions = new AuditedActions(audit);
    }

    @GET
    @Path("methods")
    public Document disabledMethods() {
        return new Document().with("Off", switches.refresh().stream().map(DtfcMethod::text).toList());
    }

    /** Disables or enables an HTTP method, depending on {@code Off}. */
    @PUT
    @Path("methods/{method}")
    @Consumes(Format.JSON_TYPE)
    public Document set(@PathParam("method") String name, Document body, @Context HttpServletRequest request) {
        DtfcMethod method = DtfcMethod.ofText(name)
                .orElseThrow(() -> NOT_FOUND.because("the HTTP method must be put, get, head or delete"));
        boolean isOff = body.get("Off", Boolean.class)
                .orElseThrow(() -> MALFORMED.because("Off must be true or false"));
        database.run(connection -> {
            switches.set(connection, method, isOff);
            Audit.recordSuccess(connection, AccessFilter.actor(request), "switch-dtfc",
                    method.text() + (isOff ? " off" : " on"));
        });
        return disabledMethods();
    }

    /** Returns the tombstone of a hash. {@code Status} is null if there is none. */
    @GET
    @Path("tombstones/{sha512}")
    public Document tombstone(@PathParam("sha512") String text) {
        String sha512 = sha512(text);
        return describe(sha512, tombstones.find(sha512));
    }

    /** Makes all requests for this hash fail with {@code Status}, 403 or 404, whether or not the file exists. */
    @PUT
    @Path("tombstones/{sha512}")
    @Consumes(Format.JSON_TYPE)
    public Document setTombstone(@PathParam("sha512") String text, Document body,
            @Context HttpServletRequest request) {
        String sha512 = sha512(text);
        Tombstone tombstone = body.number("Status").stream().boxed().findFirst().flatMap(Tombstone::of)
                .filter(one -> one != Tombstone.DELETED)
                .orElseThrow(() -> MALFORMED.because("Status must be 403 or 404"));
        return actions.call(AccessFilter.actor(request), "mark-dtfc", sha512 + " " + tombstone.status(), () -> {
            tombstones.set(sha512, tombstone);
            return describe(sha512, Optional.of(tombstone));
        });
    }

    @DELETE
    @Path("tombstones/{sha512}")
    public void removeTombstone(@PathParam("sha512") String text, @Context HttpServletRequest request) {
        String sha512 = sha512(text);
        actions.run(AccessFilter.actor(request), "unmark-dtfc", sha512, () -> tombstones.remove(sha512));
    }

    private static Document describe(String sha512, Optional<Tombstone> tombstone) {
        return new Document().with("Sha512", sha512).with("Status", tombstone.map(Tombstone::status).orElse(null));
    }

    private String sha512(String text) {
        if (!SHA512.matcher(text).matches()) {
            throw MALFORMED.because("'" + text + "' is not a SHA-512 of 128 hexadecimal digits");
        }
        return LowerCase.of(text);
    }
}
