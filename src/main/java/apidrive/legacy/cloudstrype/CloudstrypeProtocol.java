package apidrive.legacy.cloudstrype;

import static apidrive.common.problem.Problem.METHOD_NOT_ALLOWED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.config.ProtocolName;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.route.Protocol;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Answers each request with the first route that matches its method and path. Thread-safe.
 *
 * @param prefixes matches the start of every path of these routes; must not match other protocols' paths
 */
public record CloudstrypeProtocol(ProtocolName name, Pattern prefixes, List<Route> routes, Authenticator authenticator)
        implements Protocol {

    private static final String PATH = CloudstrypeProtocol.class.getName();

    /** Returns the path that a route has matched; empty for requests of other protocols. */
    public static Optional<String> matchedPath(HttpServletRequest request) {
        return Optional.ofNullable((String) request.getAttribute(PATH));
    }

    @Override
    public boolean claims(String method, String path) {
        return prefixes.matcher(path).lookingAt();
    }

    @Override
    public Answer answer(HttpServletRequest request, String path) {
        try {
            return dispatch(request, Target.of(request));
        } catch (IOException | RuntimeException e) {
            return failure(e, request);
        }
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest request) {
        return failure(cause, request);
    }

    private Answer dispatch(HttpServletRequest request, Target target) throws IOException {
        if (!target.format().map(Renderer.FORMATS::contains).orElse(true)) {
            throw NOT_FOUND.because("the formats are json, html and api");
        }
        Set<String> allowed = new LinkedHashSet<>();
        for (Route route : routes) {
            Matcher path = route.path().matcher(target.path());
            if (!path.matches()) {
                continue;
            }
            if (route.methods().contains(request.getMethod())) {
                request.setAttribute(PATH, target.path());
                Call call = new Call(request, target, path, authenticator);
                if (route.admitsLimited()) {
                    Authenticator.admitLimited(request);
                }
                if (route.needsSignIn()) {
                    call.identity();
                }
                return route.handler().answer(call);
            }
            allowed.addAll(route.methods());
        }
        return withoutRoute(request.getMethod(), allowed);
    }

    private static Answer withoutRoute(String method, Set<String> allowed) {
        if (allowed.isEmpty()) {
            throw NOT_FOUND.because("Not found.");
        }
        String allow = String.join(", ", allowed) + ", OPTIONS";
        if (!method.equals("OPTIONS")) {
            throw METHOD_NOT_ALLOWED.because("Method \"" + method + "\" not allowed.").with("Allow", allow);
        }
        return Answer.of(HttpServletResponse.SC_OK).with("Allow", allow);
    }

    private Answer failure(Exception thrown, HttpServletRequest request) {
        Target target;
        try {
            target = Target.of(request);
        } catch (ProblemException e) {
            return Renderer.json(Answer.of(e.problem().status()), new Document().with("detail", e.detail()));
        }
        if (thrown instanceof InvalidField invalid) {
            return Renderer.render(Answer.of(HttpServletResponse.SC_BAD_REQUEST), invalid.document(), request, target,
                    authenticator.brand());
        }
        Answer answer = ProblemAnswers.of(thrown, request);
        if (answer.status() == HttpServletResponse.SC_UNAUTHORIZED) {
            answer = target.isFirstGeneration() ? Answer.of(HttpServletResponse.SC_FORBIDDEN)
                    : answer.with("WWW-Authenticate", AuthHeaders.BEARER_CHALLENGE);
        }
        String detail = thrown instanceof ProblemException problem ? problem.detail() : "the request failed";
        return Renderer.render(answer, new Document().with("detail", detail), request, target, authenticator.brand());
    }
}
