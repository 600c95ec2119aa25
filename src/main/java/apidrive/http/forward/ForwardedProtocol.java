package apidrive.http.forward;

import java.util.Map;
import java.util.function.BiFunction;

import apidrive.common.config.ProtocolName;
import apidrive.http.Answer;
import apidrive.http.RequestPath;
import apidrive.http.route.Protocol;
import apidrive.http.route.RouteTable;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Forwards a protocol's requests to the directory node. {@code protocol} still claims them and formats errors.
 *
 * @param headers returns the headers to set, given a request and its path
 */
public record ForwardedProtocol(Protocol protocol, DirectoryProxy proxy,
        BiFunction<HttpServletRequest, String, Map<String, String>> headers) implements Protocol {
    public ForwardedProtocol(Protocol protocol, DirectoryProxy proxy) {
        this(protocol, proxy, (request, path) -> Map.of());
    }

    @Override
    public ProtocolName name() {
        return protocol.name();
    }

    @Override
    public boolean claims(String method, String path) {
        return protocol.claims(method, path);
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest request) {
        return protocol.refusal(cause, request);
    }

    /** Adds the prefix of the protocol, such as {@code /sos}: no other protocol uses paths that begin with it. */
    @Override
    public Answer answer(HttpServletRequest request, String path) {
        String prefix = "/" + protocol.name().system();
        String sent = RequestPath.of(request);
        boolean hasPrefix = sent.startsWith(prefix + "/") || sent.equals(prefix) && claims(request.getMethod(), sent);
        try {
            return proxy.forward(request, RouteTable.of(name()), hasPrefix ? "" : prefix,
                    headers.apply(request, path));
        } catch (RuntimeException e) {
            return refusal(e, request);
        }
    }
}
