package apidrive.admin;

import static apidrive.problem.Problem.MALFORMED;
import static apidrive.problem.Problem.NOT_FOUND;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.access.Audit;
import apidrive.admin.auth.AdminAuthFilter;
import apidrive.admin.auth.AdminOnly;
import apidrive.api.dtfc.DtfcMethod;
import apidrive.api.dtfc.MethodSwitches;
import apidrive.api.dtfc.Tombstone;
import apidrive.api.dtfc.Tombstones;
import apidrive.sql.Database;
import apidrive.wire.Document;
import apidrive.wire.Format;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** What may be done at the dtfc protocol: verbs that are off on this node, and hashes that are marked on all. */
@Path("/api/admin/dtfc")
@Produces(Format.JSON_TYPE)
@AdminOnly
public final class DtfcResource {
    private static final Pattern SHA512 = Pattern.compile("[0-9a-fA-F]{128}");

    private final Database database;
    private final MethodSwitches switches;
    private final Tombstones marks;
    private final Audit audit;
    private final AuditedActions deeds;

    public DtfcResource(Database database, MethodSwitches switches, Tombstones marks, Audit audit) {
        this.database = database;
        this.switches = switches;
        this.marks = marks;
        this.audit = audit;
        this.deeds = new AuditedActions(audit);
    }

    @GET
    @Path("verbs")
    public Document verbs() {
        return new Document().with("Off", switches.refresh().stream().map(DtfcMethod::text).toList());
    }

    /** Switches a verb {@code Off}, or on again. */
    @PUT
    @Path("verbs/{verb}")
    @Consumes(Format.JSON_TYPE)
    public Document set(@PathParam("verb") String name, Document wanted, @Context HttpServletRequest request) {
        DtfcMethod verb = DtfcMethod.ofText(name).orElseThrow(() -> NOT_FOUND.because("the verbs are put, get, head and delete"));
        boolean isOff = wanted.get("Off", Boolean.class).orElseThrow(() -> MALFORMED.because("Off is true or false"));
        database.inTransaction(connection -> {
            switches.set(connection, verb, isOff);
            Audit.done(connection, AdminAuthFilter.actor(request), "switch-dtfc", verb.text() + (isOff ? " off" : " on"));
            return null;
        });
        return verbs();
    }

    /** The mark on a hash; null for none. */
    @GET
    @Path("tombstones/{sha512}")
    public Document mark(@PathParam("sha512") String text) {
        String sha512 = sha512(text);
        return described(sha512, marks.find(sha512));
    }

    /** From now on everybody who asks for what has this hash is answered {@code Status}, 403 or 404, whether or not it is kept. */
    @PUT
    @Path("tombstones/{sha512}")
    @Consumes(Format.JSON_TYPE)
    public Document mark(@PathParam("sha512") String text, Document wanted, @Context HttpServletRequest request) {
        String sha512 = sha512(text);
        Tombstone mark = wanted.number("Status").stream().boxed().findFirst().flatMap(Tombstone::of)
                .filter(one -> one != Tombstone.DELETED)
                .orElseThrow(() -> MALFORMED.because("Status is 403 or 404"));
        return deeds.audited(AdminAuthFilter.actor(request), "mark-dtfc", sha512 + " " + mark.status(), () -> {
            marks.set(sha512, mark);
            return described(sha512, Optional.of(mark));
        });
    }

    @DELETE
    @Path("tombstones/{sha512}")
    public void unmark(@PathParam("sha512") String text, @Context HttpServletRequest request) {
        String sha512 = sha512(text);
        deeds.audited(AdminAuthFilter.actor(request), "unmark-dtfc", sha512, () -> {
            marks.remove(sha512);
            return null;
        });
    }

    private static Document described(String sha512, Optional<Tombstone> mark) {
        return new Document().with("Sha512", sha512).with("Status", mark.map(Tombstone::status).orElse(null));
    }

    private String sha512(String text) {
        if (!SHA512.matcher(text).matches()) {
            throw MALFORMED.because("'" + text + "' is no SHA-512 of 128 hexadecimal digits");
        }
        return text.toLowerCase(Locale.ROOT);
    }
}
