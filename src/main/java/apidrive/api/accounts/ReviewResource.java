package apidrive.api.accounts;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.account.Audit;
import apidrive.directory.origin.ReviewItem;
import apidrive.directory.origin.Reviews;
import apidrive.directory.share.Share;
import apidrive.directory.share.Shares;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** What a reset or the departure of a member has left to keep or remove. Every route needs a session. */
@Path("/api/drive/account/review")
@Produces(Format.JSON_TYPE)
public final class ReviewResource {
    private final Authenticator authenticator;
    private final Reviews reviews;
    private final Shares shares;

    public ReviewResource(Authenticator authenticator, Reviews reviews, Shares shares) {
        this.authenticator = authenticator;
        this.reviews = reviews;
        this.shares = shares;
    }

    @GET
    public Document page(@QueryParam("after") String after, @Context HttpServletRequest request) {
        UUID account = authenticator.requireSession(request).requireAccount();
        List<ReviewItem> page = reviews.page(account, after == null ? Long.MAX_VALUE : number(after));
        Map<UUID, Share> byId = shares.byId(page.stream().map(ReviewItem::target).toList());
        return new Document()
                .with("Entries", page.stream().map(item -> describe(item, byId.get(item.target()))).toList())
                .with("Next", page.size() < Reviews.PAGE ? null : Long.toString(page.get(page.size() - 1).number()));
    }

    @POST
    @Path("keep")
    @Consumes(Format.JSON_TYPE)
    public void keep(Document body, @Context HttpServletRequest request) {
        Audit.Actor actor = actor(request);
        Fields fields = new Fields(body).only("Ids", "IsAll", "KeepsUrls");
        reviews.keep(chosen(fields), fields.flag("KeepsUrls").orElse(false), actor);
    }

    @POST
    @Path("remove")
    @Consumes(Format.JSON_TYPE)
    public void remove(Document body, @Context HttpServletRequest request) {
        Audit.Actor actor = actor(request);
        reviews.remove(chosen(new Fields(body).only("Ids", "IsAll")), actor);
    }

    private Audit.Actor actor(HttpServletRequest request) {
        return authenticator.actor(authenticator.requireSession(request), request);
    }

    /** Returns the numbers of the items; empty for all. */
    private static Optional<Set<Long>> chosen(Fields fields) {
        Optional<List<String>> ids = fields.texts("Ids");
        if (ids.isPresent() == fields.flag("IsAll").orElse(false)) {
            throw MALFORMED.because("send either Ids, or IsAll with the value true");
        }
        return ids.map(texts -> texts.stream().map(ReviewResource::number).collect(Collectors.toSet()));
    }

    private static long number(String id) {
        if (!id.matches("[0-9]{1,18}")) {
            throw MALFORMED.because("the id of an item is a number");
        }
        return Long.parseLong(id);
    }

    /** {@code share} is null for other kinds. */
    private static Document describe(ReviewItem item, Share share) {
        Document details = share == null ? new Document() : ShareDocuments.share(share, Optional.empty());
        item.details().members().forEach(details::with);
        ReviewItem.Creation creation = item.creation();
        return new Document().with("Id", Long.toString(item.number())).with("Kind", item.kind().text())
                .with("IsSuspended", item.isSuspended()).with("Name", item.name().orElse(null))
                .with("Space", item.space().orElse(null)).with("Details", details).with("CreatedAt", creation.at())
                .with("CreatedBy", creation.actor()).with("CredentialKind", creation.credentialKind())
                .with("CredentialName", creation.credentialName()).with("Client", creation.client());
    }
}
