package apidrive.api.files;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.name.FileName;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.search.Cursor;
import apidrive.directory.features.search.Filter;
import apidrive.directory.features.search.Match;
import apidrive.directory.features.search.Query;
import apidrive.directory.features.search.Search;
import apidrive.directory.features.share.Recipients;
import apidrive.directory.files.index.FileType;
import apidrive.directory.files.index.words.Terms;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;

/** Finds files and folders by name and by contents. */
@Path("/api/drive/search")
@Produces(Format.JSON_TYPE)
public record SearchResource(Authenticator authenticator, Search search, Recipients people) {
    private static final long DEFAULT_LIMIT = 50;
    private static final long MAX_LIMIT = 1_000;

    /** The query of the URL. An empty parameter counts as missing, because forms send such. */
    private record Parameters(UriInfo url) {
        Optional<String> text(String name) {
            return Optional.ofNullable(url.getQueryParameters().getFirst(name)).filter(value -> !value.isEmpty());
        }

        Optional<Instant> time(String name) {
            return text(name).map(value -> Fields.time(name, value));
        }

        Optional<Long> number(String name, long max) {
            return text(name).map(value -> Fields.count(name, value, max));
        }
    }

    @GET
    public Document find(@Context UriInfo url, @Context HttpServletRequest request) {
        Authenticator.admitLimited(request);
        authenticator.requireSignInUnlessPublic(request);
        Caller caller = authenticator.caller(request, Optional.empty());
        Parameters given = new Parameters(url);
        Query query = new Query(Terms.parse(given.text("q").orElse("")),
                given.text("in").map(SearchResource::fields).orElse(Set.of(Query.Field.values())),
                given.text("folder").map(SearchResource::folder).map(Authenticator.formerNames(request)::present),
                filter(given, caller));
        Search.Result result = search.find(query, caller, given.text("after").map(Cursor::parse).orElse(Cursor.FIRST),
                (int) Math.max(1, given.number("limit", MAX_LIMIT).orElse(DEFAULT_LIMIT)));
        return new Document().with("Entries", result.matches().stream().map(SearchResource::describe).toList())
                .with("Next", result.next().map(Cursor::text).orElse(null)).with("IsComplete", result.isComplete())
                .with("Contents", LowerCase.of(result.contents().name()));
    }

    private Filter filter(Parameters given, Caller caller) {
        return new Filter(given.text("type").map(FileType::parse), given.time("since"), given.time("until"),
                given.number("minSize", Long.MAX_VALUE), given.number("maxSize", Long.MAX_VALUE),
                given.text("by").map(name -> person(name, caller)));
    }

    /** The answer shows whether an account exists, so this needs the same access as the list of people. */
    private UUID person(String name, Caller caller) {
        if (caller.account().isEmpty()) {
            throw FORBIDDEN.because("sign in to search by person");
        }
        caller.limit().requireNone();
        return people.get(name).id();
    }

    private static Set<Query.Field> fields(String text) {
        return switch (text) {
            case "names" -> Set.of(Query.Field.NAMES);
            case "contents" -> Set.of(Query.Field.CONTENTS);
            default -> throw MALFORMED.because("in must be names or contents; leave it out for both");
        };
    }

    private static FilePath folder(String text) {
        String[] spaceAndPath = text.split("/", 2);
        FileName.require(spaceAndPath[0]);
        return FilePath.parse(spaceAndPath[0], spaceAndPath.length == 1 ? "" : spaceAndPath[1]).asFolder();
    }

    private static Document describe(Match match) {
        Document entry = FileDocuments.entry(match.entry(), match.path());
        match.passage().ifPresent(passage -> entry.with("Passage", passage.parts().stream()
                .map(part -> new Document().with("Text", part.text()).with("IsMatch", part.isMatch())).toList()));
        return entry;
    }
}
