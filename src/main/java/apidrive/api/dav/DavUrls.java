package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import apidrive.directory.FilePath;
import apidrive.http.FileUrl;
import apidrive.http.RequestPath;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Converts between URLs and paths. Scheme and host are ignored, because a proxy may have changed them.
 *
 * @param base the path at which the client reaches WebDAV, without a slash at its end
 */
record DavUrls(String base) {
    static final String PREFIX = "/dav";
    private static final Pattern ORIGIN_OR_QUERY = Pattern.compile("^(?i:https?)://[^/]*|\\?.*");

    /** On a port that serves only WebDAV, the prefix is optional. */
    static DavUrls of(HttpServletRequest http) {
        boolean hasPrefix = RequestPath.isIn(RequestPath.of(http), Set.of(PREFIX));
        return new DavUrls(http.getContextPath() + (hasPrefix ? PREFIX : ""));
    }

    /** Returns the path in the request line. Throws MALFORMED. */
    static FilePath requestPath(HttpServletRequest http) {
        return of(http).path(http.getRequestURI())
                .orElseThrow(() -> MALFORMED.because("write " + PREFIX + "/ without percent-encoding"));
    }

    /** Returns the path of a URL; empty if it is not below the base. Throws MALFORMED. */
    Optional<FilePath> path(String url) {
        String path = ORIGIN_OR_QUERY.matcher(url).replaceAll("");
        if (path.equals(base)) {
            return Optional.of(DavTree.ROOT);
        }
        return path.startsWith(base + "/") ? Optional.of(FileUrl.parse(path.substring(base.length() + 1)))
                : Optional.empty();
    }

    String href(FilePath path) {
        return base + "/" + (path.equals(DavTree.ROOT) ? "" : FileUrl.encoded(path.space() + "/" + path));
    }
}
