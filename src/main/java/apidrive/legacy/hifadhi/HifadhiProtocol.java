package apidrive.legacy.hifadhi;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.config.HifadhiConfig;
import apidrive.common.config.ProtocolName;
import apidrive.common.config.SharedKey;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.UpperCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import apidrive.http.auth.Authenticator;
import apidrive.http.route.Protocol;
import jakarta.servlet.http.HttpServletRequest;

/** Finds the route of a request, checks the key, and writes errors as Hifadhi does. */
public final class HifadhiProtocol implements Protocol {
    private static final Pattern PATH = Pattern.compile("/api/v1/([^/]+)(/.*)?", Pattern.DOTALL);
    private static final Route LANDING_PAGE = new Route("GET", "", Route.Guard.PUBLIC, StatusRoutes::landingPage);

    private final Map<String, List<Route>> routes;
    private final HifadhiConfig config;
    private final Authenticator authenticator;
    private final RequestLog log;

    HifadhiProtocol(List<Route> routes, HifadhiConfig config, Authenticator authenticator, RequestLog log) {
        this.routes = routes.stream().collect(Collectors.groupingBy(Route::path));
        this.config = config;
        this.authenticator = authenticator;
        this.log = log;
    }

    /** Returns the method and path of each route, such as {@code POST store}. */
    public Stream<String> endpoints() {
        return routes.values().stream().flatMap(List::stream).map(route -> route.method() + " " + route.path());
    }

    @Override
    public ProtocolName name() {
        return ProtocolName.HIFADHI;
    }

    @Override
    public boolean claims(String method, String path) {
        Matcher parts = PATH.matcher(path);
        return parts.matches() ? routes.containsKey(parts.group(1)) || routes.containsKey(parts.group(1) + "/")
                : config.isHomePage() && path.equals("/");
    }

    @Override
    public Answer answer(HttpServletRequest http, String path) {
        Answer answer;
        try {
            answer = dispatch(http, path);
        } catch (IOException e) {
            answer = refusal(MALFORMED.because("the body is incomplete", e), http);
        } catch (RuntimeException e) {
            answer = refusal(e, http);
        }
        log.add(http.getMethod(), path, answer.status());
        return answer;
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest http) {
        Answer answer = cause instanceof HifadhiError refusal ? Answer.of(refusal.status())
                : ProblemAnswers.of(cause, http);
        boolean isForClient = cause instanceof HifadhiError || cause instanceof ProblemException;
        return Answers.withText(answer, isForClient ? Answers.escape(cause.getMessage()) : "Not available now");
    }

    private Answer dispatch(HttpServletRequest http, String path) throws IOException {
        // An original instance puts a client's file name into a URL that it calls with the key. A name with "%2F.."
        // could thus reach another route.
        boolean hasEncodedSlash = UpperCase.of(http.getRequestURI()).contains("%2F");
        List<Route> candidates = find(path).filter(_ -> !hasEncodedSlash)
                .orElseThrow(() -> new HifadhiError(404, "Not Found"));
        String method = http.getMethod().equals("HEAD") ? "GET" : http.getMethod();
        for (Route route : candidates) {
            if (route.method().equals(method)) {
                HifadhiRequest request = new HifadhiRequest(http, path, config.ownName(), authenticator);
                authorize(route, request);
                return route.handler().answer(request);
            }
        }
        Answer answer = method.equals("OPTIONS") ? Answers.ok("") : Answer.of(405).body(Format.JSON_TYPE,
                Format.JSON.write(new Document().with("detail", "Method \"" + method + "\" not allowed.")));
        return answer.with("Allow", candidates.stream().map(Route::method)
                .collect(Collectors.joining(", ", "", ", OPTIONS")));
    }

    private Optional<List<Route>> find(String path) {
        if (path.equals("/")) {
            return Optional.of(List.of(LANDING_PAGE));
        }
        Matcher parts = PATH.matcher(path);
        if (!parts.matches() || parts.group(2) != null && !parts.group(2).matches("/[^/]+")) {
            return Optional.empty();
        }
        return Optional.ofNullable(routes.get(parts.group(1) + (parts.group(2) == null ? "" : "/")));
    }

    private void authorize(Route route, HifadhiRequest request) {
        boolean hasKey = matches(config.key(), request)
                || route.guard() != Route.Guard.KEY && matches(config.password(), request);
        if (hasKey || route.guard() == Route.Guard.FILE) {
            return;
        }
        if (route.guard() == Route.Guard.PUBLIC) {
            authenticator.requireSignInUnlessPublic(request.http());
            return;
        }
        if (config.key().isEmpty()) {
            throw new HifadhiError(500, "SHARD_KEY is not defined in the enviroment variables");
        }
        if (request.header(ShardClient.KEY).isEmpty()) {
            throw MALFORMED.because("Missing Header SHARD-KEY ");
        }
        if (route.path().equals(ShardRoutes.LOOKUP)) {
            ShardRoutes.requireInstanceName(request);  // Hifadhi checks this parameter before it compares the key
        }
        throw new HifadhiError(401, "Denied");
    }

    private static boolean matches(Optional<SharedKey> secret, HifadhiRequest request) {
        return secret.flatMap(key -> request.header(ShardClient.KEY)
                .filter(sent -> MessageDigest.isEqual(sent.getBytes(UTF_8), key.bytes()))).isPresent();
    }
}
