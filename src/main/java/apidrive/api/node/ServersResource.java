package apidrive.api.node;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

import apidrive.api.admin.QueryParameters;
import apidrive.chunk.ChunkService;
import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.Neighbourhood;
import apidrive.cluster.membership.member.ServerState;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.http.Conditions;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.Response;

/** The servers of the network as this node knows them. */
@Path("/api/drive/servers")
@Produces({Format.JSON_TYPE, Format.TEXT_JSON_TYPE, Format.BSON_TYPE})
public final class ServersResource {
    private static final int MAX_ROWS = 10_000;
    private static final int MAX_SCANNED = 200_000;  // members per page; limits the work if few match the filter
    private static final int MAX_NEAR = 100;
    private static final int MAX_LINKS = 20;
    private static final int MAX_CACHED_ZONES = 100;
    private static final Duration NEAR_CACHE_TTL = Duration.ofSeconds(30);

    private final Membership membership;
    private final Supplier<Set<NodeId>> fullNodes;
    private final ChunkService chunks;
    private final NodeLoad load;
    private final InstantSource clock;
    private final String salt = UUID.randomUUID().toString();  // revision numbers restart with each process
    private final Cache<String, List<NodeId>> near = Caffeine.newBuilder().maximumSize(MAX_CACHED_ZONES)
            .expireAfterWrite(NEAR_CACHE_TTL).executor(Runnable::run).build();

    /** {@code fullNodes} returns the nodes that have proved to use this node's directory. */
    public ServersResource(Membership membership, Supplier<Set<NodeId>> fullNodes, ChunkService chunks, NodeLoad load,
            InstantSource clock) {
        this.fullNodes = fullNodes;
        this.membership = membership;
        this.chunks = chunks;
        this.load = load;
        this.clock = clock;
    }

    /**
     * Returns up to {@code limit} servers (1 to 10,000) with ids above {@code after}, ascending; a Link header points
     * to the next page. With {@code near} (a zone; empty for this node's zone), returns a single page with some
     * servers inside and some outside that zone; the selection changes daily. The ETag changes with the list, but not
     * with the load of its servers. With {@code confirmed}, returns only the full nodes that the directory knows.
     */
    @GET
    public Response servers(@QueryParam("zone") String zone, @QueryParam("state") String state,
            @QueryParam("near") String nearTo, @QueryParam("after") @DefaultValue("") String after,
            @QueryParam("limit") @DefaultValue("1000") String limit, @QueryParam("confirmed") boolean onlyConfirmed,
            @Context HttpServletRequest request) {
        Set<NodeId> confirmed = fullNodes.get();
        Predicate<Member> filter =
                filter(zone, state).and(member -> !onlyConfirmed || confirmed.contains(member.id()));
        NodeId first = after.isEmpty() ? NodeId.LOWEST
                : NodeId.parse(after).orElseThrow(() -> MALFORMED.because("after is not a server's id"));
        int maxRows = Math.clamp(QueryParameters.integer("limit", limit), 1, MAX_ROWS);
        EntityTag tag = new EntityTag(salt + "-" + membership.table().revision()
                + (onlyConfirmed ? "-" + confirmed.hashCode() : "") + (nearTo == null ? "" : "-" + today()), true);
        if (Conditions.isNotModified(request, '"' + tag.getValue() + '"')) {
            return Response.notModified(tag).build();
        }
        if (nearTo != null) {
            return Response.ok(near(nearTo.isEmpty() ? membership.self().profile().zone() : nearTo).stream()
                    .flatMap(id -> membership.table().find(id).stream()).filter(filter).map(this::describe).toList())
                    .tag(tag).build();
        }
        String zoneQuery = zone == null ? "" : "&zone=" + urlEncode(zone);
        String stateQuery = state == null ? "" : "&state=" + urlEncode(state);
        return page(first, maxRows, filter, zoneQuery + stateQuery + (onlyConfirmed ? "&confirmed=true" : ""))
                .tag(tag).build();
    }

    private Response.ResponseBuilder page(NodeId first, int maxRows, Predicate<Member> filter, String filters) {
        List<Document> found = new ArrayList<>();
        NodeId after = first;
        int scanned = 0;
        while (true) {
            List<Member> page = membership.table().page(after, Math.min(MemberTable.MAX_PAGE, maxRows));
            for (Member member : page) {
                if (filter.test(member)) {
                    found.add(describe(member));
                }
                after = member.id();
                if (found.size() == maxRows) {
                    break;
                }
            }
            scanned += page.size();
            boolean isLast = membership.table().page(after, 1).isEmpty();
            if (isLast || found.size() == maxRows || scanned >= MAX_SCANNED) {
                Response.ResponseBuilder answer = Response.ok(found);
                return isLast ? answer
                        : answer.header("Link",
                                "<?after=" + after + "&limit=" + maxRows + filters + ">; rel=\"next\"");
            }
        }
    }

    /** Returns the cached selection for a zone. A cache miss scans the whole list, one caller at a time. */
    private List<NodeId> near(String zone) {
        List<NodeId> cached = near.getIfPresent(zone);
        return cached != null ? cached : choose(zone);
    }

    private synchronized List<NodeId> choose(String zone) {
        return near.get(zone, name -> {
            long seed = today() * 31 + name.hashCode() * 0x9E3779B97F4A7C15L + membership.id().low();
            Neighbourhood neighbourhood = new Neighbourhood(name, seed, MAX_NEAR, MAX_LINKS);
            membership.table().all().filter(Member::reachable)
                    .forEach(member -> neighbourhood.offer(member.id(), member.profile().zone()));
            return neighbourhood.chosen();
        });
    }

    private long today() {
        return clock.instant().atZone(ZoneOffset.UTC).toLocalDate().toEpochDay();
    }

    private Document describe(Member member) {
        boolean isSelf = member.id().equals(membership.id());
        Optional<LoadReport> loadReport = isSelf
                ? Optional.of(new LoadReport(chunks.slots().used(), (float) load.score(),
                        membership.loadReport().lacking(), membership.loadReport().isLowOnSpace()))
                : member.loadReport();
        long total = member.profile().slots();
        Long used = loadReport.map(LoadReport::slotsUsed).orElse(null);
        Long heard = isSelf ? Long.valueOf(0) : member.heard().map(Duration::toSeconds).orElse(null);
        return new Document().with("Id", member.id().toString()).with("Url", member.profile().url().toString())
                .with("Zone", member.profile().zone()).with("Group", member.profile().group())
                .with("State", ServerState.of(member).text()).with("Role", member.profile().role())
                .with("Slots", new Document().with("Total", total).with("Used", used)
                        .with("Free", used == null ? null : Math.max(0, total - used)))
                .with("Load", loadReport.map(now -> Math.round(now.load() * 1_000) / 1_000.0).orElse(null))
                .with("Version", member.profile().version()).with("LastSeen", heard)
                .with("Preferred", member.profile().preferred()).with("Weight", member.profile().weight());
    }

    private static Predicate<Member> filter(String zone, String state) {
        Predicate<Member> inZone = member -> zone == null || member.profile().zone().equals(zone);
        if (state == null) {
            return inZone;
        }
        ServerState wanted = ServerState.parse(state).orElseThrow(() -> MALFORMED.because(
                "state must be one of active, read-only, draining, suspect, dead, left"));
        return inZone.and(member -> ServerState.of(member) == wanted);
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
