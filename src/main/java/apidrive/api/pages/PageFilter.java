package apidrive.api.pages;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.brand.Brand;
import apidrive.common.wire.Digest;
import apidrive.directory.features.policy.Policies;
import apidrive.http.RequestLanguage;
import apidrive.http.RequestPath;
import apidrive.http.route.Route;
import apidrive.http.route.RouteTable;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Serves the web pages and their assets with a content-based ETag, and adds security headers to every answer outside
 * the API. Later filters may override these headers.
 */
public final class PageFilter extends HttpFilter {
    /** Maps each library's URL path to its WebJar and the path in it. pom.xml selects these files for the WAR. */
    private static final Map<String, List<String>> LIBRARIES = Map.of(
            "/lib/js-sha256.js", List.of("js-sha256", "build/sha256.min.js"),
            "/lib/chart.js", List.of("chart.js", "dist/chart.umd.min.js"),
            "/lib/marked.js", List.of("marked", "lib/marked.esm.js"),
            "/lib/papaparse.js", List.of("papaparse", "papaparse.min.js"),
            // The default build of PDF.js runs only in the very latest browsers.
            "/lib/pdfjs/pdf.mjs", List.of("pdfjs-dist", "legacy/build/pdf.min.mjs"),
            "/lib/pdfjs/pdf.worker.mjs", List.of("pdfjs-dist", "legacy/build/pdf.worker.min.mjs"),
            "/lib/pdfjs/standard_fonts/", List.of("pdfjs-dist", "standard_fonts/"),
            "/lib/pdfjs/wasm/", List.of("pdfjs-dist", "wasm/"),  // has a JPEG 2000 decoder in JavaScript
            "/lib/pdfjs/cmaps/", List.of("pdfjs-dist", "cmaps/"));
    private static final String DOCS = "/docs/";
    private static final String LINKS = "/s/";
    private static final String LINK_PAGE = "/link/";
    /** The other paths of the original API Drive's home page. */
    private static final Pattern HOME = Pattern.compile("(?i)/home(/index)?/?");
    /** All paths of the start page. It offers public uploads, so a private drive shows the Files page instead. */
    private static final Pattern START = Pattern.compile("/|/index\\.html|" + HOME.pattern());
    private static final String FILES_PAGE = "drive/";
    private static final String POLICY = "Content-Security-Policy";
    private static final String NOT_FOUND = "/WEB-INF/not-found.html";
    private static final String DEFAULT_LOGO = "/shared/logo.svg";
    private static final Map<String, String> TYPES = Map.of("html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8", "js", "text/javascript; charset=utf-8", "svg", "image/svg+xml",
            "mjs", "text/javascript; charset=utf-8", "ttf", "font/ttf", "pfb", "application/octet-stream",
            "bcmap", "application/octet-stream", "png", "image/png", "webmanifest", "application/manifest+json");
    static final Map<String, String> SECURITY_HEADERS = Map.of(
            POLICY,
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:; "
                    + "media-src 'self' blob:; connect-src 'self' blob:; "  // previews of decrypted files
                    + "worker-src 'self'; font-src 'self'; manifest-src 'self'; frame-ancestors 'none'; "
                    + "base-uri 'none'; form-action 'self'",
            "X-Content-Type-Options", "nosniff",
            "Referrer-Policy", "no-referrer",
            "Cross-Origin-Opener-Policy", "same-origin",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Permissions-Policy", "camera=(), display-capture=(), geolocation=(), microphone=(), payment=(), usb=()");

    private final transient Policies policies;

    public PageFilter(Policies policies) {
        this.policies = policies;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String path = isLinkPage(request) ? LINK_PAGE : RequestPath.of(request);
        Route route = RouteTable.find(path);
        boolean isPage = route.server() == Route.Server.PAGE;
        if (!isPage && !route.equals(RouteTable.UNKNOWN)) {
            chain.doFilter(request, response);
            return;
        }
        SECURITY_HEADERS.forEach(response::setHeader);
        if (isRead(request) && START.matcher(path).matches() && policies.current().isPrivate()) {
            redirect(root(path) + FILES_PAGE, response);
            return;
        }
        if (isHome(request)) {
            sendHome(path, request, response);
            return;
        }
        boolean isFile = isRead(request) && isPage;
        if (isFile && path.equals(Brand.LOGO)) {
            sendLogo(request, response);
            return;
        }
        byte[] file = isFile ? render(path.endsWith("/") ? path + "index.html" : path, request) : null;
        if (file == null && isFile && read(path + "/index.html") != null) {
            redirect(path.substring(path.lastIndexOf('/') + 1) + '/', response);
        } else if (file == null && wantsPage(request)) {
            sendNotFound(path, request, response);
        } else if (file == null && isPage) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        } else if (file == null) {
            chain.doFilter(request, response);
        } else {
            send(file, type(path.endsWith("/") ? "html" : suffix(path)), request, response);
        }
    }

