package apidrive.legacy.cloudstrype.oauth;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.directory.people.credential.Application;
import apidrive.directory.people.credential.Applications;
import apidrive.directory.people.credential.Grants;
import apidrive.legacy.cloudstrype.Input;

/** The request of an application for access (RFC 6749 §4.1.1). Its redirect URI is a registered one. */
record AuthorizationRequest(Application application, String redirectUri, Input input) {
    private static final int MAX_STATE_LENGTH = 2_000;  // percent-encoded; the container limits the size of headers

    /** Throws MALFORMED if the browser must not be redirected (RFC 6749 §4.1.2.1). */
    static AuthorizationRequest of(Input input, Applications applications) {
        Application application = input.text("client_id").flatMap(applications::find)
                .orElseThrow(() -> MALFORMED.because("this server does not know the app (client_id)"));
        String redirectUri = input.text("redirect_uri").or(application::defaultRedirectUri)
                .filter(application::redirectsTo)
                .orElseThrow(() -> MALFORMED.because("the app has not registered this address (redirect_uri)"));
        if (state(input).length() > MAX_STATE_LENGTH) {
            throw MALFORMED.because("the app's state is too long");
        }
        return new AuthorizationRequest(application, redirectUri, input);
    }

    List<String> scopes() {
        return Stream.of(input.text("scope").orElse("read write").strip().split(" +")).distinct().toList();
    }

    Grants.Binding binding() {
        return new Grants.Binding(redirectUri, input.text("code_challenge").orElse(""));
    }

    /** Returns the error code for the application; empty if the request is valid. */
    Optional<String> error() {
        if (!input.text("response_type").orElse("code").equals("code")) {
            return Optional.of("unsupported_response_type");
        }
        if (input.text("response_type").isEmpty() || !hasValidPkce()) {
            return Optional.of("invalid_request");
        }
        return ApplicationTokens.SCOPES.containsAll(scopes()) ? Optional.empty() : Optional.of("invalid_scope");
    }

    /** Returns the redirect URI with the application's state and one more parameter, which needs no encoding. */
    String location(String name, String value) {
        return redirectUri + (redirectUri.contains("?") ? "&" : "?") + name + "=" + value + state(input);
    }

    /** Only a client with a secret may omit PKCE (RFC 9700 §2.1.1). */
    private boolean hasValidPkce() {
        boolean isHashed = input.text("code_challenge_method").equals(Optional.of("S256"));
        return input.text("code_challenge").map(challenge -> isHashed && challenge.matches("[\\w-]{43}"))
                .orElse(application.hash().isPresent());
    }

    private static String state(Input input) {
        return input.text("state").map(state -> "&state=" + URLEncoder.encode(state, UTF_8)).orElse("");
    }
}
