package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.sync.FileIds;
import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.common.sql.Database;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.dav.Resource;
import apidrive.directory.protocols.sync.DeletedFiles;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.drive.OpenFile;
import apidrive.drive.preview.Thumbnail;
import apidrive.drive.preview.Thumbnails;
import apidrive.http.Answer;
import apidrive.http.Conditions;
import apidrive.http.Drives;
import apidrive.http.FileUrl;
import apidrive.http.RequestScope;
import apidrive.object.read.OpenObject;
import com.google.common.primitives.Longs;

/** Serves the thumbnails of files, by each of the URLs that the apps use. None is cropped: the apps do that. */
public record Previews(Database database, Drives drives, Thumbnails thumbnails, DeletedFiles trash)
        implements SyncRoutes, PropertySource {
    private static final String BY_ID = "/index.php/core/preview";
    private static final String BY_PATH = "/index.php/apps/files/api/v1/thumbnail";
    private static final Pattern SIZE_AND_PATH = Pattern.compile("/(\\d+)/(\\d+)/(.*)", Pattern.DOTALL);

    @Override
    public Map<String, Route> routes() {
        return Map.of(BY_ID, this::byId, BY_ID + ".png", this::byParameter, BY_PATH + "/*", this::byPath,
                "/index.php/apps/files_trashbin/preview", this::inTrash);
    }

    @Override
    public Map<String, Property> properties(TreeRequest request) {
        return Map.of("nc:has-preview", entry -> Optional.of(isLikely(entry)));
    }

    /** Returns the URL of a small thumbnail; empty if the entry is not likely to have one. */
    static Optional<String> url(TreeEntry entry, SyncCall call) {
        return Optional.of(call.driveUrl() + BY_ID + "?fileId=" + entry.resource().id())
                .filter(_ -> isLikely(entry));
    }

    private static boolean isLikely(TreeEntry entry) {
        Resource file = entry.resource();
        return file.rights().has(Right.READ) && file.version()
                .filter(version -> Thumbnails.isLikely(file.path().name(), version.object())).isPresent();
    }

    private Answer byId(SyncCall call) {
        TreeRequest request = signIn(call);
        TreeEntry file = request.tree().findById(number(call, "fileId")).orElseThrow(Previews::missing);
        return answer(request, file, pixels(call));
    }

    private Answer byParameter(SyncCall call) {
        TreeRequest request = signIn(call);
        String path = FileUrl.query(call.http()).getOrDefault("file", "").replaceFirst("^/", "");
        return answer(request, request.tree().get(path), pixels(call));
    }

    private Answer byPath(SyncCall call) {
        TreeRequest request = signIn(call);
        Matcher rest = SIZE_AND_PATH.matcher(call.path().substring(BY_PATH.length()));
        if (!rest.matches()) {
            throw MALFORMED.because("the path must end in WIDTH/HEIGHT/FILE");
        }
        return answer(request, request.tree().get(rest.group(3)),
                Math.max(number(rest.group(1)), number(rest.group(2))));
    }

    private Answer inTrash(SyncCall call) {
        TreeRequest request = signIn(call);
        long id = number(call, "fileId");
        DeletedFiles.Deleted file = request.tree().spaces().stream()
                .flatMap(space -> trash.find(space, id, request.tree().caller()).stream()).findFirst()
                .orElseThrow(Previews::missing);
        return answer(request, file.item().path(), file.version(), pixels(call));
    }

    private TreeRequest signIn(SyncCall call) {
        call.requireMethod("GET", "HEAD");
        return TreeRequest.of(call, database);
    }

    private Answer answer(TreeRequest request, TreeEntry file, long pixels) {
        Resource resource = file.resource();
        resource.rights().require(resource.path(), Right.READ);
        return answer(request, resource.path(), resource.version(), pixels);
    }

    private Answer answer(TreeRequest request, FilePath path, Optional<FileVersion> file, long pixels) {
        FileVersion version = file.orElseThrow(Previews::missing);
        long size = Thumbnails.sizeFor(pixels);
        String tag = "\"" + version.object().tag().replace("\"", "") + "-" + size + "\"";
        if (Conditions.isNotModified(request.http(), tag)) {
            return Answer.of(304).with("ETag", tag);
        }
        OpenObject object = drives.of(request.tree().caller(), request.http()).open(path, version);
        Thumbnail thumbnail =
                thumbnails.of(new OpenFile(version, object), size, RequestScope.admission(request.http()));
        return Answer.of(200).body(thumbnail.mediaType(), thumbnail.bytes()).with("ETag", tag)
                .with("X-Content-Type-Options", "nosniff");
    }

    private static long pixels(SyncCall call) {
        return Math.max(number(call, "x"), number(call, "y"));
    }

    /** Returns 0 for a missing parameter. */
    private static long number(SyncCall call, String name) {
        return number(FileUrl.query(call.http()).getOrDefault(name, "0"));
    }

    private static long number(String text) {
        return Optional.ofNullable(Longs.tryParse(FileIds.withoutDrive(text)))
                .orElseThrow(() -> MALFORMED.because("the id and the size of a preview must be numbers"));
    }

    private static RuntimeException missing() {
        return FILE_NOT_FOUND.because("there is no such file");
    }
}
