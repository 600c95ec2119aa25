package apidrive.http.auth;

import static apidrive.common.problem.Problem.WRONG_NETWORK_KEY;

import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;

import apidrive.common.config.PublicAccess;
import apidrive.common.wire.Document;
import apidrive.directory.account.Identity;
import apidrive.directory.secret.JwtSigner;
import apidrive.directory.secret.MasterKey;
import apidrive.directory.secret.Secret;
import apidrive.http.ProblemAnswers;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * The client's details that a node attaches to a forwarded request. They are sent as a JWT signed with the network
 * key, so clients cannot forge them. The JWT is valid for one method, path and query.
 *
 * @param client       address of the client
 * @param isSecure     whether the client uses TLS
 * @param publicAccess the setting of the forwarding node
 * @param identity     present if the client has a token or session of the forwarding node itself
 */
public record Forwarded(String client, boolean isSecure, PublicAccess publicAccess, Optional<Identity> identity) {
    public static final String HEADER = "Apidrive-Forwarded";

    public static JwtSigner signer(byte[] networkKey, InstantSource clock) {
        return new MasterKey(networkKey).signer("forwarded requests", clock);
    }

    /** Returns the details that {@link #verifier} checked; empty if the request came directly from the client. */
    public static Optional<Forwarded> of(HttpServletRequest request) {
        return Optional.ofNullable((Forwarded) request.getAttribute(HEADER));
    }

    /** Returns a filter that verifies the header. In an open network there is no signer, and the header is refused. */
    public static Filter verifier(Optional<JwtSigner> signer) {
        return (received, response, chain) -> {
            HttpServletRequest request = (HttpServletRequest) received;
            String header = request.getHeader(HEADER);
            if (header != null) {
                Optional<Document> claims = signer.flatMap(key -> key.verify(header)).filter(signed ->
                        signed.text("request").orElseThrow().equals(hash(request.getMethod(), target(request))));
                if (claims.isEmpty()) {
                    ProblemAnswers.refusal(
                            WRONG_NETWORK_KEY.because("the node that forwarded this request has another "
                            + "network key, its clock is more than " + JwtSigner.LIFETIME.toMinutes()
                            + " minutes behind, or a proxy changed the path"), request)
                            .write((HttpServletResponse) response);
                    return;
                }
                request.setAttribute(HEADER, read(claims.get()));
            }
            chain.doFilter(request, response);
        };
    }

    /** Returns the path below the context and the query, as the client sent them. */
    public static String target(HttpServletRequest request) {
        String query = Objects.requireNonNullElse(request.getQueryString(), "");
        return request.getRequestURI().substring(request.getContextPath().length())
                + (query.isEmpty() ? "" : "?" + query);
    }

    /** Returns the value of {@link #HEADER} for a request with this method and {@link #target}. */
    public String sign(JwtSigner signer, String method, String target) {
        return signer.sign(new Document().with("client", client).with("tls", isSecure)
                .with("request", hash(method, target))
                .with("access", publicAccess.name()).with("sub", identity.map(Identity::name).orElse(null))
                .with("admin", identity.filter(Identity::isAdministrator).isPresent())).text();
    }

    private static String hash(String method, String target) {
        return Secret.hash(method + " " + target);
    }

    private static Forwarded read(Document claims) {
        boolean isAdministrator = claims.get("admin", Boolean.class).orElseThrow();
        return new Forwarded(claims.text("client").orElseThrow(), claims.get("tls", Boolean.class).orElseThrow(),
                PublicAccess.valueOf(claims.text("access").orElseThrow()),
                claims.text("sub").map(name -> new Identity(name, Optional.empty(), isAdministrator)));
    }
}
