package apidrive.legacy.cloudstrype.files;

import java.util.List;
import java.util.stream.Stream;

import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.Precondition;
import apidrive.drive.Drive;
import apidrive.http.Answer;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Route;

/** Soft deletion: moves files and folders to the trash of their space, and back. */
record TrashRoutes(FilesParts parts, Locator locator) {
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
        parts.drive(call).moveToTrash(locator.path(call), Precondition.NONE);
        return Answer.of(200);
    }

    private Answer list(Call call) {
        String space = locator.space(call);
        Drive drive = parts.drive(call);
        Stream<Trash.Item> items =
                Page.stream(last -> drive.trash(space, last.map(Trash.Item::number).orElse(0L), PageLimit.STREAMED));
        return call.ok(items.map(item -> new Document().with("id", item.number())
                .with("path", EntryDocuments.path(item.path())).with("is_dir", item.path().isFolder())
                .with("deleted", item.deletedAt()).with("expires", item.endsAt())));
    }

    private Answer restore(Call call) {
        FilePath path = parts.drive(call).restore(locator.space(call), Long.parseLong(call.group(1)));
        return call.ok(EntryDocuments.of(parts.catalog().get(path, call.caller())));
    }

    private Answer delete(Call call) {
        parts.drive(call).deleteFromTrash(locator.space(call), Long.parseLong(call.group(1)));
        return Answer.of(204);
    }
}
