package apidrive.api.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.METHOD_NOT_ALLOWED;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.api.dav.DavMethods;
import apidrive.api.dav.DavRequest;
import apidrive.api.dav.DavUrls;
import apidrive.api.dav.EntityTags;
import apidrive.common.problem.ProblemException;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.features.share.Links;
import apidrive.directory.files.version.FileVersion;
import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Serves a shared link by WebDAV, with the rights, the password and the download limit that it has in
 * {@link LinkHandler}. The top is the shared folder or file. A visitor cannot lock files, and cannot copy them, which
 * would evade the rate limit of uploads. Thread-safe.
 */
public record LinkDav(LinkHandler links, DavMethods dav) {
    private static final String METHODS = "OPTIONS, GET, HEAD, PUT, DELETE, MKCOL, MOVE, PROPFIND, PROPPATCH";

    /** Answers OPTIONS, which needs no link. */
    public static Answer options() {
        return Answer.of(200).with("DAV", "1").with("Allow", METHODS);
    }

    /** Answers a request with any other method. {@code base} is the path of the top, without a slash at its end. */
    public Answer answer(HttpServletRequest http, String base, String secret) throws IOException {
        if (!List.of(METHODS.split(", ")).contains(http.getMethod())) {
            throw METHOD_NOT_ALLOWED.because("a link does not take that method").with("Allow", METHODS);
        }
        FilePath inLink =
                new DavUrls(base, text -> FilePath.parse(secret, text), FilePath::toString).requestPath(http);
        return links.visit(inLink, http, (link, drive) -> {
            FilePath shared = link.share().path();
            DavUrls urls = new DavUrls(base, text -> resolve(shared, text), path -> shared.isFolder()
                    ? path.toString().substring(shared.toString().length()) : inLink.toString());
            try {
                return dispatch(http, link, dav.request(http, drive.caller(), urls, urls.requestPath(http)));
            } catch (ProblemException e) {
                String above = shared.isTop() ? "" : shared.parent().toString();
                throw above.isEmpty() || !e.detail().contains(above) ? e
                        : e.problem().because(e.detail().replace(above, ""), e);
            }
        });
    }

    private Answer dispatch(HttpServletRequest http, Links.Open link, DavRequest request) throws IOException {
        FilePath path = request.path();
        String method = http.getMethod();
        if (path.isFolder() && path.equals(link.share().path()) && List.of("DELETE", "MOVE").contains(method)) {
            throw FORBIDDEN.because("a link cannot move or delete the shared folder itself");
        }
        if (method.equals("MKCOL")) {
            links.admitFolder(http, request.drive());
        }
        if (!List.of("GET", "HEAD").contains(method)) {
            return dav.answer(request);
        }
        Optional<FileVersion> found = path.isFolder() ? Optional.empty() : request.drive().find(path);
        if (found.isEmpty()) {
            links.parts.listing().require(path.asFolder(), request.drive().caller());
            return Answer.of(200);
        }
        FileVersion file = found.get();
        Answer bytes = links.parts.responder().of(request.drive().open(path, file), EntityTags.of(file), file.label(),
                file.storedAt(), Map.of(), http);
        return links.transfer(link, http).ofFile(bytes, file.object().size());
    }

    /** A shared file is at the top, and also has its name below that. */
    private static FilePath resolve(FilePath shared, String text) {
        if (shared.isFolder()) {
            return shared.resolve(text);
        }
        if (!text.isEmpty() && !text.equals(shared.name())) {
            throw FILE_NOT_FOUND.because("this link has only one file");
        }
        return shared;
    }
}
