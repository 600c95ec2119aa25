package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.dav.Multistatus;
import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.common.sql.Database;
import apidrive.common.tree.StoredObject;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.sync.DeletedFiles;
import apidrive.directory.protocols.sync.DeletedFiles.Deleted;
import apidrive.drive.Drive;
import apidrive.drive.preview.Thumbnails;
import apidrive.http.Answer;
import apidrive.http.Drives;
import apidrive.http.HttpDate;
import com.google.common.collect.Iterables;

/**
 * One trash with the items of the person's own space and groups. An item has the name {@code NUMBER-SPACE}, and is
 * restored by a MOVE into the folder {@code restore}. So is each file or folder inside an item, under its own name.
 */
public record TrashRoutes(Database database, Drives drives, DeletedFiles deleted) implements SyncRoutes {
    private static final String ROUTE = "/remote.php/dav/trashbin";
    private static final Pattern PATH = Pattern.compile("/trash(?:/(\\d{1,18})-([^/]+))?/*(.*)", Pattern.DOTALL);

    @Override
    public Map<String, Route> routes() {
        return Map.of(ROUTE + "/*", this::answer);
    }

    private Answer answer(SyncCall call) throws IOException {
        TreeRequest request = TreeRequest.of(call, database);
        Matcher path = PATH.matcher(request.below(ROUTE));
        Caller caller = request.tree().caller();
        caller.limit().requireNone();  // before a listing begins
        if (!path.matches() || path.group(1) == null && !path.group(3).isEmpty()) {
            throw missing();
        }
        if (path.group(1) == null) {
            call.requireMethod("PROPFIND", "DELETE");
            return call.http().getMethod().equals("DELETE") ? empty(request) : list(request);
        }
        Deleted item = Optional.of(path.group(2)).filter(request.tree().spaces()::contains)
                .flatMap(space -> deleted.find(space, Long.parseLong(path.group(1)), caller))
                .orElseThrow(TrashRoutes::missing);
        Deleted found = deleted.inside(item, path.group(3), caller).orElseThrow(TrashRoutes::missing);
        call.requireMethod("PROPFIND", "MOVE", "DELETE");
        return switch (call.http().getMethod()) {
            case "MOVE" -> restore(request, found);
            case "DELETE" -> delete(request, found);
            default -> describe(request, found);
        };
    }

    private Answer list(TreeRequest request) throws IOException {
        Multistatus wanted = Multistatus.ofPropfind(request.http());
        Iterable<Deleted> items = Listings.wantsChildren(request.http()) ? all(request) : List.of();
        return answer(request, wanted, wanted.folder(request.urlsBelow(ROUTE, "trash").href("")), items);
    }

    private Answer describe(TreeRequest request, Deleted item) throws IOException {
        Multistatus wanted = Multistatus.ofPropfind(request.http());
        Iterable<Deleted> children = item.version().isEmpty() && Listings.wantsChildren(request.http())
                ? () -> deleted.children(item, request.tree().caller()).iterator() : List.of();
        return answer(request, wanted, response(request, wanted, item), children);
    }

    private static Answer answer(TreeRequest request, Multistatus wanted, String first, Iterable<Deleted> others) {
        return Multistatus.answer(request.http(), output -> {
            output.add(first);
            for (Deleted item : others) {
                output.add(response(request, wanted, item));
            }
        });
    }

    /** It goes back to its old path, whatever name the destination has. */
    private Answer restore(TreeRequest request, Deleted found) {
        request.urlsBelow(ROUTE, "restore").destinationText(request.http());
        if (found.isWholeItem()) {
            drive(request).restore(found.path().space(), found.entry());
        } else {
            drive(request).restorePart(found.item().number(), found.path());
        }
        return Answer.of(201);
    }

    private Answer delete(TreeRequest request, Deleted found) {
        if (!found.isWholeItem()) {
            throw FORBIDDEN.because("only the whole deleted folder can be removed from the trash");
        }
        drive(request).deleteFromTrash(found.path().space(), found.entry());
        return Answer.of(204);
    }

    private Answer empty(TreeRequest request) {
        all(request).forEach(item -> delete(request, item));
        return Answer.of(204);
    }

    /** Unlike flatMap, this keeps only one page in memory. */
    private Iterable<Deleted> all(TreeRequest request) {
        return Iterables.concat(request.tree().spaces().stream()
                .<Iterable<Deleted>>map(space -> () -> deleted.all(space, request.tree().caller()).iterator())
                .toList());
    }

    private static String response(TreeRequest request, Multistatus wanted, Deleted deleted) {
        Trash.Item item = deleted.item();
        FilePath path = deleted.path();
        Optional<StoredObject> file = deleted.version().map(FileVersion::object);
        String href = request.urlsBelow(ROUTE, "trash").href(item.number() + "-" + path.space()
                + (item.path().isFolder() ? "/" : "") + path.toString().substring(item.path().toString().length()));
        return wanted.response(href, name -> switch (name) {
            case "d:resourcetype" -> Optional.of(Multistatus.resourceType(path.isFolder()));
            case "d:getlastmodified" -> Optional.of(HttpDate.of(item.deletedAt()));
            case "d:getcontentlength" -> file.map(StoredObject::size);
            case "d:getcontenttype" -> deleted.version().map(version -> version.label().mediaType());
            case "oc:id", "oc:fileid" -> Optional.of(deleted.entry());
            case "oc:size" -> Optional.of(deleted.bytes());
            case "nc:has-preview" -> Optional.of(deleted.isWholeItem()
                    && file.filter(object -> Thumbnails.isLikely(path.name(), object)).isPresent());
            case "nc:trashbin-filename" -> Optional.of(path.name());
            case "nc:trashbin-original-location" -> request.tree().pathOf(FilePath.parse(path.space(), ""))
                    .map(top -> top + path.withoutSlash());
            case "nc:trashbin-deletion-time" -> Optional.of(item.deletedAt().getEpochSecond());
            default -> Optional.empty();
        });
    }

    private Drive drive(TreeRequest request) {
        return drives.of(request.tree().caller(), request.http());
    }

    private static RuntimeException missing() {
        return FILE_NOT_FOUND.because("the trash has no such item");
    }
}
