package apidrive.api.dav;

import static apidrive.common.problem.Problem.METHOD_NOT_ALLOWED;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.config.ProtocolName;
import apidrive.common.problem.ProblemException;
import apidrive.directory.Directory;
import apidrive.directory.Listing;
import apidrive.directory.Spaces;
import apidrive.directory.Trash;
import apidrive.directory.account.Identity;
import apidrive.directory.dav.DeadProperties;
import apidrive.directory.dav.Locks;
import apidrive.directory.dav.Resources;
import apidrive.directory.share.Shares;
import apidrive.drive.Files;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.download.ObjectResponder;
import apidrive.http.forward.DirectoryProxy;
import apidrive.http.forward.ForwardedProtocol;
import apidrive.http.limit.UploadRateLimit;
import apidrive.http.route.Protocol;
import jakarta.servlet.http.HttpServletRequest;

/** Serves WebDAV. Anonymous clients can only read. Thread-safe. */
public final class DavProtocol implements Protocol {
    private static final String METHODS =
            "OPTIONS, GET, HEAD, PUT, DELETE, MKCOL, COPY, MOVE, PROPFIND, PROPPATCH, LOCK, UNLOCK";

    /** The objects that the protocol calls. */
    public record Parts(Files files, Directory directory, Listing listing, Resources resources, Trash trash,
            Spaces spaces, Shares shares, ObjectResponder responder, WriteConcern writeConcern,
            UploadRateLimit rateLimit, Authenticator authenticator) {
    }

    private final Parts parts;
    private final FileMethods files;
    private final LockMethods locks;
    private final Proppatch proppatch;

    public DavProtocol(Parts parts) {
        this.parts = parts;
        this.files = new FileMethods(parts);
        this.locks = new LockMethods(new Locks(parts.directory()), files);
        this.proppatch = new Proppatch(new DeadProperties(parts.directory()));
    }

    /** Returns this protocol for a node without the directory. */
    public Protocol forwardedTo(DirectoryProxy proxy) {
        return new ForwardedProtocol(this, proxy,
                (request, path) -> Map.of(DavUrls.BASE_HEADER, DavUrls.of(request).base()));
    }

    @Override
    public ProtocolName name() {
        return ProtocolName.DAV;
    }

    /** Windows requests {@code /dav} without a slash. {@code PUT /dav} is a dtfc upload. */
    @Override
    public boolean claims(String method, String path) {
        return path.equals(DavUrls.PREFIX) && !method.equals("PUT");
    }

    @Override
    public Answer answer(HttpServletRequest http, String path) {
        if (http.getMethod().equals("OPTIONS")) {
            // Office asks before it signs in, and opens files read-only unless it gets both headers.
            return Answer.of(200).with("DAV", "1, 2").with("MS-Author-Via", "DAV").with("Allow", METHODS);
        }
        try {
            return authenticateAndDispatch(http).with("Cache-Control", "private, no-cache, no-transform");
        } catch (IOException | RuntimeException e) {
            return failure(e, http);
        }
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest http) {
        return failure(cause, http);
    }

    private Answer authenticateAndDispatch(HttpServletRequest http) throws IOException {
        Authenticator authenticator = parts.authenticator();
        Optional<Identity> identity = AuthHeaders.isSafe(http) ? authenticator.find(http)
                : Optional.of(authenticator.require(http));
        DavRequest request = new DavRequest(http, authenticator.caller(http, identity, Optional.empty()), parts);
        // Clients send their password only after a 401.
        if (request.path().isPublic()) {
            authenticator.requireSignInUnlessPublic(http);
        } else if (identity.isEmpty() && request.tree().findVisible(request.path()).isEmpty()) {
            throw UNAUTHENTICATED.because("sign in with your name and an app password");
        }
        request.requireIfHeader();
        return dispatch(request);
    }

    private Answer dispatch(DavRequest request) throws IOException {
        return switch (request.http().getMethod()) {
            case "GET", "HEAD" -> files.get(request);
            case "PUT" -> files.put(request);
            case "MKCOL" -> files.createFolder(request);
            case "DELETE" -> files.delete(request);
            case "COPY" -> files.transfer(request, false);
            case "MOVE" -> files.transfer(request, true);
            case "PROPFIND" -> new Propfind(request).answer();
            case "PROPPATCH" -> proppatch.answer(request);
            case "LOCK" -> locks.lock(request);
            case "UNLOCK" -> locks.unlock(request);
            default -> throw notAllowed(request, "WebDAV has no such method");
        };
    }

    static ProblemException notAllowed(DavRequest request, String detail) {
        return METHOD_NOT_ALLOWED.because(detail).with("Allow", Stream.of(METHODS.split(", "))
                .filter(method -> !method.equals(request.http().getMethod())).collect(Collectors.joining(", ")));
    }

    /** Offers only Basic, the one scheme with which file managers can send an app password. */
    private static Answer failure(Exception cause, HttpServletRequest http) {
        Answer answer = ProblemAnswers.of(cause, http);
        return answer.status() == UNAUTHENTICATED.status()
                ? answer.with("WWW-Authenticate", AuthHeaders.BASIC_CHALLENGE) : answer;
    }
}
