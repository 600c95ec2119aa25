package apidrive.http.route;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.common.config.NodeConfig;
import apidrive.common.config.ProtocolName;
import apidrive.common.text.LowerCase;
import apidrive.directory.features.policy.DrivePolicy;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.RequestPath;
import apidrive.http.auth.Authenticator;
import apidrive.http.limit.UploadRateLimit;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Routes each request to its protocol: by port, host name, signature or path prefix, or by its claims. */
public final class ProtocolFilter extends HttpFilter {
    private static final Pattern FORM = Pattern.compile("(?i)multipart/form-data");

    /** A protocol, and the request path without its prefix. */
    private record Match(Protocol protocol, String path) {
    }

    /** The protocols on one port, as a list and grouped by path prefix. */
    private record ProtocolGroup(List<Protocol> protocols, Map<String, List<Protocol>> byPrefix) {
        private ProtocolGroup(List<Protocol> protocols) {
            this(protocols, protocols.stream().collect(Collectors.groupingBy(protocol -> protocol.name().system())));
        }
    }

    private final transient List<Protocol> open;
    private final transient Map<List<String>, ProtocolGroup> sharedByOlderProtocols = new ConcurrentHashMap<>();
    private final transient Predicate<HttpServletRequest> wantsPage;
    private final transient Map<Integer, ProtocolGroup> ports = new HashMap<>();
    private final transient Map<String, ProtocolGroup> domains = new HashMap<>();
    private final transient Authenticator authenticator;
    private final transient RequestMetrics requestMetrics;

    /**
     * Serves the {@code protocols} that the settings and the policy enable; a dedicated port needs only the settings.
     * If no protocol claims a request and it has no row, the fallback protocol answers it. If {@code wantsPage}
     * accepts it, it gets the 404 page instead.
     */
    public ProtocolFilter(Collection<Protocol> protocols, NodeConfig.Protocols settings,
            Predicate<HttpServletRequest> wantsPage, Authenticator authenticator, RequestMetrics requestMetrics) {
        this.open = select(protocols, settings.open());
        this.wantsPage = wantsPage;
        settings.domains().forEach((domain, name) ->
                domains.put("." + domain, new ProtocolGroup(select(protocols, Set.of(name)))));
        this.authenticator = authenticator;
        settings.ports().forEach((port, names) -> ports.put(port, new ProtocolGroup(select(protocols, names))));
        this.requestMetrics = requestMetrics;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        boolean isSigned = RouteTable.isSignedForS3(request);
        if (isSigned || authenticator.policy().isPrivate()) {
            response.setHeader("Vary", "Origin, Authorization, Cookie");  // no cached answers for other clients
        }
        if (isSigned) {  // an object can have the URL of one of our pages, and some caches ignore Vary (RFC 9213)
            response.setHeader("CDN-Cache-Control", "no-store");
        }
        Optional<Match> match = match(request);
        if (match.isPresent()) {
            answer(match.get(), request, response);
        } else if (isSigned) {
            requestMetrics.answer(request, response,
                    () -> ProblemAnswers.refusal(NOT_FOUND.because("this address does not serve S3"), request));
        } else {
            chain.doFilter(request, response);
        }
    }

    /** Returns the row of the protocol that gets the request; if none does, the row of its path. */
    public Route route(HttpServletRequest request) {
        return match(request).map(match -> RouteTable.of(match.protocol().name()))
                .orElseGet(() -> RouteTable.of(request));
    }

    /**
     * Returns the row that chooses the class of a request. Unlike {@link #route}, it is {@link RouteTable#UNKNOWN}
     * if a protocol gets the request, or if its decoded and its literal path have different rows.
     */
    public Route routeForGate(HttpServletRequest request) {
        Route route = RouteTable.ofBothPaths(request);
        return route.equals(RouteTable.UNKNOWN) || match(request).isEmpty() ? route : RouteTable.UNKNOWN;
    }

    /** Returns a refusal in the format of the protocol that gets the request, or else of the native API. */
    public Answer refusal(RuntimeException cause, HttpServletRequest request) {
        return match(request).map(match -> match.protocol().refusal(cause, request))
                .orElseGet(() -> ProblemAnswers.refusal(cause, request));
    }

