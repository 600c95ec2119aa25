package apidrive.api.admin.network;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

import apidrive.api.admin.AuditedActions;
import apidrive.cluster.membership.JoinResult;
import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.RejectionReason;
import apidrive.cluster.membership.member.ServerState;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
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

/** Shows and changes this node's membership in the network. */
@Path("/api/admin/network")
@Produces(Format.JSON_TYPE)
public final class NetworkResource {
    private static final int MAX_URLS = 16;  // each URL can take as long as a full member list exchange

    private final String name;
    private final boolean isClosed;
    private final Membership membership;
    private final BooleanSupplier hostsData;
    private final AuditedActions actions;

    /**
     * @param name      the name of the network
     * @param isClosed  whether its nodes share a key
     * @param hostsData whether the directory is on this node's machine, and has accounts, files or objects
     */
    public NetworkResource(String name, boolean isClosed, Membership membership, BooleanSupplier hostsData,
            Audit audit) {
        this.name = name;
        this.isClosed = isClosed;
        this.membership = membership;
        this.hostsData = hostsData;
        this.actions = new AuditedActions(audit);
    }

    /** Returns the node's state, the number of members, and the peer messages refused since the start. */
    @GET
    public Document network() {
        Document members = new Document();
        for (ObservedState observed : List.of(ObservedState.ALIVE, ObservedState.SUSPECT, ObservedState.DEAD)) {
            members.with(toPascalCase(observed.name()), membership.table().count(observed));
        }
        Document refused = new Document();
        for (RejectionReason reason : RejectionReason.values()) {
            refused.with(toPascalCase(reason.name()), membership.rejections().of(reason));
        }
        return new Document().with("Name", name).with("Closed", isClosed).with("Id", membership.id().toString())
                .with("State", ServerState.of(membership.self().profile().declared()).text())
                .with("Sequence", membership.self().sequence()).with("Health", membership.localHealth())
                .with("Members", members).with("Refused", refused)
                .with("Mismatch", membership.rejections().mismatch().orElse(null));
    }

    /** Joins the network through 1 to 16 {@code Urls}. Returns the server's id or the error for each. */
    @POST
    @Path("join")
    @Consumes(Format.JSON_TYPE)
    public Document join(Document body, @Context HttpServletRequest request) {
        List<String> urls = urls(body);
        List<JoinResult> joined = actions.call(AccessFilter.actor(request), "join-network", String.join(" ", urls),
                () -> membership.join(urls));
        return new Document().with("Servers", joined.stream().map(result -> new Document()
                .with("Url", result.url().toString()).with("Id", result.id().map(NodeId::toString).orElse(null))
                .with("Failure", result.failure().orElse(null))).toList());
    }

    /**
     * Announces this node's {@code State} to the network: active, read-only, draining or left. Throws FORBIDDEN for a
     * drain or leave while a directory with data is on this node's machine.
     */
    @PUT
    @Path("state")
    @Consumes(Format.JSON_TYPE)
    public Document declare(Document body, @Context HttpServletRequest request) {
        AnnouncedState declared = body.text("State").flatMap(ServerState::parse).flatMap(ServerState::declared)
                .orElseThrow(() -> MALFORMED.because("State must be active, read-only, draining or left"));
        String state = ServerState.of(declared).text();
        boolean isLeaving = declared == AnnouncedState.DRAINING || declared == AnnouncedState.LEFT;
        if (isLeaving && hostsData.getAsBoolean()) {
            throw FORBIDDEN.because("only this server has the directory with all accounts, files and objects. If it "
                    + "is embedded, let another full node join first. Otherwise stop this server, and run "
                    + "'apidrive directory restore' on another one");
        }
        actions.run(AccessFilter.actor(request), "set-state", state, () -> membership.declare(declared));
        return new Document().with("State", state);
    }

    /** Removes a server that is dead or has left. It reappears if it sends a new announcement. */
    @DELETE
    @Path("servers/{id}")
    public void forget(@PathParam("id") String text, @Context HttpServletRequest request) {
        NodeId id = NodeId.parse(text).orElseThrow(() -> MALFORMED.because("'" + text + "' is not a server's id"));
        boolean isForgotten = actions.call(AccessFilter.actor(request), "forget-server", id.toString(),
                () -> membership.forget(id));
        if (!isForgotten) {
            throw NOT_FOUND.because("there is no server " + id + " that is dead or has left");
        }
    }

    private static List<String> urls(Document body) {
        List<?> urls = body.get("Urls", List.class)
                .orElseThrow(() -> MALFORMED.because("Urls must be a list of URLs"));
        if (urls.isEmpty() || urls.size() > MAX_URLS || !urls.stream().allMatch(String.class::isInstance)) {
            throw MALFORMED.because("Urls must be 1 to " + MAX_URLS + " strings");
        }
        return urls.stream().map(String.class::cast).toList();
    }

    /** Converts WRONG_KEY to WrongKey. */
    private static String toPascalCase(String constant) {
        return Arrays.stream(constant.split("_"))
                .map(word -> word.charAt(0) + LowerCase.of(word.substring(1)))
                .reduce("", String::concat);
    }
}
