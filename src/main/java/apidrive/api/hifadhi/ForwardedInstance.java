package apidrive.api.hifadhi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;

import apidrive.api.auth.Forwarded;
import apidrive.api.forward.ForwardedProtocol;
import apidrive.api.http.Answer;
import apidrive.api.http.RequestPath;
import apidrive.api.route.Protocol;
import apidrive.config.HifadhiConfig;
import apidrive.config.ProtocolName;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;

/**
 * Forwards Hifadhi requests to the directory node. It adds a header with this node's address and instance name, so
 * that the directory node answers on behalf of this instance.
 *
 * @param instance empty to use the instance of the node with the directory
 */
record ForwardedInstance(ForwardedProtocol protocol, Optional<String> instance) implements Protocol {
    private static final String HEADER = "Apidrive-Instance";  // INSTANCE@ADDRESS, percent-encoded

    /** Returns the instance of the node that forwarded the request. */
    static Optional<String> instance(HttpServletRequest request) {
        return header(request).map(parts -> parts[0]).filter(HifadhiConfig::isInstanceName);
    }

    /** Returns the part of the client's URL between the scheme and {@code path}. */
    static String address(HttpServletRequest request, String path) {
        String whole = RequestPath.of(request);
        return header(request).map(parts -> parts[1]).orElseGet(() -> request.getHeader("Host")
                + request.getContextPath() + whole.substring(0, whole.length() - path.length()));
    }

    @Override
    public ProtocolName name() {
        return protocol.name();
    }

    @Override
    public boolean authenticatesItself() {
        return protocol.authenticatesItself();
    }

    @Override
    public boolean claims(String method, String path) {
        return protocol.claims(method, path);
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest request) {
        return protocol.refusal(cause, request);
    }

    @Override
    public Answer answer(HttpServletRequest request, String path) {
        String value = URLEncoder.encode(instance.orElse("") + "@" + address(request, path), UTF_8);
        return protocol.answer(new HttpServletRequestWrapper(request) {
            @Override
            public Enumeration<String> getHeaderNames() {
                List<String> names = Collections.list(super.getHeaderNames());
                names.add(HEADER);
                return Collections.enumeration(names);
            }

            @Override
            public Enumeration<String> getHeaders(String name) {
                return HEADER.equalsIgnoreCase(name) ? Collections.enumeration(List.of(value))
                        : super.getHeaders(name);
            }
        }, path);
    }

    private static Optional<String[]> header(HttpServletRequest request) {
        return Forwarded.of(request).map(verified -> request.getHeader(HEADER))
                .map(value -> URLDecoder.decode(value, UTF_8).split("@", 2));
    }
}
