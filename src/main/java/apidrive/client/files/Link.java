package apidrive.client.files;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.ServerUrl;

/**
 * A link to a file or folder, as the web pages and {@code share} give it.
 *
 * @param url      the route that returns the file, or the folder as a zip file
 * @param isShared whether it is a shared link, which may need a password but never a login
 */
public record Link(ServerUrl server, URI url, boolean isShared) {
    private static final Pattern START = Pattern.compile("(?i)https?://|[^/]+:\\d+/");
    private static final Pattern PARTS = Pattern.compile("(?<server>(?:\\w+://)?+[^?#]+?)/"
            + "(?<path>(?:view|drive)(?:/|/index\\.html)?|(?:s|api/drive/(?:object|files))/[^?#]+)"
            + "(?:\\?(?<query>[^#]*))?(?:#(?<fragment>.*))?");
    /** The URL fragments of {@code webapp/drive/address.js}. If there is no folder, the item is SPACE/PATH. */
    private static final Pattern DRIVE_FRAGMENT = Pattern.compile(
            "(?:files/(?<folder>[^?]+?)/?|[^?]*)(?:\\?(?:open|show)=(?<item>[^&]+))?");

    /** Whether the argument is a URL, and not the name of a local file. */
    public static boolean isLink(String text) {
        return START.matcher(text).lookingAt();
    }

    /** Returns one link, or one for each upload in {@code /view/#ID,ID}. Throws a {@link CommandFailure}. */
    public static List<Link> parse(String text) {
        Matcher parts = PARTS.matcher(text.strip().replace(" ", "%20"));
        if (!parts.matches()) {
            throw namesNoFile();
        }
        String path = parts.group("path");
        try {
            ServerUrl server = ServerUrl.parseArgument(parts.group("server"));
            String fragment = group(parts, "fragment");
            Stream<String> items = path.startsWith("view") ? Stream.of(fragment.split(",", -1)) : Stream.of(fragment);
            return items.distinct().map(item -> URI.create(server + "/" + route(path, group(parts, "query"), item)))
                    .map(url -> new Link(server, url, path.startsWith("s/"))).toList();
        } catch (IllegalArgumentException _) {
            throw namesNoFile();
        }
    }

    private static String route(String path, String query, String fragment) {
        if (path.startsWith("s/")) {  // may be a file or a folder; for a file, the server ignores "zip"
            return (fragment.isEmpty() ? path : path + "/" + fragment) + "?download&zip";
        }
        if (path.startsWith("api/")) {
            return download(path, query);
        }
        if (path.startsWith("drive")) {
            return download("api/drive/files/" + pathOnDrive(fragment), "");
        }
        if (!fragment.matches("[\\p{XDigit}-]+")) {
            throw namesNoFile();
        }
        return download("api/drive/object/" + fragment, "");
    }

    private static String download(String path, String query) {
        String parameter = path.endsWith("/") ? "zip" : "download";
        if (query.matches("(.*&)?" + parameter + "([=&].*)?")) {
            return path + "?" + query;
        }
        return path + "?" + parameter + (query.isEmpty() ? "" : "&" + query);
    }

    private static String pathOnDrive(String fragment) {
        Matcher view = DRIVE_FRAGMENT.matcher(fragment);
        if (!view.matches() || view.group("folder") == null && view.group("item") == null) {
            throw namesNoFile();
        }
        return (view.group("folder") == null ? "" : view.group("folder") + "/") + group(view, "item");
    }

    private static String group(Matcher matcher, String name) {
        return Objects.requireNonNullElse(matcher.group(name), "");
    }

    private static CommandFailure namesNoFile() {
        return new CommandFailure(ExitCode.USAGE, "it names no file or folder; copy all of it, and put it in quotes");
    }
}
