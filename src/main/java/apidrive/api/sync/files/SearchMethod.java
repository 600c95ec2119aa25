package apidrive.api.sync.files;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import apidrive.api.dav.Multistatus;
import apidrive.common.gate.RequestClass;
import apidrive.directory.features.search.Search;
import apidrive.directory.features.search.TreeQuery;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.http.Answer;
import apidrive.http.Fields;
import apidrive.http.RequestScope;

/** SEARCH (RFC 5323), with which the phones fill their gallery, and find recent files, names and ids. Thread-safe. */
public record SearchMethod(Search search, Listings listings) {
    private static final String PAGINATE = "X-NC-Paginate";

    /** The iOS app asks for pages in header fields. Each page is a search of its own, so it needs no token. */
    Answer answer(TreeRequest request) throws IOException {
        PersonalTree tree = request.tree();
        SearchBody body = new SearchBody(request);
        Multistatus wanted = body.wanted();
        boolean isPage = "true".equals(request.http().getHeader(PAGINATE));
        long skipped = isPage ? header(request, PAGINATE + "-Offset").orElse(0L) : 0;
        long count = isPage ? header(request, PAGINATE + "-Count").orElse(Long.MAX_VALUE) : Long.MAX_VALUE;
        TreeQuery query = new TreeQuery(tree.tops(body.scope()), body.condition(), body.order(),
                body.offset() + skipped, Math.max(0, Math.min(count, body.limit() - skipped)));
        List<Long> ids = RequestScope.admission(request.http()).runAs(RequestClass.HEAVY, () -> search.find(query));
        Answer answer = listings.answer(request, wanted, visitor -> tree.forEachById(ids, visitor));
        return isPage ? answer.with(PAGINATE, "true") : answer;
    }

    private static Optional<Long> header(TreeRequest request, String name) {
        return Optional.ofNullable(request.http().getHeader(name)).map(text -> Fields.count(name, text));
    }
}
