package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

import apidrive.common.wire.HeaderText;
import apidrive.directory.base.identity.FormerNames;
import apidrive.directory.base.path.FilePath;
import apidrive.http.FileUrl;
import apidrive.http.RequestPath;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Converts between URLs and paths. Scheme and host are ignored, because a proxy may have changed them.
 *
 * @param base   the path at which the client reaches WebDAV, without a slash at its end
 * @param toPath reads the decoded rest of a URL, after the base and a slash; throws MALFORMED
 * @param toText writes that rest
 */
public record DavUrls(String base, Function<String, FilePath> toPath, Function<FilePath, String> toText) {
    static final String PREFIX = "/dav";
    private static final Pattern ORIGIN_OR_QUERY = Pattern.compile("^(?i:https?)://[^/]*|\\?.*");

    /** The URLs whose first name is a space. On a port that serves only WebDAV, the prefix is optional. */
    static DavUrls of(HttpServletRequest http) {
        boolean hasPrefix = RequestPath.isIn(RequestPath.of(http), Set.of(PREFIX));
        return new DavUrls(http.getContextPath() + (hasPrefix ? PREFIX : ""), FileUrl::parseDecoded,
                path -> path.equals(DavTree.ROOT) ? "" : path.space() + "/" + path);
    }

    /** Returns URLs that accept former names. Answers have the name {@code sent}, which the request has used. */
    DavUrls with(FormerNames names, String sent) {
        String present = names.present(sent);
        return new DavUrls(base, toPath.andThen(names::present),
                path -> toText.apply(path.space().equals(present) ? new FilePath(sent, path.keys()) : path));
    }

    /** Returns the path in the request line. Throws MALFORMED. */
    public FilePath requestPath(HttpServletRequest http) {
        return toPath.apply(requestText(http));
    }

    /** Returns the decoded rest of the URL in the request line. Throws MALFORMED. */
    public String requestText(HttpServletRequest http) {
        return text(http.getRequestURI())
                .orElseThrow(() -> MALFORMED.because("write " + base + "/ without percent-encoding"));
    }

    /** Returns the decoded rest of the URL in the header Destination. Throws MALFORMED. */
    public String destinationText(HttpServletRequest http) {
        return Optional.ofNullable(http.getHeader("Destination")).map(HeaderText::decode)
                .flatMap(this::text)
                .orElseThrow(() -> MALFORMED.because("Destination must be a URL below " + base + "/"));
    }

    /** Returns the path of a URL; empty if it is not below the base. Throws MALFORMED. */
    Optional<FilePath> path(String url) {
        return text(url).map(toPath);
    }

    String href(FilePath path) {
        return href(toText.apply(path));
    }

    /** Returns the URL, without scheme and host, that has this decoded rest. */
    public String href(String text) {
        return base + "/" + FileUrl.encoded(text);
    }

    private Optional<String> text(String url) {
        String path = ORIGIN_OR_QUERY.matcher(url).replaceAll("")
                .replace("%40", "@").replace("%27", "'");  // the base may have a name
        return !RequestPath.isIn(path, Set.of(base)) ? Optional.empty()
                : Optional.of(FileUrl.decoded(path.substring(Math.min(path.length(), base.length() + 1))));
    }
}
