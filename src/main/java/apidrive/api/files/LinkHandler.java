package apidrive.api.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.features.share.Links;
import apidrive.directory.features.share.Share;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.drive.Drive;
import apidrive.drive.OpenFile;
import apidrive.http.Answer;
import apidrive.http.FileUrl;
import apidrive.http.RequestScope;
import apidrive.http.auth.AccessCheckFilter;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.limit.UploadRateLimit;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Serves shared links: {@code /s/{secret}} is the shared file or folder, and {@code /s/{secret}/{path}} is something
 * in the folder. No answer contains older versions, or the names of the folders above the shared one.
 */
public final class LinkHandler extends FileRoutes {
    private static final String PATH = "/s";
    private static final String COOKIE = "apidrive_link";
    private static final String DOWNLOAD = "download";
    /** The name of the person who adds files, percent-encoded: our header, and Nextcloud's. */
    private static final List<String> SENDERS = List.of("Apidrive-Sender", "X-NC-Nickname");
    private static final int MAX_UNLOCK_BYTES = 16_384;

    /** What a request does with a link that it may use. The drive has only the rights of the link. */
    @FunctionalInterface
    interface Visit {
        Answer answer(Links.Open link, Drive drive) throws IOException;
    }

    private final Links links;
    private final UploadRateLimit rateLimit;

    public LinkHandler(Parts parts, Links links, UploadRateLimit rateLimit) {
        super(parts);
        this.rateLimit = rateLimit;
        this.links = links;
    }

    @Override
    public Map<String, Set<String>> methods() {
        return Map.of(PATH + "/{secret}/{path}", Set.of("GET", "HEAD", "PUT", "POST", "DELETE"));
    }

    @Override
    public Answer answer(HttpServletRequest http) throws IOException {
        return answer(http, PATH);
    }

    /** Answers a request whose path begins with {@code route} in place of {@code /s}. */
    public Answer answer(HttpServletRequest http, String route) throws IOException {
        FilePath inLink = FileUrl.path(http, route);  // the first segment is the secret, so space() returns it
        if (http.getMethod().equals("POST") && !FileUrl.query(http).containsKey("batch")) {
            return unlock(links.open(inLink.space()), http);
        }
        return answer(http, route, openUnlocked(inLink, http));
    }

    /** The files of a batch come here with its link, so that its password is checked only once. */
    private Answer answer(HttpServletRequest http, String route, Links.Open unlocked) throws IOException {
        FilePath inLink = FileUrl.path(http, route);
        return visit(unlocked, inLink, http, (link, drive) -> {
            FilePath shared = link.share().path();
            if (isDownloadAddress(inLink, new FileRequest(http, shared), drive)) {
                return download(new FileRequest(http, shared), link, drive);
            }
            if (!shared.isFolder() && !inLink.isTop()) {
                throw notFound(inLink);
            }
            FileRequest request = resolveId(new FileRequest(http, shared.resolve(inLink.toString())), drive);
            return switch (http.getMethod()) {
                case "PUT" -> put(request, drive);
                case "POST" -> UploadBatch.answer(request, put -> answer(put, route, link));
                case "DELETE" -> delete(request, shared, drive);
                default -> request.has("info") ? request.answer(info(link, request.path(), drive))
                        : get(request, link, drive);
            };
        });
    }

    /** Opens a link, checks its password, and runs the visit. The space of {@code inLink} is the link's secret. */
    Answer visit(FilePath inLink, HttpServletRequest http, Visit visit) throws IOException {
        return visit(openUnlocked(inLink, http), inLink, http, visit);
    }

    private Answer visit(Links.Open link, FilePath inLink, HttpServletRequest http, Visit visit) throws IOException {
        AccessCheckFilter.watch(http, link::requireInForce);
        Optional<String> sender = SENDERS.stream().map(http::getHeader).filter(Objects::nonNull).findFirst()
                .map(FileUrl::decoded);
        Drive drive = parts.drives().of(link.caller(parts.authenticator().client(http), sender), http);
        try {
            return asPrivate(visit.answer(link, drive)).with("Referrer-Policy", "no-referrer")
                    .with("X-Robots-Tag", "noindex");
        } catch (ProblemException e) {
            if (e.problem() != FILE_NOT_FOUND) {
                throw e;
            }
            throw link.share().rights().has(Right.SEE) ? notFound(inLink)
                    : FORBIDDEN.because("you do not have the right 'see' here; this link only lets you add files");
        }
    }

    /** Whether the path is Nextcloud's {@code /download}. A shared entry of that name keeps its address. */
    private boolean isDownloadAddress(FilePath inLink, FileRequest shared, Drive drive) {
        if (!AuthHeaders.isSafe(shared.http()) || shared.has("info") || wantsPreview(shared)) {
            return false;
        }
        if (!shared.path().isFolder()) {
            return !inLink.isTop() && inLink.first(1).name().equals(DOWNLOAD);  // any name may follow
        }
        return inLink.keys().size() == 1 && inLink.name().equals(DOWNLOAD)
                && (shared.has("path") || shared.has("files") || !exists(shared.path().child(inLink.key()), drive));
    }

