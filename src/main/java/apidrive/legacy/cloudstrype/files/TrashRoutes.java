package apidrive.legacy.cloudstrype.files;

import java.util.List;

import apidrive.common.wire.Document;
import apidrive.directory.FilePath;
import apidrive.directory.Precondition;
import apidrive.directory.Trash;
import apidrive.directory.legacy.Catalog;
import apidrive.http.Answer;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Route;

/** Soft deletion: moves files and folders to the trash of their space, and back. */
record TrashRoutes(Trash trash, Catalog catalog, Locator locator) {
    private static final String TRASH = "/api/v1/me/trash";
    private static final String ITEM = TRASH + "/(\\d{1,18})";

    List<Route> routes() {
        return List.of(
                Route.of("DELETE", Locator.FOLDER, this::add),
                Route.of("POST", Locator.ENTRY + "/trash", this::add),
                Route.of("GET", TRASH, this::list),
                Route.of("POST", ITEM + "/restore", this::restore),
                Route.of("DELETE", ITEM, this::delete));
    }

    private Answer add(Call call) {
        trash.add(locator.path(call), call.caller(), Precondition.NONE);
        return Answer.of(200);
    }

    private Answer list(Call call) {
        List<Trash.Item> items = trash.items(locator.space(call), call.caller(), 0, Catalog.MAX_ROWS + 1);
        if (items.size() > Catalog.MAX_ROWS) {
            throw Catalog.tooLarge();
        }
        return call.ok(items.stream().map(item -> new Document().with("id", item.number())
                .with("path", EntryDocuments.path(item.path())).with("is_dir", item.path().isFolder())
                .with("deleted", item.deletedAt()).with("expires", item.endsAt())).toList());
    }

    private Answer restore(Call call) {
        FilePath path = trash.restore(locator.space(call), Long.parseLong(call.group(1)), call.caller());
        return call.ok(EntryDocuments.of(catalog.get(path, call.caller())));
    }

    private Answer delete(Call call) {
        trash.delete(locator.space(call), Long.parseLong(call.group(1)), call.caller());
        return Answer.of(204);
    }
}
