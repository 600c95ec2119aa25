package apidrive.client.http;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.wire.Document;

/** One page of the list of servers. {@code next} is the query for the next page; empty on the last page. */
public record ServerPage(List<Document> servers, Optional<String> next) {
    private static final Pattern NEXT = Pattern.compile("<(\\?[^<>]*)>\\s*;\\s*rel=\"?next\"?");
    private static final String FIRST = "?limit=10000";  // the largest page that a server returns

    /** Parses a page; throws MALFORMED. */
    public static ServerPage of(ServerResponse answer) {
        Matcher next = NEXT.matcher(answer.headers().firstValue("Link").orElse(""));
        return new ServerPage(answer.format().readDocuments(answer.body()), next.find() ? Optional.of(next.group(1))
                : Optional.empty());
    }

    /** The URL of the first page. {@code filters} are more query parameters, each starting with an ampersand. */
    public static URI first(ServerUrl server, String filters) {
        return URI.create(server.servers() + FIRST + filters);
    }

    /** The URL of the next page. */
    public Optional<URI> next(ServerUrl server) {
        return next.map(query -> URI.create(server.servers() + query));
    }
}