    private boolean exists(FilePath path, Drive drive) {
        try {
            parts.listing().id(path, drive.caller());
            return true;
        } catch (ProblemException e) {
            if (e.problem() != FILE_NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    /** In a shared folder, {@code path} names a folder, and {@code files} one name in it, or a JSON list of names. */
    private Answer download(FileRequest shared, Links.Open link, Drive drive) {
        FilePath path = shared.path();
        if (path.isFolder()) {
            FilePath folder = path.resolve(shared.text("path").replaceFirst("^/+", "")).asFolder();
            String files = shared.text("files");
            List<String> names = files.startsWith("[\"") && files.endsWith("\"]")
                    ? ZipDownloads.names(("{\"Names\":" + files + "}").getBytes(UTF_8))
                    : Stream.of(files).filter(name -> !name.isEmpty()).toList();
            path = names.size() == 1 ? folder.resolve(names.get(0)) : folder;
            if (path.isFolder() || drive.find(path).isEmpty()) {
                LinkTransfer transfer = transfer(link, shared.http());
                return transfer.ofZip(parts.zips().download(new FileRequest(shared.http(), folder), drive,
                        transfer::countDownload, () -> names));
            }
        }
        return get(new FileRequest(shared.http(), path), link, drive)
                .with("Content-Disposition", Disposition.of(true, Optional.of(path.name())));
    }

    LinkTransfer transfer(Links.Open link, HttpServletRequest http) {
        return new LinkTransfer(links, link, http);
    }

    /** Counts a new folder against the rate limit of the visitor's address. Throws RATE_LIMITED. */
    void admitFolder(HttpServletRequest http, Drive drive) {
        rateLimit.of(http, drive.caller().owner()).admit().run();
    }

    /** Exchanges the password for a cookie, because a page cannot add a header to image requests and downloads. */
    private Answer unlock(Links.Open link, HttpServletRequest http) throws IOException {
        if (!FileUrl.query(http).containsKey("unlock")) {
            throw MALFORMED.because("POST needs the parameter unlock or batch; add a file with PUT");
        }
        if (link.cookie().isEmpty()) {
            throw MALFORMED.because("this link has no password");
        }
        Document body = Format.readSmallJson(http.getInputStream().readNBytes(MAX_UNLOCK_BYTES));
        String cookie = requirePassword(link, body.text("Password"), http).cookie().orElseThrow();
        return Answer.of(204).with("Set-Cookie",
                parts.authenticator().cookie(http, COOKIE, cookie, PATH + "/" + link.secret()));
    }

    private Links.Open openUnlocked(FilePath inLink, HttpServletRequest http) {
        Links.Open link = links.open(inLink.space());
        String cookie = AuthHeaders.cookie(http, COOKIE).orElse("");
        if (link.cookie().filter(expected -> !Secret.areEqual(expected, cookie)).isPresent()) {
            requirePassword(link, AuthHeaders.basicPassword(http), http);
        }
        return link;
    }

    private Links.Open requirePassword(Links.Open link, Optional<String> password, HttpServletRequest http) {
        if (password.isEmpty()) {
            throw AuthHeaders.unauthenticated(http, "this link needs a password; with curl, add -u :PASSWORD");
        }
        return links.unlock(link, password.get(), parts.authenticator().client(http), RequestScope.admission(http))
                .orElseThrow(() -> AuthHeaders.unauthenticated(http, "that is not the password of this link"));
    }

    /** Describes the link, and the requested file or else the shared folder. */
    private Document info(Links.Open link, FilePath requested, Drive drive) {
        Share share = link.share();
        FilePath path = requested.isFolder() ? share.path() : requested;
        Document info = path.isFolder()
                ? new Document().with("Name", links.folderName(link)).with("Kind", "folder")
                : file(path, drive);
        return info.with("SharedBy", share.creator().isPresent() ? share.createdBy() : null)
                .with("Rights", share.rights().texts())
                .with("EndsAt", share.endsAt().orElse(null))
                .with("Note", share.presentation().note()).with("HidesDownload", share.presentation().hidesDownload())
                .with("DownloadsLeft", links.downloadsLeft(link).orElse(null));
    }

    private Document file(FilePath path, Drive drive) {
        FileVersion version = parts.listing().describe(path, drive.caller());
        return withPartSizes(FileDocuments.file(path.name(), version), version);
    }

    private Answer get(FileRequest request, Links.Open link, Drive drive) {
        LinkTransfer transfer = transfer(link, request.http());
        if (request.path().isFolder()) {
            return request.has("zip") ? transfer.ofZip(parts.zips().download(request, drive, transfer::countDownload))
                    : list(request, drive);
        }
        OpenFile file = drive.open(request.path(), Optional.empty());
        if (!wantsPreview(request)) {
            return transfer.ofFile(bytes(request, file), file.version().object().size());
        }
        if (link.isLimited()) {
            throw NOT_FOUND.because("a link with a download limit has no previews");
        }
        return preview(request, file);
    }

    private Answer put(FileRequest request, Drive drive) throws IOException {
        FilePath path = request.path();
        if (path.isFolder()) {
            if (request.http().getInputStream().read() >= 0) {
                throw MALFORMED.because("this is a folder; add a slash and the name of the file to the link");
            }
            request.allowOnly();
            admitFolder(request.http(), drive);
            return request.answer(drive.createFolder(path) ? 201 : 200,
                    new Document().with("Name", path.name()).with("Kind", "folder"));
        }
        if (request.isSet("check")) {
            return check(request, drive);
        }
        WrittenVersion written = write(request, drive);
        return request.answer(written.isNew() ? 201 : 200, FileDocuments.file(path.name(), written.version()));
    }

    private Answer delete(FileRequest request, FilePath shared, Drive drive) {
        if (shared.isFolder() && request.path().equals(shared)) {
            throw FORBIDDEN.because("a link cannot delete the shared folder itself");
        }
        request.allowOnly("recursive");  // a link always moves the whole folder to the trash
        drive.moveToTrash(request.path(), request.condition());
        return Answer.of(204);
    }

    private static ProblemException notFound(FilePath inLink) {
        return FILE_NOT_FOUND.because("this link has no file or folder '" + inLink + "'");
    }
}
