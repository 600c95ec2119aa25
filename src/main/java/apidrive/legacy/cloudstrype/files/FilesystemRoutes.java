package apidrive.legacy.cloudstrype.files;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.common.gate.RequestClass;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.protocols.legacy.EntryDetails;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.InvalidField;
import apidrive.legacy.cloudstrype.Route;

/** The filesystem service: the hierarchy, and the metadata and bytes of files by id. */
record FilesystemRoutes(FilesParts parts, Locator locator, FileBytes transfers) {
    private static final int MAX_LEVELS = 101;  // more than any path has
    private static final String INFO = "/api/filesystem/info";
    private static final String ID = "/([^/]+)";
    /** The first generation's {@code fs} command says {@code file} instead of {@code data}. */
    private static final String DATA = "/api/filesystem/(?:data|file)";

    List<Route> routes() {
        return List.of(
                Route.of("GET", INFO, this::hierarchy),
                Route.of("GET", INFO + ID, call -> describe(call, locator.byUid(call, call.group(1)))),
                Route.of("POST PUT PATCH", INFO + ID, this::save),
                Route.of("POST", DATA, this::create),
                Route.of("GET", DATA + ID,
                        call -> transfers.download(call, locator.fileByUid(call, call.group(1)), Optional.empty())),
                Route.of("POST PUT", DATA + ID, this::replace));
    }

    private Answer hierarchy(Call call) {
        FilePath path = Locator.parse(locator.space(call), call.query("path").orElse("/"));
        String depth = call.query("depth").orElse("1");
        if (!depth.matches("\\d{1,9}")) {
            throw new InvalidField("depth", "send a whole number, 0 or greater");
        }
        EntryDetails top = parts.catalog().find(path.asFolder(), call.caller())
                .orElseGet(() -> parts.catalog().get(path, call.caller()));
        int levels = Math.min(Integer.parseInt(depth), MAX_LEVELS);
        if (levels <= 1) {
            return call.ok(tree(call, top, levels, PageLimit.STREAMED));
        }
        RequestScope.admission(call.request()).moveTo(RequestClass.HEAVY);  // the levels can need 15 MB
        PageLimit limit = new PageLimit(PageLimit.STREAMED.items(), PageLimit.STREAMED.bytes() / levels);
        return call.ok(tree(call, top, levels, limit));
    }

    /** Describes an entry with {@code depth} levels below it. Each level keeps its pages in memory. */
    private Document tree(Call call, EntryDetails entry, int depth, PageLimit limit) {
        if (depth == 0 || !entry.path().isFolder()) {
            return document(entry);
        }
        return document(entry)
                .with("dirs", locator.children(call, entry.path(), true, limit)
                        .map(child -> tree(call, child, depth - 1, limit)))
                .with("files", locator.children(call, entry.path(), false, limit).map(FilesystemRoutes::document));
    }

    private Answer save(Call call) throws IOException {
        FilePath path = locator.byUid(call, call.group(1));
        Input input = Input.of(call);
        Optional<FilePath> renamed = input.text("name").filter(name -> !name.equals(path.name()))
                .map(name -> path.destination(Locator.child(path.isTop() ? path : path.parent(), name)))
                .map(to -> locator.requireUnambiguous(call, to));
        parts.annotations().edit(path, call.caller(), MetadataUpdate.of(input));
        if (renamed.isPresent()) {
            parts.drive(call).move(path, renamed.get(), Precondition.NONE, false);
        }
        return describe(call, renamed.orElse(path));
    }

    private Answer create(Call call) throws IOException {
        String space = locator.space(call);
        UploadBody body = UploadBody.multipart(call);
        Supplier<FilePath> path = () -> {
            String folder = body.field("path", "directory", "dir").orElseThrow(() -> InvalidField.missing("path"));
            String name = body.fileName().orElseThrow(() -> InvalidField.missing("name"));
            return locator.requireUnambiguous(call, Locator.child(Locator.parse(space, folder).asFolder(), name));
        };
        return call.answer(201, document(transfers.uploadNamedLater(call, space, path, body)));
    }

    private Answer replace(Call call) throws IOException {
        FilePath path = locator.fileByUid(call, call.group(1));
        return call.ok(document(transfers.upload(call, path, UploadBody.multipartOrRaw(call))));
    }

    private Answer describe(Call call, FilePath path) {
        return call.ok(document(parts.catalog().get(path, call.caller())));
    }

    private static Document document(EntryDetails entry) {
        return EntryDocuments.of(entry).with("id", Uids.of(entry.id()));
    }
}
