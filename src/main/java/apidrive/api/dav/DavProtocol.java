package apidrive.api.dav;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.io.IOException;
import java.util.Optional;

import apidrive.common.config.ProtocolName;
import apidrive.common.problem.ProblemException;
import apidrive.directory.account.Identity;
import apidrive.directory.dav.DeadProperties;
import apidrive.directory.dav.Locks;
import apidrive.directory.right.Caller;
import apidrive.http.Answer;
import apidrive.http.Drives;
import apidrive.http.KnownParameters;
import apidrive.http.ProblemAnswers;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.download.ObjectResponder;
import apidrive.http.route.Protocol;
import jakarta.servlet.http.HttpServletRequest;

/** Serves WebDAV. Anonymous clients can only read. Thread-safe. */
public final class DavProtocol implements Protocol {
    private final Drives drives;
    private final DavQueries queries;
    private final Authenticator authenticator;
    private final FileMethods files;
    private final LockMethods locks;
    private final Proppatch proppatch;

    public DavProtocol(Drives drives, DavQueries queries, ObjectResponder responder, Authenticator authenticator) {
        this.drives = drives;
        this.queries = queries;
        this.authenticator = authenticator;
        this.files = new FileMethods(queries.directory(), responder);
        this.locks = new LockMethods(new Locks(queries.directory()), files);
        this.proppatch = new Proppatch(new DeadProperties(queries.directory()));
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
            return Answer.of(200).with("DAV", "1, 2").with("MS-Author-Via", "DAV").with("Allow", DavRequest.METHODS);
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
        Authenticator.admitLimited(http);
        if (!AuthHeaders.isSafe(http)) {
            return dispatch(http, Optional.of(authenticator.require(http)));
        }
        boolean isRoot = DavUrls.requestPath(http).equals(DavTree.ROOT);
        return authenticator.run(http, !isRoot, identity -> dispatch(http, identity));
    }

    private Answer dispatch(HttpServletRequest http, Optional<Identity> identity) throws IOException {
        Caller caller = authenticator.caller(http, identity, Optional.empty());
        DavRequest request = new DavRequest(http, caller, drives, queries);
        // Clients send their password only after a 401.
        if (request.path().isPublic()) {
            authenticator.requireSignInUnlessPublic(http);
        } else if (identity.isEmpty() && request.tree().findVisible(request.path()).isEmpty()) {
            throw UNAUTHENTICATED.because("sign in with your name and an app password");
        }
        KnownParameters.require(http);
        request.requireIfHeader();
        try {
            return dispatch(request);
        } catch (ProblemException e) {
            throw caller.limit().explain(e);
        }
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
            default -> throw request.notAllowed("WebDAV has no such method");
        };
    }

    /** Offers only Basic, the one scheme with which file managers can send an app password. */
    private static Answer failure(Exception cause, HttpServletRequest http) {
        Answer answer = ProblemAnswers.of(cause, http);
        return answer.status() == UNAUTHENTICATED.status()
                ? answer.with("WWW-Authenticate", AuthHeaders.BASIC_CHALLENGE) : answer;
    }
}