    /** The location is relative, because a proxy may have changed host and path. */
    private static void redirect(String location, HttpServletResponse response) {
        response.setStatus(HttpServletResponse.SC_FOUND);
        response.setHeader("Location", location);
    }

    /** Whether a browser is navigating to a shared link, and so gets the link page. Other clients get the file. */
    private static boolean isLinkPage(HttpServletRequest request) {
        String query = Objects.requireNonNullElse(request.getQueryString(), "");  // mail programs may add parameters
        return wantsPage(request) && RequestPath.of(request).matches(LINKS + "[^/]+")
                && !query.matches("(?s)(.*&)?(download|raw|info|zip|thumbnail|text)([=&].*)?");
    }

    private static boolean isHome(HttpServletRequest request) {
        return isRead(request) && HOME.matcher(RequestPath.of(request)).matches();
    }

    private static boolean isRead(HttpServletRequest request) {
        return request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
    }

    /** Browsers accept XHTML when a person opens an address; scripts and other clients do not ask for it. */
    public static boolean wantsPage(HttpServletRequest request) {
        return isRead(request)
                && Objects.requireNonNullElse(request.getHeader("Accept"), "").contains("application/xhtml+xml");
    }

    private static String suffix(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    private static String type(String suffix) {
        return TYPES.get(suffix);
    }

    /** Returns a file as this request gets it, or null. */
    private byte[] render(String path, HttpServletRequest request) throws IOException {
        if (path.equals(Site.MODULE)) {
            return site(request).module();
        }
        byte[] file = read(path);
        return file == null || path.startsWith(DOCS) ? file : site(request).apply(path, file);
    }

    private Site site(HttpServletRequest request) {
        return new Site(RequestLanguage.of(request), policies.brand().current());
    }

    /** Returns a file's bytes, or null. Not cached: files are small, and developers edit them while a node runs. */
    private byte[] read(String path) throws IOException {
        if (path.startsWith(DOCS)) {
            return Documentation.read(path).orElse(null);
        }
        if (!TYPES.containsKey(suffix(path)) || path.contains("..")) {
            return null;
        }
        try (InputStream in = open(path)) {
            byte[] file = in == null ? null : in.readAllBytes();
            return Icons.FILES.contains(path) ? Icons.fill(file) : file;
        }
    }

    /** Opens a file of a library or of the webapp; returns null if there is none. */
    private InputStream open(String path) throws IOException {
        String key = LIBRARIES.containsKey(path) ? path : path.substring(0, path.lastIndexOf('/') + 1);
        List<String> jarAndPath = LIBRARIES.get(key);
        return jarAndPath == null ? getServletContext().getResourceAsStream(path)
                : OwnResources.library(jarAndPath.get(0), jarAndPath.get(1) + path.substring(key.length()));
    }

    /**
     * Sends the 404 page. As on all pages, its links are relative, so they work behind a proxy that adds a prefix.
     */
    private void sendNotFound(String path, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        String page = new String(render(NOT_FOUND, request), StandardCharsets.UTF_8).replace("{root}", root(path));
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        response.setContentType(TYPES.get("html"));
        response.getOutputStream().write(page.getBytes(StandardCharsets.UTF_8));
    }

    /** Other sites may show the logo, because e-mails are read there. */
    private void sendLogo(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Optional<byte[]> own = policies.brand().current().logo();
        response.setHeader("Cross-Origin-Resource-Policy", "cross-origin");
        byte[] logo = own.isPresent() ? own.get() : read(DEFAULT_LOGO);
        send(logo, type(own.isPresent() ? "png" : "svg"), request, response);
    }

    /** Sends the start page at another path. A base element keeps its relative links working. */
    private void sendHome(String path, HttpServletRequest request, HttpServletResponse response) throws IOException {
        String page = new String(render("/index.html", request), StandardCharsets.UTF_8)
                .replace("<head>", "<head><base href=\"" + root(path) + "\">");
        response.setHeader(POLICY, SECURITY_HEADERS.get(POLICY).replace("base-uri 'none'", "base-uri 'self'"));
        send(page.getBytes(StandardCharsets.UTF_8), TYPES.get("html"), request, response);
    }

    /** Returns the URL of the start page, relative to {@code path}. */
    static String root(String path) {
        long depth = path.chars().filter(character -> character == '/').count() - 1;
        return "./" + "../".repeat((int) depth);
    }

    /** Sends a file, or 304 if the browser's copy is current. Browsers revalidate on every use. */
    private static void send(byte[] file, String type, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        String tag = '"' + Digest.of(file).toString() + '"';
        response.setHeader("ETag", tag);
        response.setHeader("Cache-Control", "no-cache");
        String known = request.getHeader("If-None-Match");
        if (known != null && Arrays.stream(known.split(",")).map(String::strip)
                .anyMatch(one -> one.equals("*") || one.equals(tag) || one.equals("W/" + tag))) {
            response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
            return;
        }
        response.setContentType(type);
        response.setContentLength(file.length);
        if (request.getMethod().equals("GET")) {
            response.getOutputStream().write(file);
        }
    }
}
