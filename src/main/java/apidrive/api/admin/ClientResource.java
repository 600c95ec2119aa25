package apidrive.api.admin;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;

import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import apidrive.http.limit.ClientAddresses;
import apidrive.http.limit.ClientLimits;
import apidrive.http.limit.UploadQuota;
import apidrive.http.limit.UsageReport;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Shows how much each client stores, and changes the limits of clients. */
@Path("/api/admin")
@Produces(Format.JSON_TYPE)
public final class ClientResource {
    private static final int MAX_ROWS = 100;

    private final Database database;
    private final UploadQuota quota;
    private final ClientLimits limits;
    private final UsageReport usage;
    private final InstantSource clock;
    private final Audit audit;

    public ClientResource(Database database, UploadQuota quota, ClientLimits limits, InstantSource clock,
            Audit audit) {
        this.database = database;
        this.quota = quota;
        this.limits = limits;
        this.usage = new UsageReport(database);
        this.clock = clock;
        this.audit = audit;
    }

    /** Lists the top clients of the current period, and those with their own limit. A null limit means unlimited. */
    @GET
    @Path("clients")
    public Document largest() {
        Instant period = quota.periodOf(clock.instant());
        return new Document().with("PeriodStart", period).with("PeriodSeconds", quota.period().toSeconds())
                .with("DefaultLimit", value(limits.defaultLimit()))
                .with("Clients", usage.largest(period, MAX_ROWS).stream().map(consumer -> new Document()
                        .with("Client", consumer.client()).with("Chunks", consumer.chunks())
                        .with("HasOwnLimit", consumer.hasOwn())
                        .with("Limit", value(consumer.hasOwn() ? consumer.ownLimit() : limits.defaultLimit())))
                        .toList());
    }

    /** Sets how many {@code Chunks} the address {@code Client} may store per period; null means unlimited. */
    @PUT
    @Path("limits")
    @Consumes(Format.JSON_TYPE)
    public Document set(Document body, @Context HttpServletRequest request) {
        String client = client(body.text("Client").orElse(""));
        if (body.members().keySet().stream().noneMatch("Chunks"::equalsIgnoreCase)) {
            throw MALFORMED.because("Chunks is missing; send null for no limit");
        }
        OptionalLong chunks = body.number("Chunks");
        boolean isNotANumber = chunks.isEmpty() && body.get("Chunks").isPresent();
        if (isNotANumber || chunks.orElse(0) < 0) {
            throw MALFORMED.because("Chunks must be a whole number of at least 0, or null for no limit");
        }
        database.run(connection -> limits.set(connection, client, chunks));
        limits.refresh();
        audit.add(AccessFilter.actor(request), "set-limit",
                client + " to " + (chunks.isPresent() ? chunks.getAsLong() + " chunks" : "no limit"), Audit.DONE);
        return new Document().with("Client", client).with("Limit", value(chunks));
    }

    /** Removes the client's own limit, so that the default applies again. */
    @DELETE
    @Path("limits")
    public void clear(@QueryParam("client") String address, @Context HttpServletRequest request) {
        String client = client(address == null ? "" : address);
        if (!database.inTransaction(connection -> limits.clear(connection, client))) {
            throw NOT_FOUND.because(client + " has no limit of its own");
        }
        limits.refresh();
        audit.add(AccessFilter.actor(request), "clear-limit", client, Audit.DONE);
    }

    private static String client(String text) {
        return ClientAddresses.canonical(text)
                .orElseThrow(() -> MALFORMED.because("'" + text + "' is not an IPv4 or IPv6 address"));
    }

    private static Object value(OptionalLong number) {
        return number.isPresent() ? (Object) number.getAsLong() : null;
    }
}
