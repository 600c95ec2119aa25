package apidrive.api.files;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNSUPPORTED_MEDIA_TYPE;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import apidrive.api.objects.UploadResource;
import apidrive.common.gate.RequestClass;
import apidrive.common.sql.Page;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.Document;
import apidrive.common.wire.DriveRequest;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.log.FolderTotal;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.drive.Drive;
import apidrive.drive.OpenFile;
import apidrive.drive.preview.OfficePdfs;
import apidrive.drive.preview.Texts;
import apidrive.drive.preview.Thumbnail;
import apidrive.drive.preview.Thumbnails;
import apidrive.drive.upload.Upload;
import apidrive.http.Answer;
import apidrive.http.Conditions;
import apidrive.http.Drives;
import apidrive.http.MetadataHeaders;
import apidrive.http.RequestScope;
import apidrive.http.UploadRequest;
import apidrive.http.auth.Authenticator;
import apidrive.http.download.ObjectResponder;
import apidrive.http.route.Handler;
import apidrive.object.ContentKey;
import apidrive.object.write.UploadPreconditions;
import apidrive.parser.UnreadableFile;
import apidrive.parser.picture.OfficePdfTask.Pages;
import apidrive.parser.text.ExtractedText;
import jakarta.servlet.http.HttpServletRequest;

/** What the routes of files and of shared links have in common: listings, downloads and uploads. */
public abstract class FileRoutes implements Handler {
    private static final String CACHE_CONTROL = "no-cache, no-transform";  // a new version has the same URL
    private static final String CACHE_FOR_A_DAY = "max-age=86400, immutable";

    /** The objects that the handlers call. */
    public record Parts(Drives drives, Listing listing, ObjectResponder responder, Authenticator authenticator,
            ZipDownloads zips, Thumbnails thumbnails, Texts texts, OfficePdfs pdfs) {
    }

    final Parts parts;

    FileRoutes(Parts parts) {
        this.parts = parts;
    }

    /**
     * Applies the parameter {@code id}, which names a file or folder anywhere below the request's path. It serves
     * where a web server refuses the characters or the length of a path.
     */
    final FileRequest resolveId(FileRequest request, Drive drive) {
        return !request.has("id") ? request : new FileRequest(request.http(),
                parts.listing().path(request.path(), request.number("id"), drive.caller()));
    }

    /** Answers with a page of a folder. */
    final Answer list(FileRequest request, Drive drive) {
        // First, so that the thread holds no page while it waits for a connection, and no tag is newer than the page.
        Listing.Folder folder = parts.listing().folder(request.path(), drive.caller());
        Page<Entry> page = drive.list(request.path(), request.listing());
        Function<Entry, FilePath> path = entry -> request.path().resolve(entry.path());
        Listing.ShownLocks locks = !folder.hasLocks() ? Listing.ShownLocks.NONE
                : parts.listing().locks(page.items().stream().map(path).toList(), drive.caller());
        Function<Entry, Document> describe = entry -> {
            Document document = FileDocuments.entry(entry.withNewTagUnless(folder.isCurrent()));
            return locks.locks().isEmpty() ? document
                    : FileDocuments.withLock(document, path.apply(entry), locks, drive.caller());
        };
        return request.answer(FileDocuments.page(page, describe, Entry::path)
                .with("Rights", folder.rights().texts())
                .with("Tag", folder.entry().total().map(FolderTotal::entityTag).orElse(null)));
    }

    /** Adds what a client needs to verify the tag of a version that was uploaded in parts. */
    final Document withPartSizes(Document info, FileVersion version) {
        List<Long> sizes = parts.listing().partSizes(version);
        return sizes.isEmpty() ? info : info.with("PartSizes", sizes);
    }

    static boolean wantsPreview(FileRequest request) {
        return request.has("thumbnail") || request.has("text") || request.has("pdf");
    }

    /** Answers with the thumbnail, the text or the PDF of a file. */
    final Answer preview(FileRequest request, OpenFile file) {
        if (request.has("pdf")) {
            return pdf(request, file);
        }
        return request.has("thumbnail") ? thumbnail(request, file) : text(request, file);
    }

