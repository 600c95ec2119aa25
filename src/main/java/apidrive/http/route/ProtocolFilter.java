package apidrive.http.route;

import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import apidrive.common.config.NodeConfig;
import apidrive.common.config.ProtocolName;
import apidrive.common.config.PublicAccess;
import apidrive.http.Answer;
import apidrive.http.RequestMetrics;
import apidrive.http.RequestPath;
import apidrive.http.auth.Authenticator;
import apidrive.http.limit.UploadRateLimit;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Routes each request to its protocol: by port, host name or path prefix, or to the first one that claims it. */
public final class ProtocolFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;

    /** A protocol, and the request path without its prefix. */
    private record Route(Protocol protocol, String path) {
    }

    /** The protocols on one port, as a list and grouped by path prefix. */
    private record ProtocolGroup(List<Protocol> protocols, Map<String, List<Protocol>> byPrefix) {
        private ProtocolGroup(List<Protocol> protocols) {
            this(protocols, protocols.stream().collect(Collectors.groupingBy(protocol -> protocol.name().system())));
        }
    }

    private final transient ProtocolGroup shared;
    private final transient Optional<Protocol> fallback;
    private final transient Predicate<HttpServletRequest> isNative;
    private final transient Map<Integer, ProtocolGroup> ports = new HashMap<>();
    private final transient Optional<String> s3Domain;
    private final transient ProtocolGroup s3;
    private final transient Authenticator authenticator;
    private final transient RequestMetrics requestMetrics;

    /**
     * Serves the {@code protocols} that the settings enable, on their configured ports. If no protocol claims a
     * request and {@code isNative} rejects it, the dtfc protocol (if enabled) answers it as dtfc answers unknown
     * paths.
     */
    public ProtocolFilter(Collection<Protocol> protocols, NodeConfig.Protocols settings,
            Predicate<HttpServletRequest> isNative, Authenticator authenticator, RequestMetrics requestMetrics) {
        this.shared = new ProtocolGroup(select(protocols, settings.open()));
        this.fallback = shared.protocols().stream()
                .filter(protocol -> protocol.name() == ProtocolName.DTFC).findFirst();
        this.isNative = isNative;
        this.s3Domain = settings.s3Domain();
        this.s3 = new ProtocolGroup(select(protocols, Set.of(ProtocolName.S3)));
        this.authenticator = authenticator;
        settings.ports().forEach((port, names) -> ports.put(port, new ProtocolGroup(select(protocols, names))));
        this.requestMetrics = requestMetrics;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (authenticator.publicAccess(request) == PublicAccess.NONE) {
            response.setHeader("Vary", "Origin, Authorization, Cookie");  // no cached answers for other clients
        }
        Optional<Route> route = route(request);
        if (route.isEmpty()) {
            chain.doFilter(request, response);
        } else {
            answer(route.get(), request, response);
        }
    }

    /** Whether any origin may write. Only Hifadhi and S3 allow this; their writes need a key. */
    public boolean isOpenToAllOrigins(HttpServletRequest request) {
        return route(request).map(route -> route.protocol().name())
                .filter(name -> name == ProtocolName.HIFADHI || name == ProtocolName.S3).isPresent();
    }

    private Optional<Route> route(HttpServletRequest request) {
        String path = RequestPath.of(request);
        ProtocolGroup dedicated = ports.getOrDefault(request.getLocalPort(), isS3Host(request) ? s3 : null);
        return dedicated == null ? route(shared, request.getMethod(), path).or(() -> fallbackRoute(request, path))
                : route(dedicated, request.getMethod(), path)
                        .or(() -> Optional.of(new Route(last(dedicated.protocols()), path)));
    }

    private boolean isS3Host(HttpServletRequest request) {
        return s3Domain.isPresent()
                && ("." + request.getServerName().toLowerCase(Locale.ROOT)).endsWith("." + s3Domain.get());
    }

    private void answer(Route route, HttpServletRequest request, HttpServletResponse response) throws IOException {
        requestMetrics.answer(request, response, () -> {
            Answer answer = dispatch(route, request);
            if (request.getMethod().equals("HEAD") && route.protocol().name() == ProtocolName.DTFC) {
                // The original dtfc does this too. Otherwise "curl -X HEAD" in its scripts would wait for a body.
                answer.without("Content-Length").with("Connection", "close");
            }
            UploadRateLimit.fields(request).forEach(answer::with);
            return answer;
        });
    }

    private Answer dispatch(Route route, HttpServletRequest request) {
        try {
            if (!route.protocol().authenticatesItself()) {
                authenticator.requireSignInUnlessPublic(request);
            }
        } catch (RuntimeException e) {
            return route.protocol().refusal(e, request);
        }
        return route.protocol().answer(request, route.path());
    }

    private Optional<Route> fallbackRoute(HttpServletRequest request, String path) {
        return isNative.test(request) ? Optional.empty() : fallback.map(protocol -> new Route(protocol, path));
    }

    /** Finds the route; empty if the path has no protocol's prefix, and no protocol claims it. */
    private static Optional<Route> route(ProtocolGroup group, String method, String path) {
        int end = path.indexOf('/', 1);
        List<Protocol> within = end < 0 ? null : group.byPrefix().get(path.substring(1, end));
        return within == null ? firstClaim(group.protocols(), method, path)
                : firstClaim(within, method, path.substring(end))
                .or(() -> Optional.of(new Route(last(within), path.substring(end))));
    }

    private static Optional<Route> firstClaim(List<Protocol> protocols, String method, String path) {
        for (Protocol protocol : protocols) {  // a plain loop, because this runs for every request
            if (protocol.claims(method, path)) {
                return Optional.of(new Route(protocol, path));
            }
        }
        return Optional.empty();
    }

    /** Returns the protocol that answers unclaimed requests. */
    private static Protocol last(List<Protocol> protocols) {
        return protocols.get(protocols.size() - 1);
    }

    private static List<Protocol> select(Collection<Protocol> protocols, Set<ProtocolName> names) {
        return protocols.stream().filter(protocol -> names.contains(protocol.name()))
                .sorted(Comparator.comparing(Protocol::name)).toList();
    }
}
