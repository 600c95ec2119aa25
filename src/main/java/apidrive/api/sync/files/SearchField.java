package apidrive.api.sync.files;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.api.sync.ocs.Ocs;
import apidrive.common.gate.RequestClass;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.features.search.Condition;
import apidrive.directory.features.search.Search;
import apidrive.directory.features.search.TreeQuery;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.Answer;
import apidrive.http.Fields;
import apidrive.http.FileUrl;
import apidrive.http.RequestScope;
import apidrive.http.route.Route;

/** Finds names for the search field of the apps, which asks each "provider" of the server. Files are the only one. */
public record SearchField(Database database, Search search) implements SyncRoutes {
    private static final String PROVIDERS = "/ocs/search/providers";
    private static final String NAME = "Files";
    private static final int MAX_LIMIT = 25;  // each result repeats a path of up to 4 KiB, which JSON can enlarge

    @Override
    public Map<String, Route> routes() {
        return Map.of(PROVIDERS, this::providers, PROVIDERS + "/files/search", this::find);
    }

    private Answer providers(SyncCall call) {
        call.requireMethod("GET");
        TreeRequest.of(call, database);
        return Ocs.ok(List.of(new Document().with("id", "files").with("name", NAME).with("order", 0)), call.http());
    }

    /** Answers with the newest matches first. The cursor is the number of matches to skip. */
    private Answer find(SyncCall call) throws IOException {
        call.requireMethod("GET");
        PersonalTree tree = TreeRequest.of(call, database).tree();
        Map<String, String> query = FileUrl.query(call.http());
        long cursor = Fields.count("cursor", query.getOrDefault("cursor", "0"));
        long limit = Math.min(MAX_LIMIT, Fields.count("limit", query.getOrDefault("limit", "" + MAX_LIMIT)));
        RequestScope.admission(call.http()).moveTo(RequestClass.HEAVY);
        List<Long> ids = search.find(new TreeQuery(tree.tops(""),
                Condition.nameMatches(query.getOrDefault("term", "")),
                List.of(new TreeQuery.Order(Condition.Field.MODIFIED, true)), cursor, limit));
        List<Document> entries = new ArrayList<>();
        tree.forEachById(ids, entry -> entries.add(describe(entry, call)));
        return Ocs.ok(new Document().with("name", NAME).with("isPaginated", true).with("entries", entries)
                .with("cursor", cursor + ids.size()), call.http());
    }

    /** The iOS app drops a result that lacks any of these members. Both apps open the file by its attributes. */
    private static Document describe(TreeEntry entry, SyncCall call) {
        String path = "/" + entry.path().replaceFirst("/\\z", "");
        long id = entry.resource().id();
        return new Document().with("title", entry.name())
                .with("subline", path.substring(0, Math.max(1, path.lastIndexOf('/'))))
                .with("thumbnailUrl", Previews.url(entry, call).orElse("")).with("resourceUrl", call.driveUrl() + "/")
                .with("icon", entry.isFolder() ? "icon-folder" : "").with("rounded", false)
                .with("attributes", new Document().with("fileId", Long.toString(id)).with("path", path));
    }
}