    /** The entity tag is weak, because each conversion gives other bytes. */
    private Answer pdf(FileRequest request, OpenFile file) {
        String tag = "\"" + file.version().object().tag() + "-pdf\"";
        Answer answer = Conditions.isNotModified(request.http(), tag) ? Answer.of(304) : Answer.of(200)
                .body("application/pdf", parts.pdfs().of(file, Pages.ALL, RequestScope.admission(request.http())));
        return answer.with("ETag", "W/" + tag).with("Cache-Control", CACHE_CONTROL)
                .with("X-Content-Type-Options", "nosniff").with("Content-Disposition", "attachment");
    }

    private Answer text(FileRequest request, OpenFile file) {
        RequestScope.admission(request.http()).moveTo(RequestClass.HEAVY);
        try {
            ExtractedText text = parts.texts().of(file, request.path().name());
            return request.answer(new Document().with("Text", text.text()).with("IsComplete", text.isComplete()));
        } catch (UnreadableFile e) {
            throw UNSUPPORTED_MEDIA_TYPE.because(e.getMessage());
        }
    }

    /** Answers with a thumbnail. A browser may cache it if the URL contains the file's entity tag. */
    private Answer thumbnail(FileRequest request, OpenFile file) {
        Thumbnail thumbnail =
                parts.thumbnails().of(file, request.number("thumbnail"), RequestScope.admission(request.http()));
        boolean hasTag = request.text("tag").contains(file.version().object().tag());
        return Answer.of(200).body(thumbnail.mediaType(), thumbnail.bytes()).with("X-Content-Type-Options", "nosniff")
                .with("Cache-Control", hasTag ? CACHE_FOR_A_DAY : CACHE_CONTROL);
    }

    /** Answers with the bytes of a file, or with the range that the client asks for. */
    final Answer bytes(FileRequest request, OpenFile file) {
        FileVersion version = file.version();
        Map<String, String> fields = FileDocuments.fields(version);
        fields.put("Cache-Control", CACHE_CONTROL);
        if (request.isSet("download")) {
            fields.put("Content-Disposition", Disposition.of(true, Optional.of(request.path().name())));
        }
        return parts.responder().of(file.object(), version.label(), version.storedAt(), fields, request.http());
    }

    /** Answers 204 if rights, conditions and the quota allow a file of the given size. Writes nothing. */
    final Answer check(FileRequest request, Drive drive) {
        long size = request.number("size");
        drive.requireWritable(request.path(), size, request.condition());
        return drive.isDirect(request.path(), size) ? Answer.of(204).with("Apidrive-Direct", "true") : Answer.of(204);
    }

    /** Writes a file from the body, or from the object that {@code root} names, such as a resumable upload. */
    final WrittenVersion write(FileRequest request, Drive drive) throws IOException {
        request.allowOnly("root", "copies", "ack", "check");
        HttpServletRequest http = request.http();
        Upload upload = upload(request);
        if (!request.has("root")) {
            return withCopies(drive, request).write(request.path(), upload, request.condition());
        }
        parts.authenticator().requireSignInUnlessPublic(http);  // a share gives no right to read objects
        ChunkId root = ChunkId.parse(request.text("root")).orElseThrow(() -> MALFORMED.because("root is not a GUID"));
        Optional<ContentKey> key = Optional.ofNullable(http.getHeader(UploadResource.KEY)).map(ContentKey::parse);
        if (key.isEmpty() && !drive.caller().limit().includesPublic()) {  // it could then read any public object
            throw drive.caller().limit().refusal();
        }
        return withCopies(drive, request).writeFromObject(request.path(), root, key, upload, request.condition());
    }

    /** Reads what a PUT says about the file. */
    static Upload upload(FileRequest request) {
        HttpServletRequest http = request.http();
        UploadRequest sent = UploadRequest.of(http, "");  // the path gives the name, not Content-Disposition
        return new Upload(UploadBatch.body(http), sent.length(), sent.label().withFileName(request.path().name()),
                MetadataHeaders.read(http), UploadPreconditions.ofSha256(sent.condition().expected()),
                StatHeaders.read(http));
    }

    /** Applies the write concern that the client asks for with the parameters {@code copies} and {@code ack}. */
    static Drive withCopies(Drive drive, FileRequest request) {
        return drive.withCopies(request.has("copies") ? DriveRequest.copies(request.text("copies")) : null,
                request.has("ack") ? DriveRequest.ack(request.text("ack")) : null);
    }

    /** Keeps an answer out of shared caches. */
    static Answer asPrivate(Answer answer) {
        return answer.with("Cache-Control", "private, " + answer.header("Cache-Control").orElse(CACHE_CONTROL));
    }
}
