package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import apidrive.api.dav.Checksums;
import apidrive.api.dav.DavMethods;
import apidrive.api.dav.DavRequest;
import apidrive.api.dav.Multistatus;
import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.common.sql.Database;
import apidrive.common.tree.Label;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.features.mount.Mount;
import apidrive.directory.features.mount.MountChanges;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.Answer;
import apidrive.http.Drives;
import apidrive.http.download.ObjectResponder;
import apidrive.http.route.Route;
import apidrive.object.read.OpenObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;

/** WebDAV on the tree of the signed-in person. */
public record TreeRoutes(Database database, DavMethods dav, Listings listings, Drives drives,
        ObjectResponder responder, FavouriteMethods favourites, SearchMethod search, AppLocks locks)
        implements SyncRoutes {
    private static final String OVERWRITE = "Overwrite";

    @Override
    public Map<String, Route> routes() {
        return Map.of(TreeRequest.FILES + "/*", this::files, TreeRequest.WITHOUT_NAME + "/*", this::files,
                "/remote.php/dav", this::top, "/remote.php/dav/", this::top);
    }

    /** The phones ask here whether their password works. */
    private Answer top(SyncCall call) throws IOException {
        if (call.http().getMethod().equals("OPTIONS")) {
            // The Android app searches only if this header lists the method.
            return DavMethods.options().with("Allow", "OPTIONS, GET, HEAD, PROPFIND, SEARCH");
        }
        TreeRequest request = TreeRequest.of(call, database);
        call.requireMethod("OPTIONS", "GET", "HEAD", "PROPFIND", "SEARCH");
        if (call.http().getMethod().equals("SEARCH")) {
            return search.answer(request);
        }
        return !call.http().getMethod().equals("PROPFIND") ? Answer.of(200)
                : Multistatus.answer(Multistatus.ofPropfind(call.http()).folder(call.root() + "/remote.php/dav/"));
    }

    private Answer files(SyncCall call) throws IOException {
        HttpServletRequest http = call.http();
        if (http.getMethod().equals("OPTIONS")) {
            return DavMethods.options();
        }
        TreeRequest request = TreeRequest.of(call, database);
        if (call.path().startsWith(TreeRequest.FILES)) {
            request.requireOwn(TreeRequest.FILES);
        }
        String path = request.urls().requestText(http);
        return switch (http.getMethod()) {
            case "PROPFIND" -> listings.propfind(request, path);
            case "GET", "HEAD" -> download(request, request.tree().get(path));
            case "PUT" -> dav.answer(upload(dav, request, path));
            case "MKCOL" -> change(request, path).with("OC-FileId", request.tree().get(path).resource().id());
            case "DELETE" -> delete(request, path);
            case "MOVE" -> move(request, path);
            case "COPY" -> transfer(request, path);
            case "PROPPATCH" -> dav.proppatch(davRequest(request, path), name -> Listings.showsDead(path, name),
                    all -> favourites.patch(request, path, all));
            case "REPORT" -> favourites.report(request, path);
            case "LOCK", "UNLOCK" -> AppLocks.isOfPerson(request)
                    ? locks.answer(request, path, davRequest(request, path)) : change(request, path);
            default -> change(request, path);
        };
    }

    /** Returns the request that writes a file, after creating the folders above it if the app asks for that. */
    static DavRequest upload(DavMethods dav, TreeRequest request, String path) {
        DavRequest upload = dav.request(request.http(), request.tree().caller(), request.urls(),
                request.tree().resolve(path));
        if ("1".equals(request.http().getHeader("X-NC-WebDAV-Auto-Mkcol")) && !isFixed(request, path)) {
            upload.drive().createFolder(upload.path().parent());
        }
        return upload;
    }

    /** Sends the stored bytes. With a Content-Encoding from S3, an app would decode them, and so keep another file. */
    private Answer download(TreeRequest request, TreeEntry entry) {
        String tag = FileProperties.entityTag(entry, request.tree());
        if (entry.isFolder()) {
            return Answer.of(200).with("ETag", tag);
        }
        FileVersion file = entry.resource().version().orElseThrow();
        entry.resource().rights().require(entry.resource().path(), Right.READ);
        Map<String, String> fields = new HashMap<>(Map.of("OC-ETag", tag, "OC-FileId", "" + entry.resource().id()));
        file.object().digests().sha1().ifPresent(sha1 -> fields.put(Checksums.HEADER, "SHA1:" + sha1));
        file.object().digests().sha256().ifPresent(sha256 -> fields.put(Checksums.HEADER, "SHA256:" + sha256));
        OpenObject bytes = drives.of(request.tree().caller(), request.http()).open(entry.resource().path(), file);
        return responder.of(bytes, tag, file.label(), entry.modifiedAt(), fields, request.http())
                .without(Label.CONTENT_ENCODING);
    }

    /** Deleting a mount declines it, and leaves its files alone. */
    private Answer delete(TreeRequest request, String path) throws IOException {
        Optional<Mount> mount = request.tree().mountAt(requireBelowTop(path));
        if (mount.isEmpty()) {
            return change(request, path);
        }
        new MountChanges(database, request.tree().caller()).decline(mount.get().id());
        return Answer.of(204);
    }

    /** Moving a mount changes only where the person finds it, and never replaces anything. */
    private Answer move(TreeRequest request, String path) throws IOException {
        Optional<Mount> mount = request.tree().mountAt(requireBelowTop(path));
        if (mount.isEmpty()) {
            return transfer(request, path);
        }
        String destination = request.urls().destinationText(request.http());
        if (isFixed(request, destination)) {
            throw FILE_EXISTS.because("'" + destination + "' exists already");
        }
        FilePath to = request.tree().resolve(destination);
        new MountChanges(database, request.tree().caller())
                .place(mount.get().id(), Optional.of(to.parent()), Optional.of(to.name()));
        return Answer.of(201).with("OC-FileId", mount.get().target().orElseThrow().entry());
    }

    /**
     * Unlike in RFC 4918 §10.6, a destination is replaced only if the request says so. The desktop app never does, and
     * does not expect that another client has just taken the name.
     */
    private Answer transfer(TreeRequest request, String path) throws IOException {
        String destination = request.urls().destinationText(request.http());
        if (isFixed(request, destination) && request.tree().resolve(destination).isFolder()) {
            throw FORBIDDEN.because("'" + destination + "' belongs to a group or was shared, and cannot be replaced");
        }
        HttpServletRequest careful = new HttpServletRequestWrapper(request.http()) {
            @Override
            public String getHeader(String name) {
                String value = super.getHeader(name);
                return value == null && name.equalsIgnoreCase(OVERWRITE) ? "F" : value;
            }
        };
        return dav.answer(dav.request(careful, request.tree().caller(), request.urls(), request.tree().resolve(path)));
    }

    private Answer change(TreeRequest request, String path) throws IOException {
        return dav.answer(davRequest(request, path));
    }

    private DavRequest davRequest(TreeRequest request, String path) {
        return dav.request(request.http(), request.tree().caller(), request.urls(), request.tree().resolve(path));
    }

    /** Whether a path is the top of the tree, of a group or of a share. */
    private static boolean isFixed(TreeRequest request, String path) {
        return path.isEmpty() || request.tree().mountAt(path).isPresent();
    }

    private static String requireBelowTop(String path) {
        if (path.isEmpty()) {
            throw FORBIDDEN.because("your top folder cannot be deleted, renamed or moved");
        }
        return path;
    }
}
