package apidrive.legacy.cloudstrype.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import apidrive.common.wire.Document;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.credential.Application;
import apidrive.directory.people.credential.Applications;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Grants;
import apidrive.http.Answer;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.Route;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** The endpoints that applications call: token (RFC 6749 §3.2), revocation (RFC 7009), introspection (RFC 7662). */
public record ClientRoutes(Applications applications, Grants grants, Credentials credentials,
        Authenticator authenticator) {

    /** Answers an application that has authenticated itself. */
    private interface Endpoint {
        Answer answer(Call call, Input input, Application application);
    }

    public List<Route> routes() {
        return List.of(route("/oauth2/token", this::token), route("/oauth2/revoke_token", this::revoke),
                route("/oauth2/introspect", this::introspect));
    }

    private Route route(String path, Endpoint endpoint) {
        return Route.open("POST", path, call -> {
            Input input = Input.of(call);
            return authenticate(call.request(), input).map(application -> endpoint.answer(call, input, application))
                    .orElseGet(() -> call.answer(HttpServletResponse.SC_UNAUTHORIZED,
                            new Document().with("error", "invalid_client"))
                            .with("WWW-Authenticate", "Basic realm=\"oauth2\""))
                    .with("Pragma", "no-cache");
        });
    }

    private Optional<Application> authenticate(HttpServletRequest request, Input input) {
        String secret = AuthHeaders.basicPassword(request).map(ClientRoutes::decode)
                .or(() -> input.text("client_secret")).orElse("");
        return AuthHeaders.basicUser(request).map(ClientRoutes::decode).or(() -> input.text("client_id"))
                .flatMap(applications::find).filter(application -> application.accepts(secret));
    }

    /** Clients URL-encode their id and secret for Basic (RFC 6749 §2.3.1); some even encode "-" and "_". */
    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException _) {
            return text;  // matches no id or secret
        }
    }

    private Answer token(Call call, Input input, Application application) {
        return withField(call, input, "grant_type", type -> switch (type) {
            case "authorization_code" -> withField(call, input, "code",
                    code -> issue(call, grants.redeem(application, code, binding(input, application))));
            case "refresh_token" -> withField(call, input, "refresh_token",
                    token -> issue(call, grants.refresh(application, token)));
            default -> error(call, "unsupported_grant_type", "use authorization_code or refresh_token");
        });
    }

    /** Revokes the whole grant. An unknown token is not an error (RFC 7009 §2.2). */
    private Answer revoke(Call call, Input input, Application application) {
        return withField(call, input, "token", text -> {
            grants.findToken(application, text).map(Grants.Token::grant).ifPresent(grant -> credentials.revoke(
                    grant.identity().account(), grant.id(), authenticator.actor(grant.identity(), call.request())));
            return Answer.of(HttpServletResponse.SC_OK);
        });
    }

    private Answer introspect(Call call, Input input, Application application) {
        return withField(call, input, "token", text -> call.ok(grants.findToken(application, text)
                .map(token -> new Document().with("active", true).with("scope", token.grant().scope())
                        .with("exp", token.expiresAt().getEpochSecond()).with("client_id", application.id().toString())
                        .with("username", token.grant().identity().name()))
                .orElseGet(() -> new Document().with("active", false))));
    }

    private static Grants.Binding binding(Input input, Application application) {
        String challenge = input.text("code_verifier").map(Secret::sha256)
                .map(Base64.getUrlEncoder().withoutPadding()::encodeToString).orElse("");  // RFC 7636 §4.6
        return new Grants.Binding(input.text("redirect_uri").or(application::defaultRedirectUri).orElse(""),
                challenge);
    }

    private static Answer issue(Call call, Optional<Grants.Issued> issued) {
        return issued.map(tokens -> call.ok(new Document().with("access_token", tokens.accessToken().text())
                        .with("token_type", "Bearer").with("expires_in", JwtSigner.LIFETIME.toSeconds())
                        .with("refresh_token", tokens.refreshToken().text()).with("scope", tokens.scope())))
                .orElseGet(() -> error(call, "invalid_grant",
                        "the code or token is already used or expired, or redirect_uri or code_verifier is wrong"));
    }

    private static Answer withField(Call call, Input input, String name, Function<String, Answer> action) {
        return input.text(name).map(action).orElseGet(() -> error(call, "invalid_request", name + " is missing"));
    }

    private static Answer error(Call call, String code, String description) {
        return call.answer(HttpServletResponse.SC_BAD_REQUEST,
                new Document().with("error", code).with("error_description", description));
    }
}
