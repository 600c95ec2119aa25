package apidrive.legacy.cloudstrype;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.Optional;
import java.util.regex.Matcher;

import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.right.Caller;
import apidrive.http.Answer;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** A request that has matched a {@link Route}. Not thread-safe. */
public final class Call {
    private final HttpServletRequest request;
    private final Target target;
    private final Matcher path;
    private final Authenticator authenticator;
    private Identity identity;

    Call(HttpServletRequest request, Target target, Matcher path, Authenticator authenticator) {
        this.request = request;
        this.target = target;
        this.path = path;
        this.authenticator = authenticator;
    }

    public HttpServletRequest request() {
        return request;
    }

    /** Returns a group of the route's pattern, counted from 1; null if an optional group did not match. */
    public String group(int number) {
        return path.group(number);
    }

    /** Returns a parameter of the URL. Unlike the container's method, this never reads the body. */
    public Optional<String> query(String name) {
        return Optional.ofNullable(target.query().get(name));
    }

    /** Returns the client, which has no account if it uses a token of the node. Throws UNAUTHENTICATED. */
    public Identity identity() {
        if (identity == null) {
            identity = authenticator.require(request);
        }
        return identity;
    }

    /** Returns the client's account name, which is also its space's name. Throws FORBIDDEN if it has no account. */
    public String account() {
        identity().requireAccount();
        return identity().name();
    }

    /** Returns the client as a {@link Caller} for rights checks. */
    public Caller caller() {
        return authenticator.caller(request, Optional.of(identity()), Optional.empty());
    }

    /**
     * Throws FORBIDDEN for a cross-origin request. A form on another site could otherwise sign a browser in to the
     * attacker's account, or use the browser's IP address to register, request e-mails and cause lockouts.
     */
    public void requireSameOrigin() {
        if (AuthHeaders.isCrossOrigin(request)) {
            throw FORBIDDEN.because("a page of another site cannot do this");
        }
    }

    public Audit.Actor actor() {
        return authenticator.actor(identity(), request);
    }

    /** Answers 200 with a document, a list or a stream, as JSON or as a page. */
    public Answer ok(Object body) {
        return answer(HttpServletResponse.SC_OK, body);
    }

    /** Answers with a document, a list or a stream, as JSON or as a page. */
    public Answer answer(int status, Object body) {
        return Renderer.stream(Answer.of(status), body, request, target, authenticator.brand());
    }
}
