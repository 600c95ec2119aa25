package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.dav.DavUrls;
import apidrive.api.sync.FileIds;
import apidrive.api.sync.SyncCall;
import apidrive.common.sql.Database;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.FileUrl;
import apidrive.http.RequestPath;
import apidrive.http.auth.Authenticator;
import com.google.common.primitives.Longs;
import jakarta.servlet.http.HttpServletRequest;

/**
 * A request of a signed-in person, with the tree that they see. Not thread-safe.
 *
 * @param user the person's name as the URL has it; if it has none, as the app knows it
 */
public record TreeRequest(SyncCall call, PersonalTree tree, DavUrls urls, String user) {
    private static final Pattern NAME_IN_PATH = Pattern.compile("/remote\\.php/dav/[^/]+/([^/]+)");
    static final String FILES = "/remote.php/dav/files";
    /** The address of the same tree that older apps and other WebDAV clients use. */
    static final String WITHOUT_NAME = "/remote.php/webdav";

    /** Checks the sign-in, and admits a limited credential. Throws like {@link SyncCall#caller}. */
    public static TreeRequest of(SyncCall call, Database database) {
        Authenticator.admitLimited(call.http());
        PersonalTree tree = new PersonalTree(database, call.caller(), SyncCall.isFromDesktop(call.http()));
        boolean hasName = !RequestPath.isIn(call.path(), Set.of(WITHOUT_NAME));
        Matcher sent = NAME_IN_PATH.matcher(call.path());
        String user = sent.lookingAt() && call.isNameOf(tree.caller(), sent.group(1)) ? sent.group(1)
                : call.knownName(tree.caller().name());
        String base = hasName ? url(call, FILES, user) : call.root() + WITHOUT_NAME;
        return new TreeRequest(call, tree, new DavUrls(base, tree::resolve, path -> tree.pathOf(path).orElse("")),
                user);
    }

    public HttpServletRequest http() {
        return call.http();
    }

    /** Throws NOT_FOUND unless the path is below {@code route}, followed by the name of the signed-in person. */
    public void requireOwn(String route) {
        if (!RequestPath.isIn(call.path(), Set.of(route + "/" + user))) {
            throw NOT_FOUND.because("your files are at " + ownUrl(route) + "/");
        }
    }

    /** Returns what follows a route and the person's name in the path. Throws like {@link #requireOwn}. */
    String below(String route) {
        requireOwn(route);
        return call.path().substring((route + "/" + user).length());
    }

    /** Returns the URLs in one of the person's folders below a route. */
    DavUrls urlsBelow(String route, String folder) {
        return new DavUrls(ownUrl(route) + "/" + folder, urls.toPath(), urls.toText());
    }

    /** Returns the file or folder with a plain or {@linkplain FileIds long} id. Throws FILE_NOT_FOUND. */
    TreeEntry entryWithId(String id) {
        return Optional.ofNullable(Longs.tryParse(FileIds.withoutDrive(id))).flatMap(tree::findById)
                .orElseThrow(() -> FILE_NOT_FOUND.because("no file or folder has this id"));
    }

    /** Returns the URL of the person's folder below a route, without scheme, host and a slash at its end. */
    String ownUrl(String route) {
        return url(call, route, user);
    }

    private static String url(SyncCall call, String route, String user) {
        return call.root() + route + "/" + FileUrl.encoded(user).replace("%40", "@").replace("%27", "'");
    }
}
