package apidrive.api.files;

import java.util.Optional;

import apidrive.common.sql.Page;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.listing.Search;
import apidrive.directory.right.Caller;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Finds files and folders by name. */
@Path("/api/drive/search")
@Produces(Format.JSON_TYPE)
public final class SearchResource {
    private static final int MAX_LIMIT = 1_000;

    private final Authenticator authenticator;
    private final Search search;

    public SearchResource(Authenticator authenticator, Search search) {
        this.authenticator = authenticator;
        this.search = search;
    }

    @GET
    public Document find(@QueryParam("q") @DefaultValue("") String text,
            @QueryParam("limit") @DefaultValue("50") String limit, @Context HttpServletRequest request) {
        Authenticator.admitLimited(request);
        authenticator.requireSignInUnlessPublic(request);
        Caller caller = authenticator.caller(request, Optional.empty());
        int maxMatches = (int) FileRequest.number("limit", limit, MAX_LIMIT);
        Page<Search.Match> result = search.find(text, caller, maxMatches);
        return new Document().with("Entries", result.items().stream().map(SearchResource::describe).toList())
                .with("IsComplete", !result.hasMore());
    }

    private static Document describe(Search.Match match) {
        return FileDocuments.entry(match.entry(), match.path());
    }
}
