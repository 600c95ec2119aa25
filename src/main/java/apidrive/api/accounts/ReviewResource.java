package apidrive.api.accounts;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.Shares;
import apidrive.directory.people.review.ReviewItem;
import apidrive.directory.people.review.Reviews;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;

/** What an account or a credential has made. Needs the session of that account, or an administrator. */
@Path("/api/drive/review")
@Produces(Format.JSON_TYPE)
public record ReviewResource(Authenticator authenticator, Reviews reviews, Shares shares) {
    @GET
    public Document page(@Context UriInfo url, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        Reviews.Query query = new Reviews.Query(parameter(url, "account"),
                parameter(url, "credential").map(Fields::id),
                parameter(url, "since").map(text -> Fields.time("since", text)).orElse(Instant.EPOCH),
                url.getQueryParameters().getOrDefault("kind", List.of()).stream().map(OriginKind::parse).toList());
        List<ReviewItem> page = reviews.page(query,
                parameter(url, "after").map(text -> Fields.count("after", text)).orElse(Long.MAX_VALUE), caller);
        Map<UUID, Share> byId = shares.byId(page.stream().map(ReviewItem::target).toList());
        return new Document()
                .with("Entries", page.stream().map(item -> describe(item, byId.get(item.target()))).toList())
                .with("Next", page.size() < Reviews.PAGE ? null : Long.toString(page.getLast().number()));
    }

    @POST
    @Path("remove")
    @Consumes(Format.JSON_TYPE)
    public Document remove(Document body, @Context HttpServletRequest request) {
        Caller caller = authenticator.requireAccountOrAdministrator(request);
        List<String> ids = new Fields(body).only("Ids").texts("Ids").orElse(List.of());
        Map<Long, String> refusals = reviews.remove(ids.stream().map(id -> Fields.count("Ids", id)).toList(), caller);
        return new Document().with("Failed", refusals.entrySet().stream().map(refusal ->
                new Document().with("Id", refusal.getKey().toString()).with("Detail", refusal.getValue())).toList());
    }

    private static Optional<String> parameter(UriInfo url, String name) {
        return Optional.ofNullable(url.getQueryParameters().getFirst(name));
    }

    /** {@code share} is null for other kinds. */
    private static Document describe(ReviewItem item, Share share) {
        Document details = share == null ? item.details() : ShareDocuments.share(share, Optional.empty());
        ReviewItem.Creation creation = item.creation();
        return new Document().with("Id", Long.toString(item.number())).with("Kind", item.kind().text())
                .with("Name", item.name().orElse(null))
                .with("Space", item.space().orElse(null)).with("Details", details).with("CreatedAt", creation.at())
                .with("CreatedBy", creation.actor()).with("CredentialKind", creation.credentialKind())
                .with("CredentialName", creation.credentialName()).with("Client", creation.client().orElse(null));
    }
}
