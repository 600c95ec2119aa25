package apidrive.api.dav;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.io.IOException;
import java.util.Optional;

import apidrive.common.config.ProtocolName;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.credential.FileAddresses;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.route.Protocol;
import jakarta.servlet.http.HttpServletRequest;

/** Serves WebDAV. Anonymous clients can only read. Thread-safe. */
public final class DavProtocol implements Protocol {
    private final DavMethods methods;
    private final Authenticator authenticator;
    private final OneFile oneFile;

    public DavProtocol(DavMethods methods, Authenticator authenticator, FileAddresses addresses) {
        this.methods = methods;
        this.authenticator = authenticator;
        this.oneFile = new OneFile(methods, addresses, authenticator);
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
            return DavMethods.options();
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
        Optional<TokenText> secret = OneFile.secret(http);
        if (secret.isPresent()) {
            return oneFile.answer(http, secret.get());
        }
        Authenticator.admitLimited(http);
        if (!AuthHeaders.isSafe(http)) {
            return dispatch(http, Optional.of(authenticator.require(http)));
        }
        boolean isRoot = DavUrls.of(http).requestPath(http).equals(DavTree.ROOT);
        return authenticator.run(http, !isRoot, identity -> dispatch(http, identity));
    }

    private Answer dispatch(HttpServletRequest http, Optional<Identity> identity) throws IOException {
        Caller caller = authenticator.caller(http, identity, Optional.empty());
        DavUrls plain = DavUrls.of(http);
        DavUrls urls = plain.with(Authenticator.formerNames(http), plain.requestPath(http).space());
        DavRequest request = methods.request(http, caller, urls, urls.requestPath(http));
        // Clients send their password only after a 401.
        if (request.path().isPublic()) {
            authenticator.requireSignInUnlessPublic(http);
        } else if (identity.isEmpty() && request.tree().findVisible(request.path()).isEmpty()) {
            throw UNAUTHENTICATED.because("sign in with your name and an app password");
        }
        return methods.answer(request);
    }

    /** Offers only Basic, the one scheme with which file managers can send an app password. */
    private static Answer failure(Exception cause, HttpServletRequest http) {
        Answer answer = ProblemAnswers.of(cause, http);
        return answer.status() == UNAUTHENTICATED.status()
                ? answer.with("WWW-Authenticate", AuthHeaders.BASIC_CHALLENGE) : answer;
    }
}
