package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import apidrive.common.config.CloudConfig;
import apidrive.common.config.CloudConfig.Endpoint;
import apidrive.common.problem.ProblemException;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Gets tokens from one provider by the authorization code grant (RFC 6749 §4.1) with PKCE (RFC 7636). Tokens are the
 * secrets of a store. Methods throw STORE_UNAVAILABLE.
 */
record OAuthClient(Provider provider, CloudConfig.App app, CloudHttp http, InstantSource clock) {
    static final String ACCESS_TOKEN = "AccessToken";
    private static final String REFRESH_TOKEN = "RefreshToken";
    private static final String REFRESH_AT = "RefreshAt";
    private static final Duration MARGIN = Duration.ofMinutes(1);  // a token must not expire during an upload
    private static final long MAX_LIFETIME_SECONDS = 86_400;

    String url(Endpoint endpoint) {
        return Optional.ofNullable(app.urls().get(endpoint)).map(URI::toASCIIString).orElse(provider.url(endpoint));
    }

    /** Returns the provider's page that asks the user for consent. */
    URI consentPage(Authorization request) {
        Map<String, String> query = new HashMap<>(provider.offlineParameters());
        query.putAll(Map.of("response_type", "code", "client_id", app.clientId(), "redirect_uri",
                request.redirectUri(), "scope", app.scope().orElse(provider.scope()), "state", request.state(),
                "code_challenge", request.challenge(), "code_challenge_method", "S256"));
        return URI.create(url(Endpoint.AUTHORIZE) + "?" + CloudRequest.encode(query));
    }

    Map<String, String> redeem(Authorization request, String code) {
        Json answer = requestTokens(Map.of("grant_type", "authorization_code", "code", code, "redirect_uri",
                request.redirectUri(), "code_verifier", request.verifier()));
        if (answer.has("error", "invalid_grant")) {
            throw MALFORMED.because(provider.title() + " does not accept the code, or it was used before");
        }
        return tokens(answer, Optional.empty());
    }

    /** Returns new tokens. Some providers also replace the refresh token, and refuse the old one from then on. */
    Map<String, String> refresh(Map<String, String> tokens) {
        Json answer = requestTokens(Map.of("grant_type", "refresh_token", "refresh_token", tokens.get(REFRESH_TOKEN)));
        if (answer.has("error", "invalid_grant") || answer.has("error", "interaction_required")) {
            throw revoked();
        }
        return tokens(answer, Optional.of(tokens.get(REFRESH_TOKEN)));
    }

    boolean needsRefresh(Map<String, String> tokens) {
        return clock.instant().isAfter(Instant.parse(tokens.get(REFRESH_AT)));
    }

    ProblemException revoked() {
        return STORE_UNAVAILABLE.because(provider.title() + " no longer grants access; connect the account again");
    }

    private Json requestTokens(Map<String, String> grant) {
        Map<String, String> form = new HashMap<>(grant);
        form.put("client_id", app.clientId());
        form.put("client_secret", app.clientSecret());
        return Json.of(http.send(CloudRequest.of("POST", url(Endpoint.TOKEN))
                .withBody("application/x-www-form-urlencoded", CloudRequest.encode(form).getBytes(UTF_8))));
    }

    private Map<String, String> tokens(Json answer, Optional<String> oldRefreshToken) {
        CloudReply reply = answer.reply();
        if (answer.has("error", "invalid_client") || answer.has("error", "unauthorized_client")) {
            throw reply.failure("refuses the client id or secret of this node; ask an administrator");
        }
        if (reply.status() != HttpStatus.SC_OK) {
            throw reply.unexpected();
        }
        long seconds = Math.min(MAX_LIFETIME_SECONDS, answer.number("expires_in").orElse(MAX_LIFETIME_SECONDS));
        return Map.of(ACCESS_TOKEN, answer.required("access_token"),
                REFRESH_TOKEN, answer.text("refresh_token").or(() -> oldRefreshToken)
                        .orElseThrow(() -> reply.failure("sends no refresh token")),
                REFRESH_AT, clock.instant().plusSeconds(seconds).minus(MARGIN).toString());
    }
}
