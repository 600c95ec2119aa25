package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.Set;

import apidrive.api.dav.DavUrls;
import apidrive.api.sync.SyncCall;
import apidrive.common.sql.Database;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.http.RequestPath;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;

/** A request of a signed-in person, with the tree that they see. Not thread-safe. */
public record TreeRequest(SyncCall call, PersonalTree tree, DavUrls urls) {
    static final String FILES = "/remote.php/dav/files";
    /** The address of the same tree that older apps and other WebDAV clients use. */
    static final String WITHOUT_NAME = "/remote.php/webdav";

    /** Checks the sign-in, and admits a limited credential. Throws like {@link SyncCall#caller}. */
    public static TreeRequest of(SyncCall call, Database database) {
        Authenticator.admitLimited(call.http());
        PersonalTree tree = new PersonalTree(database, call.caller());
        boolean hasName = !RequestPath.isIn(call.path(), Set.of(WITHOUT_NAME));
        String base = call.root() + (hasName ? FILES + "/" + tree.caller().name() : WITHOUT_NAME);
        return new TreeRequest(call, tree, new DavUrls(base, tree::resolve, path -> tree.pathOf(path).orElse("")));
    }

    public HttpServletRequest http() {
        return call.http();
    }

    /** Throws NOT_FOUND unless the path is below {@code route}, followed by the name of the signed-in person. */
    public void requireOwn(String route) {
        String own = route + "/" + tree.caller().name();
        if (!RequestPath.isIn(call.path(), Set.of(own))) {
            throw NOT_FOUND.because("your files are at " + call.root() + own + "/");
        }
    }
}
