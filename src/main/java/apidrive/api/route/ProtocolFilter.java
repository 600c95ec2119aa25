package apidrive.api.route;

import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import apidrive.api.auth.Authenticator;
import apidrive.api.http.Answer;
import apidrive.api.http.RequestDrainer;
import apidrive.api.http.RequestMetrics;
import apidrive.api.http.RequestPath;
import apidrive.api.http.StoreRateLimit;
import apidrive.config.NodeConfig;
import apidrive.config.ProtocolName;
import apidrive.config.PublicAccess;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Leads each request to the protocol that it is meant for: by the port it came in on, by its folder, else by who claims it. */
public final class ProtocolFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;

    /** A protocol, and what it is asked for. */
    private record Way(Protocol protocol, String path) {
    }

    /** Protocols that stand beside others, and the same by the folders of their systems. */
    private record Entrance(List<Protocol> protocols, Map<String, List<Protocol>> folders) {
        private Entrance(List<Protocol> protocols) {
            this(protocols, protocols.stream().collect(Collectors.groupingBy(protocol -> protocol.name().system())));
        }
    }

    private final transient Entrance open;
    private final transient Optional<Protocol> rest;
    private final transient Predicate<HttpServletRequest> isOurs;
    private final transient Map<Integer, Entrance> ports = new HashMap<>();
    private final transient Authenticator authenticator;
    private final transient RequestMetrics traffic;

    /**
     * Of {@code protocols} those are reached that the settings name, where they name them. A request that none of them
     * claims, and that is not this node's own by {@code isOurs}, the dtfc protocol refuses if it is open, as the original
     * refused unknown paths.
     */
    public ProtocolFilter(Collection<Protocol> protocols, NodeConfig.Protocols settings, Predicate<HttpServletRequest> isOurs,
            Authenticator authenticator, RequestMetrics traffic) {
        this.open = new Entrance(named(protocols, settings.open()));
        this.rest = open.protocols().stream().filter(protocol -> protocol.name() == ProtocolName.DTFC).findFirst();
        this.isOurs = isOurs;
        this.authenticator = authenticator;
        settings.ports().forEach((port, names) -> ports.put(port, new Entrance(named(protocols, names))));
        this.traffic = traffic;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (authenticator.publicAccess(request) == PublicAccess.NONE) {
            response.setHeader("Vary", "Authorization, Cookie");  // a shared cache must not answer other clients
        }
        String path = RequestPath.of(request);
        Entrance only = ports.get(request.getLocalPort());
        Optional<Way> way = only == null ? way(open, request.getMethod(), path).or(() -> refused(request, path))
                : way(only, request.getMethod(), path).or(() -> Optional.of(new Way(last(only.protocols()), path)));
        if (way.isEmpty()) {
            chain.doFilter(request, response);
        } else {
            answer(way.get(), request, response);
        }
    }

    private void answer(Way way, HttpServletRequest request, HttpServletResponse response) throws IOException {
        traffic.answer(request, response, () -> {
            Answer answer = answered(way, request);
            if (answer.status() >= HttpServletResponse.SC_BAD_REQUEST) {
                RequestDrainer.drain(request);
            }
            StoreRateLimit.fields(request).forEach(answer::with);
            return answer;
        });
    }

    private Answer answered(Way way, HttpServletRequest request) {
        try {
            if (!way.protocol().authenticatesItself()) {
                authenticator.requireSignInUnlessPublic(request);
            }
        } catch (RuntimeException e) {
            return way.protocol().refusal(e, request);
        }
        return way.protocol().answer(request, way.path());
    }

    private Optional<Way> refused(HttpServletRequest request, String path) {
        return isOurs.test(request) ? Optional.empty() : rest.map(protocol -> new Way(protocol, path));
    }

    /** Empty where the path is in no protocol's folder, and none claims it. */
    private static Optional<Way> way(Entrance entrance, String verb, String path) {
        int end = path.indexOf('/', 1);
        List<Protocol> within = end < 0 ? null : entrance.folders().get(path.substring(1, end));
        return within == null ? claimed(entrance.protocols(), verb, path)
                : claimed(within, verb, path.substring(end)).or(() -> Optional.of(new Way(last(within), path.substring(end))));
    }

    private static Optional<Way> claimed(List<Protocol> protocols, String verb, String path) {
        for (Protocol protocol : protocols) {  // every request to the node comes by here
            if (protocol.claims(verb, path)) {
                return Optional.of(new Way(protocol, path));
            }
        }
        return Optional.empty();
    }

    /** The protocol that refuses what no other of them claims. */
    private static Protocol last(List<Protocol> protocols) {
        return protocols.get(protocols.size() - 1);
    }

    private static List<Protocol> named(Collection<Protocol> protocols, Set<ProtocolName> names) {
        return protocols.stream().filter(protocol -> names.contains(protocol.name())).sorted(Comparator.comparing(Protocol::name)).toList();
    }
}