    private Optional<Match> match(HttpServletRequest request) {
        String path = RequestPath.of(request);
        ProtocolGroup dedicated = ports.getOrDefault(request.getLocalPort(), ofDomain(request));
        if (dedicated != null) {
            return match(dedicated, request.getMethod(), path)
                    .or(() -> Optional.of(new Match(last(dedicated.protocols()), path)));
        }
        return RouteTable.isSignedForS3(request) ? s3Match(path)
                : match(shared(), request.getMethod(), path).or(() -> fallbackMatch(request, path));
    }

    /** Returns the protocols of the request's host name; null if it is not a dedicated one. */
    private ProtocolGroup ofDomain(HttpServletRequest request) {
        return domains.keySet().stream().filter(end -> ("." + LowerCase.of(request.getServerName()))
                .endsWith(end)).findFirst().map(domains::get).orElse(null);
    }

    private void answer(Match match, HttpServletRequest request, HttpServletResponse response) throws IOException {
        requestMetrics.answer(request, response, () -> {
            Answer answer = dispatch(match, request);
            UploadRateLimit.fields(request).forEach(answer::with);
            return answer;
        });
    }

    private Answer dispatch(Match match, HttpServletRequest request) {
        try {
            if (RouteTable.of(match.protocol().name()).callers() == Route.Callers.PUBLIC) {
                authenticator.requireSignInUnlessPublic(request);
            }
        } catch (RuntimeException e) {
            return match.protocol().refusal(e, request);
        }
        return match.protocol().answer(request, match.path());
    }

    private Optional<Match> s3Match(String path) {
        return Optional.ofNullable(shared().byPrefix().get(ProtocolName.S3.system()))
                .map(s3 -> new Match(last(s3), path));
    }

    /** The signature of an S3 form is in its body, so S3 gets the forms that no other route takes. */
    private Optional<Match> fallbackMatch(HttpServletRequest request, String path) {
        if (!RouteTable.find(path).equals(RouteTable.UNKNOWN)) {
            return Optional.empty();
        }
        if (request.getMethod().equals("POST") && FORM.matcher(String.valueOf(request.getContentType())).lookingAt()) {
            return s3Match(path);
        }
        return wantsPage.test(request) ? Optional.empty()
                : shared().protocols().stream()
                        .filter(protocol -> RouteTable.of(protocol.name()).has(Route.Flag.FALLBACK)).findFirst()
                        .map(protocol -> new Match(protocol, path));
    }

    /** Returns the protocols of the ports that are not dedicated. */
    private ProtocolGroup shared() {
        DrivePolicy policy = authenticator.policy();
        return sharedByOlderProtocols.computeIfAbsent(policy.olderProtocols(), _ ->
                new ProtocolGroup(open.stream().filter(protocol -> policy.serves(protocol.name())).toList()));
    }

    /** Finds the protocol; empty if the path has no protocol's prefix, and no protocol claims it. */
    private static Optional<Match> match(ProtocolGroup group, String method, String path) {
        int end = path.indexOf('/', 1);
        List<Protocol> within = end < 0 ? null : group.byPrefix().get(path.substring(1, end));
        return within == null ? firstClaim(group.protocols(), method, path)
                : firstClaim(within, method, path.substring(end))
                .or(() -> Optional.of(new Match(last(within), path.substring(end))));
    }

    private static Optional<Match> firstClaim(List<Protocol> protocols, String method, String path) {
        for (Protocol protocol : protocols) {  // a plain loop, because this runs for every request
            if (protocol.claims(method, path)) {
                return Optional.of(new Match(protocol, path));
            }
        }
        return Optional.empty();
    }

    /** Returns the protocol that answers unclaimed requests. */
    private static Protocol last(List<Protocol> protocols) {
        return protocols.getLast();
    }

    private static List<Protocol> select(Collection<Protocol> protocols, Set<ProtocolName> names) {
        return protocols.stream().filter(protocol -> names.contains(protocol.name()))
                .sorted(Comparator.comparing(Protocol::name)).toList();
    }
}
