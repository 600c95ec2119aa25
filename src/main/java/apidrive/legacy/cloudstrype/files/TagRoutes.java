package apidrive.legacy.cloudstrype.files;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.List;

import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.protocols.legacy.Annotations;
import apidrive.directory.protocols.legacy.Catalog;
import apidrive.http.Answer;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.Route;

/** The tags of a space, and the files and folders that have them. */
record TagRoutes(Annotations annotations, Catalog catalog, Locator locator) {
    private static final String TAGS = "/api/v1/me/tags";
    private static final String NAME = "/([^/]+)";

    List<Route> routes() {
        return List.of(
                Route.of("GET", TAGS, this::list),
                Route.of("POST", TAGS, this::create),
                Route.of("GET", TAGS + NAME, call -> call.ok(document(existing(call)))),
                Route.of("PUT PATCH", TAGS + NAME, this::rename),
                Route.of("DELETE", TAGS + NAME, this::delete),
                Route.of("GET", "/api/v1/me/(dirs|files)/by-tag:(.*):", this::tagged),
                Route.of("POST", Locator.ENTRY + "/tags", this::attach),
                Route.of("DELETE", Locator.ENTRY + "/tags" + NAME,
                        call -> edit(call, locator.path(call), (tags, attributes) -> tags.remove(call.group(4)))));
    }

    private Answer list(Call call) {
        return call.ok(annotations.tags(locator.space(call), call.caller()).map(TagRoutes::document));
    }

    private Answer create(Call call) {
        String space = locator.space(call);
        String name = Input.of(call).required("name");
        annotations.createTag(space, name, call.caller());
        return call.answer(201, document(name));
    }

    private Answer rename(Call call) {
        String from = existing(call);
        Input input = Input.of(call);
        boolean isUnchanged = call.request().getMethod().equals("PATCH") && input.text("name").isEmpty();
        String to = isUnchanged ? from : input.required("name");
        annotations.renameTag(locator.space(call), from, to, call.caller());
        return call.ok(document(to));
    }

    private Answer delete(Call call) {
        annotations.deleteTag(locator.space(call), existing(call), call.caller());
        return Answer.of(204);
    }

    private Answer tagged(Call call) {
        return call.ok(catalog.tagged(locator.space(call), call.group(2), call.caller(), call.group(1).equals("dirs"))
                .map(EntryDocuments::of));
    }

    private Answer attach(Call call) {
        FilePath path = locator.path(call);
        String name = Input.of(call).required("name");
        return edit(call, path, (tags, attributes) -> tags.add(name));
    }

    private Answer edit(Call call, FilePath path, Annotations.Edit edit) {
        annotations.edit(path, call.caller(), edit);
        return call.ok(EntryDocuments.of(catalog.get(path, call.caller())));
    }

    private String existing(Call call) {
        if (annotations.tags(locator.space(call), call.caller()).noneMatch(call.group(1)::equals)) {
            throw NOT_FOUND.because("there is no such tag");
        }
        return call.group(1);
    }

    private static Document document(String name) {
        return new Document().with("name", name);
    }
}
