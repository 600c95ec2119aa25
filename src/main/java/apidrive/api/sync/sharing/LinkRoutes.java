package apidrive.api.sync.sharing;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.io.IOException;
import java.util.Map;

import apidrive.api.files.LinkDav;
import apidrive.api.files.LinkHandler;
import apidrive.api.pages.PageFilter;
import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.directory.base.path.FilePath;
import apidrive.http.Answer;
import apidrive.http.ContentNegotiation;
import apidrive.http.FileUrl;
import apidrive.http.auth.AuthHeaders;
import jakarta.servlet.http.HttpServletRequest;

/** Nextcloud's addresses of a shared link, which people have in scripts and WebDAV clients. */
public record LinkRoutes(LinkHandler links, LinkDav dav) implements SyncRoutes {
    private static final String PAGE = "/index.php/s";
    /** The secret of the link is the user name. */
    private static final String WEBDAV = "/public.php/webdav";
    /** The secret follows in the path. */
    private static final String FILES = "/public.php/dav/files";

    @Override
    public Map<String, Route> routes() {
        return Map.of(PAGE + "/*", this::page, WEBDAV + "/*", this::webdav, FILES + "/*", this::webdav);
    }

    /** A browser goes to {@code /s/}, for which it has its cookie. A script may not follow redirects. */
    private Answer page(SyncCall call) throws IOException {
        call.requireMethod("GET", "HEAD");
        HttpServletRequest http = call.http();
        String route = call.root().substring(http.getContextPath().length()) + PAGE;
        FilePath inLink = FileUrl.path(http, route);
        if (inLink.isTop() || PageFilter.wantsPage(http)) {
            String rest = FileUrl.encoded(inLink.space() + (inLink.isTop() ? "" : "/" + inLink));
            return Answer.of(303).with("Location", http.getContextPath() + "/s/" + rest
                    + (http.getQueryString() == null ? "" : "?" + http.getQueryString()));
        }
        ContentNegotiation.negotiate(http);
        return links.answer(http, route);
    }

    private Answer webdav(SyncCall call) throws IOException {
        HttpServletRequest http = call.http();
        if (http.getMethod().equals("OPTIONS")) {
            return LinkDav.options();
        }
        if (call.path().startsWith(WEBDAV)) {
            return dav.answer(http, call.root() + WEBDAV, AuthHeaders.basicUser(http).orElseThrow(() ->
                    UNAUTHENTICATED.because("give the last part of the link as the user name")));
        }
        String secret = FileUrl.path(http, call.root().substring(http.getContextPath().length()) + FILES).space();
        return dav.answer(http, call.root() + FILES + "/" + secret, secret);
    }
}
