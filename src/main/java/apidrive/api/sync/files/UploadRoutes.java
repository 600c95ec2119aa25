package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.METHOD_NOT_ALLOWED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.dav.Checksums;
import apidrive.api.dav.DavMethods;
import apidrive.api.dav.DavRequest;
import apidrive.api.dav.Multistatus;
import apidrive.api.dav.PutBody;
import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.common.gate.RequestClass;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.tree.Label;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.sync.NamedPart;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.SyncUploads;
import apidrive.drive.Drive;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.PartJoiner;
import apidrive.drive.upload.Upload;
import apidrive.http.Answer;
import apidrive.http.Drives;
import apidrive.http.FileUrl;
import apidrive.http.KnownParameters;
import apidrive.http.RequestScope;
import apidrive.http.UploadRequest;
import apidrive.http.route.Route;
import apidrive.object.read.RangeReader;
import com.google.common.collect.Iterables;

/**
 * Uploads in parts, which the apps call chunks. MKCOL starts one, PUT adds a part to it, PROPFIND lists the parts that
 * have arrived, and a MOVE of {@code .file} in it writes the file.
 */
public record UploadRoutes(Database database, SyncUploads uploads, DavMethods dav, Drives drives)
        implements SyncRoutes {
    private static final String UPLOADS = "/remote.php/dav/uploads";
    private static final Pattern UPLOAD_AND_PART = Pattern.compile(UPLOADS + "/[^/]+/([^/]{1,255})(?:/([^/]*))?");
    private static final String TOTAL_LENGTH = "OC-Total-Length";
    /** Stands for the file in the list of unfinished uploads, until the app names it. */
    private static final String UNKNOWN_FILE = "(upload of a sync app)";
    private static final Set<UUID> COMPLETING = ConcurrentHashMap.newKeySet();
    private static final Duration COMPLETION_RETRY = Duration.ofSeconds(5);

    @Override
    public Map<String, Route> routes() {
        return Map.of(UPLOADS + "/*", this::answer);
    }

    private Answer answer(SyncCall call) throws IOException {
        TreeRequest request = TreeRequest.of(call, database);
        request.requireOwn(UPLOADS);
        KnownParameters.require(call.http());
        Matcher path = UPLOAD_AND_PART.matcher(call.path());
        if (!path.matches()) {
            throw NOT_FOUND.because("an upload is a folder below your name, and contains only its parts");
        }
        String part = Objects.requireNonNullElse(path.group(2), "");
        return part.isEmpty() ? answerForUpload(request, path.group(1))
                : answerForPart(request, path.group(1), part);
    }

    private Answer answerForUpload(TreeRequest request, String name) throws IOException {
        request.call().requireMethod("MKCOL", "PROPFIND", "DELETE");
        Caller caller = request.tree().caller();
        return switch (request.http().getMethod()) {
            case "MKCOL" -> start(request, name);
            case "PROPFIND" -> list(request, name);
            default -> {
                uploads.abort(uploads.get(name, caller), caller);
                yield Answer.of(204);
            }
        };
    }

    private Answer answerForPart(TreeRequest request, String name, String part) throws IOException {
        Caller caller = request.tree().caller();
        if (part.equals(".file")) {
            request.call().requireMethod("MOVE");
            return completeAlone(request, uploads.get(name, caller));
        }
        request.call().requireMethod("PUT", "DELETE");
        Multipart upload = uploads.get(name, caller);
        if (request.http().getMethod().equals("DELETE")) {
            uploads.deletePart(upload, part, caller);
            return Answer.of(204);
        }
        UploadRequest.requireUnencoded(request.http());
        PutBody body = PutBody.of(request.http());
        boolean isFileKnown = request.http().getHeader("Destination") != null;
        return putPart(request, isFileKnown ? upload
                : uploads.makeRoom(upload, part, body.length(), possibleFiles(request), caller), part, body);
    }

    private Answer putPart(TreeRequest request, Multipart upload, String part, PutBody body) throws IOException {
        Caller caller = request.tree().caller();
        Drive drive = drives.of(caller, request.http());
        String space = upload.key().space();
        long room = drive.needsEarlyCheck(space, body.length()) ? uploads.room(upload, part, caller) : Long.MAX_VALUE;
        Destination destination = new Destination(space, room, () -> uploads.room(upload, part, caller));
        drive.parts().store(destination, new Upload(body, body.length(), Label.NONE, Map.of()))
                .commit(bytes -> uploads.putPart(upload, part, bytes, caller));
        return Answer.of(201);
    }

    private Answer start(TreeRequest request, String name) {
        long length = PutBody.length(request.http(), TOTAL_LENGTH).orElse(0L);
        if (!uploads.start(name, possibleFiles(request), length, request.tree().caller())) {
            throw METHOD_NOT_ALLOWED.because("this upload exists").with("Allow", "PROPFIND, DELETE");
        }
        return Answer.of(201);
    }

    /** Older apps name the file only at the end. Until then, the parts wait in a place of the tree that has room. */
    private static Iterable<FilePath> possibleFiles(TreeRequest request) {
        PersonalTree tree = request.tree();
        if (request.http().getHeader("Destination") != null) {
            return List.of(tree.resolve(request.urls().destinationText(request.http())));
        }
        return Iterables.transform(tree.writableTops(), top -> top.isFolder() ? top.child(UNKNOWN_FILE) : top);
    }

    private Answer list(TreeRequest request, String name) throws IOException {
        Multistatus wanted = Multistatus.ofPropfind(request.http());
        Multipart upload = uploads.get(name, request.tree().caller());
        admitParts(upload, request);
        List<NamedPart> parts = Listings.wantsChildren(request.http()) ? uploads.list(upload) : List.of();
        String href = request.ownUrl(UPLOADS) + "/" + FileUrl.encoded(name) + "/";
        return Multistatus.answer(request.http(), output -> {
            output.add(wanted.folder(href));
            for (NamedPart part : parts) {
                Map<String, Object> values =
                        Map.of("d:resourcetype", Multistatus.resourceType(false), "d:getcontentlength", part.size());
                output.add(wanted.response(href + part.name(), key -> Optional.ofNullable(values.get(key))));
            }
        });
    }

    /** Otherwise small requests could occupy all permits for downloads, each by reading the same large upload. */
    private Answer completeAlone(TreeRequest request, Multipart upload) throws IOException {
        if (!COMPLETING.add(upload.id())) {
            throw BUSY.because("another request is completing this upload", COMPLETION_RETRY);
        }
        try {
            return complete(request, upload);
        } finally {
            COMPLETING.remove(upload.id());
        }
    }

    private Answer complete(TreeRequest request, Multipart upload) throws IOException {
        Caller caller = request.tree().caller();
        DavRequest file = TreeRoutes.upload(dav, request, request.urls().destinationText(request.http()));
        boolean mayReplace = !"F".equalsIgnoreCase(request.http().getHeader("Overwrite"));
        return dav.put(file, (label, stat, ofHeaders) -> {
            Precondition condition = mayReplace ? ofHeaders : current -> {
                if (current.isPresent()) {
                    throw PRECONDITION_FAILED.because("the destination exists, and Overwrite is F");
                }
                ofHeaders.require(current);
            };
            file.drive().admission().beginTransfer();  // the bytes of the parts may be read
            admitParts(upload, request);
            Multiparts.WithParts sent = uploads.withParts(upload);
            file.drive().requireWritable(file.path(), sent.size(), condition);
            Optional<byte[]> sha1 = verify(request, sent, file.drive().parts());
            Multiparts.WithParts chosen =
                    new Multiparts.WithParts(uploads.moveTo(file.path(), upload, caller), sent.parts());
            return file.drive().parts().join(chosen, label, sha1)
                    .commit(list -> uploads.complete(chosen, file.path(), list.withDefaults(stat), condition, caller));
        });
    }

    /**
     * Checks the length, and the checksum if the app sends one; that takes reading all bytes, and yields their SHA-1.
     * Deletes an upload that is wrong, or the app would resume it again and again.
     */
    private Optional<byte[]> verify(TreeRequest request, Multiparts.WithParts sent, PartJoiner joiner)
            throws IOException {
        long length = PutBody.length(request.http(), TOTAL_LENGTH).orElse(sent.size());
        if (sent.parts().isEmpty() || length != sent.size()) {
            throw MALFORMED.because("parts are missing: the upload has " + sent.size() + " bytes");
        }
        if (request.http().getHeader(Checksums.HEADER) == null) {
            return Optional.empty();
        }
        try (RangeReader parts = joiner.read(sent)) {
            PutBody bytes = new PutBody(request.http(), parts.stream(), length);
            bytes.hasher().add(Digest.begin("SHA-1"));
            byte[] buffer = new byte[Chunk.MAX_BYTES];
            while (bytes.read(buffer) >= 0) {
                RequestScope.admission(request.http()).requireNotCancelled();
            }
            return Optional.of(bytes.hasher().digest("SHA-1"));
        } catch (ProblemException e) {
            if (DIGEST_MISMATCH.matches(e)) {
                uploads.abort(sent.upload(), request.tree().caller());
            }
            throw e;
        }
    }

    private void admitParts(Multipart upload, TreeRequest request) {
        if (uploads.countParts(upload) > Multipart.FEW_PARTS) {
            RequestScope.admission(request.http()).moveTo(RequestClass.HEAVY);
        }
    }
}
