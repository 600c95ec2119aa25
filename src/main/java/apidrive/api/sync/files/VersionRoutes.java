package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.dav.Multistatus;
import apidrive.api.files.FileDocuments;
import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.common.sql.Database;
import apidrive.common.sql.PageLimit;
import apidrive.common.tree.Label;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.protocols.dav.Resource;
import apidrive.drive.Drive;
import apidrive.drive.OpenFile;
import apidrive.http.Answer;
import apidrive.http.Drives;
import apidrive.http.HttpDate;
import apidrive.http.download.ObjectResponder;
import com.google.common.collect.Lists;

/**
 * The versions of a file, the current one included, in the folder {@code versions/ID}. A version is restored by a MOVE
 * into the folder {@code restore}, which adds a new version with its bytes.
 */
public record VersionRoutes(Database database, Listing listing, Drives drives, ObjectResponder responder)
        implements SyncRoutes {
    private static final String ROUTE = "/remote.php/dav/versions";
    private static final Pattern PATH = Pattern.compile("/versions/([^/]+)(?:/(\\d{1,18}))?/*");
    private static final PageLimit NEWEST = PageLimit.ofAnswer(1_000);  // the apps do not page

    @Override
    public Map<String, Route> routes() {
        return Map.of(ROUTE + "/*", this::answer);
    }

    private Answer answer(SyncCall call) throws IOException {
        TreeRequest request = TreeRequest.of(call, database);
        Matcher path = PATH.matcher(request.below(ROUTE));
        if (!path.matches()) {
            throw missing();
        }
        Resource file = request.entryWithId(path.group(1)).resource();
        Map<Long, Listing.Authored> versions = file.path().isFolder() ? Map.of() : byName(request, file.path());
        if (path.group(2) == null) {
            call.requireMethod("PROPFIND");
            return list(request, file, versions);
        }
        FileVersion version = Optional.ofNullable(versions.get(Long.parseLong(path.group(2))))
                .orElseThrow(VersionRoutes::missing).version();
        call.requireMethod("GET", "HEAD", "MOVE");
        Drive drive = drives.of(request.tree().caller(), call.http());
        if (call.http().getMethod().equals("MOVE")) {
            request.urlsBelow(ROUTE, "restore").destinationText(call.http());
            drive.copy(file.path(), Optional.of(version.number()), file.path(), Precondition.NONE, true);
            return Answer.of(204);
        }
        OpenFile open = drive.open(file.path(), Optional.of(version.number()));
        return responder.of(open.object(), FileDocuments.tag(version), open.version().label(), version.modifiedAt(),
                Map.of(), call.http()).without(Label.CONTENT_ENCODING);
    }

    /**
     * The Android app derives a version's name from its date, in seconds. So a version with the date of an earlier one
     * gets the next free second, and a new version changes no name.
     */
    private Map<Long, Listing.Authored> byName(TreeRequest request, FilePath file) {
        Map<Long, Listing.Authored> versions = new TreeMap<>(Comparator.reverseOrder());
        for (Listing.Authored one : Lists.reverse(
                listing.versions(file, request.tree().caller(), Integer.MAX_VALUE, NEWEST).items())) {
            long second = Math.max(0, one.version().modifiedAt().getEpochSecond());
            while (versions.containsKey(second)) {
                second++;
            }
            versions.put(second, one);
        }
        return versions;
    }

    private static Answer list(TreeRequest request, Resource file, Map<Long, Listing.Authored> versions)
            throws IOException {
        Multistatus wanted = Multistatus.ofPropfind(request.http());
        Map<Long, Listing.Authored> shown = Listings.wantsChildren(request.http()) ? versions : Map.of();
        String folder = request.urlsBelow(ROUTE, "versions").href(file.id() + "/");
        return Multistatus.answer(request.http(), output -> {
            output.add(wanted.folder(folder));
            for (Map.Entry<Long, Listing.Authored> one : shown.entrySet()) {
                output.add(response(request, wanted, folder, one.getKey(), one.getValue()));
            }
        });
    }

    private static String response(TreeRequest request, Multistatus wanted, String folder, long second,
            Listing.Authored authored) {
        return wanted.response(folder + second, name -> switch (name) {
            case "d:resourcetype" -> Optional.of(Multistatus.resourceType(false));
            case "d:getlastmodified" -> Optional.of(HttpDate.of(Instant.ofEpochSecond(second)));
            case "d:getetag" -> Optional.of(FileDocuments.tag(authored.version()));
            case "d:getcontentlength", "oc:size" -> Optional.of(authored.version().object().size());
            case "d:getcontenttype" -> Optional.of(authored.version().label().mediaType());
            case "nc:version-author" -> authored.author().map(request.call()::knownName);
            default -> Optional.empty();
        });
    }

    private static RuntimeException missing() {
        return FILE_NOT_FOUND.because("there is no such version");
    }
}
