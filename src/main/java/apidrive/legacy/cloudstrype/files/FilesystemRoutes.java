package apidrive.legacy.cloudstrype.files;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import apidrive.common.wire.Document;
import apidrive.directory.FilePath;
import apidrive.directory.Precondition;
import apidrive.directory.legacy.Catalog;
import apidrive.directory.legacy.EntryDetails;
import apidrive.http.Answer;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.InvalidField;
import apidrive.legacy.cloudstrype.Route;

/** The filesystem service: the hierarchy, and the metadata and bytes of files by id. */
record FilesystemRoutes(FilesParts parts, Locator locator, FileBytes transfers) {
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
        return call.ok(tree(call, top, Integer.parseInt(depth), new AtomicInteger()));
    }

    /**
     * Writes an entry with {@code depth} levels below it. {@code rows} counts the folders and versions read so far.
     */
    private Document tree(Call call, EntryDetails entry, int depth, AtomicInteger rows) {
        if (depth == 0 || !entry.path().isFolder()) {
            return document(entry);
        }
        List<EntryDetails> children = locator.children(call, entry.path());
        children.forEach(child -> rows.addAndGet(Math.max(1, child.versions().size())));
        if (rows.get() > Catalog.MAX_ROWS) {
            throw Catalog.tooLarge();
        }
        List<Document> folders = new ArrayList<>();
        List<Document> files = new ArrayList<>();
        for (EntryDetails child : children) {
            (child.path().isFolder() ? folders : files).add(tree(call, child, depth - 1, rows));
        }
        return document(entry).with("dirs", folders).with("files", files);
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
