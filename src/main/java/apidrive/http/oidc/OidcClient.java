package apidrive.http.oidc;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.PROVIDER_FAILED;
import static apidrive.http.oidc.OidcHttp.quote;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.provider.Provider;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;

/**
 * The client of a provider whose metadata has just been read. Methods throw PROVIDER_FAILED if the provider is down or
 * its answer is not valid, and BUSY. None of them uses the database.
 */
public record OidcClient(OidcHttp http, Provider provider, OidcSettings settings, OIDCProviderMetadata metadata) {
    /** Reads the metadata, which must name exactly the issuer of the settings (OpenID Connect Discovery 1.0 §4.3). */
    public static OidcClient discover(OidcHttp http, Provider provider) {
        URI url = OidcSettings.discoveryUrl(provider.issuer());
        OIDCProviderMetadata metadata = parse(url + " is not the metadata of a provider", http.get(url),
                OidcAnswers::metadata);
        if (!metadata.getIssuer().getValue().equals(provider.issuer())) {
            throw PROVIDER_FAILED.because("the provider calls itself " + quote(metadata.getIssuer().getValue())
                    + ", but the settings have the issuer " + provider.issuer());
        }
        return new OidcClient(http, provider, OidcSettings.of(provider.settings()), metadata);
    }

    /** Begins a sign-in. Throws FORBIDDEN unless the settings have this redirect URI. */
    public Attempt begin(String redirectUri) {
        if (!settings.redirectUris().contains(redirectUri)) {
            throw FORBIDDEN.because("single sign-on is not set up for this address of the drive; use "
                    + settings.redirectUris().get(0));
        }
        return new Attempt(Secret.random(), provider.issuer(), redirectUri);
    }

    /** Returns the provider's page to which the browser goes. */
    public URI signInPage(Attempt attempt) {
        return request(attempt).build().toURI();
    }

    AuthenticationRequest.Builder request(Attempt attempt) {
        return new AuthenticationRequest.Builder(ResponseType.CODE, Scope.parse(settings.scopes()), clientId(),
                URI.create(attempt.redirectUri())).state(new State(attempt.state())).nonce(attempt.nonce())
                .codeChallenge(attempt.verifier(), CodeChallengeMethod.S256)
                .endpointURI(secure("authorization endpoint", metadata.getAuthorizationEndpointURI()));
    }

    /** Exchanges a code, and returns the claims of the validated ID token. User info adds those that it lacks. */
    public Claims complete(Attempt attempt, String code) {
        HTTPResponse answer = exchange(attempt, code);
        if (!answer.indicatesSuccess()) {
            throw PROVIDER_FAILED.because("the provider refuses the code: " + describe(answer));
        }
        OIDCTokens tokens = parse("the provider sends no valid tokens", answer, OidcAnswers::tokens);
        Claims claims = new Claims(validate(tokens.getIDToken(), attempt), settings.groupsClaim());
        if (claims.areComplete() || metadata.getUserInfoEndpointURI() == null) {
            return claims;
        }
        Map<String, Object> all = new HashMap<>(userInfo(tokens.getAccessToken()));
        if (!claims.values().get("sub").equals(all.get("sub"))) {  // OpenID Connect Core 1.0 §5.3.2
            throw PROVIDER_FAILED.because("the provider's user info is about another subject than its ID token");
        }
        all.putAll(claims.values());
        return new Claims(all, settings.groupsClaim());
    }

    HTTPResponse exchange(Attempt attempt, String code) {
        URI endpoint = secure("token endpoint", metadata.getTokenEndpointURI());
        AuthorizationCodeGrant grant = new AuthorizationCodeGrant(new AuthorizationCode(code),
                URI.create(attempt.redirectUri()), attempt.verifier());
        boolean takesBasic = Optional.ofNullable(metadata.getTokenEndpointAuthMethods())
                .map(methods -> methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)).orElse(true);
        return http.send(provider.secret().map(com.nimbusds.oauth2.sdk.auth.Secret::new)
                .map(secret -> takesBasic ? new ClientSecretBasic(clientId(), secret)
                        : new ClientSecretPost(clientId(), secret))
                .map(login -> new TokenRequest.Builder(endpoint, login, grant))
                .orElseGet(() -> new TokenRequest.Builder(endpoint, clientId(), grant)).build().toHTTPRequest());
    }

    JWKSet keys() {
        URI url = secure("address of its keys", metadata.getJWKSetURI());
        return parse(url + " is not a set of keys", http.get(url), OidcAnswers::keys);
    }

    /** Returns the status and the error of an answer (RFC 6749 §5.2). */
    static String describe(HTTPResponse answer) {
        ErrorObject error = ErrorObject.parse(answer);
        return error.getCode() == null ? "status " + answer.getStatusCode()
                : describe(error.getCode(), Optional.ofNullable(error.getDescription()));
    }

    /** Returns a provider's error for a message. */
    public static String describe(String error, Optional<String> description) {
        return quote(error + description.map(text -> " (" + text + ")").orElse(""));
    }

    /** Checks signature, issuer, audience, times and nonce (OpenID Connect Core 1.0 §3.1.3.7). */
    private Map<String, Object> validate(JWT token, Attempt attempt) {
        if (token == null) {
            throw PROVIDER_FAILED.because("the provider sends no ID token");
        }
        IDTokenValidator validator = new IDTokenValidator(metadata.getIssuer(), clientId(),
                new JWSVerificationKeySelector<>(JWSAlgorithm.Family.SIGNATURE, new ImmutableJWKSet<>(keys())), null);
        try {
            IDTokenClaimsSet claims = validator.validate(token, attempt.nonce());
            requireForThisClientNow(claims, Duration.ofSeconds(validator.getMaxClockSkew()));
            return claims.toJSONObject();
        } catch (BadJOSEException | JOSEException e) {
            throw PROVIDER_FAILED.because("the provider's ID token is not valid: " + quote(e.getMessage()), e);
        }
    }

    /** The library ignores {@code azp} (OpenID Connect Core 1.0 §2) and {@code nbf} (RFC 7519 §4.1.5). */
    private void requireForThisClientNow(IDTokenClaimsSet claims, Duration clockSkew) throws BadJOSEException {
        String party = claims.getStringClaim("azp");
        if (party != null && !party.equals(settings.clientId())) {
            throw new BadJOSEException("it was issued to another client (azp)");
        }
        Date notBefore = claims.getDateClaim("nbf");
        if (notBefore != null && notBefore.toInstant().isAfter(Instant.now().plus(clockSkew))) {
            throw new BadJOSEException("its validity begins in the future (nbf); check the clocks");
        }
    }

    private Map<String, Object> userInfo(AccessToken token) {
        HTTPResponse answer = http.send(new UserInfoRequest(
                secure("user info endpoint", metadata.getUserInfoEndpointURI()), token).toHTTPRequest());
        if (!answer.indicatesSuccess()) {
            throw PROVIDER_FAILED.because("the provider refuses the request for user info: " + describe(answer));
        }
        return parse("the provider's user info is not plain JSON", answer, HTTPResponse::getBodyAsJSONObject);
    }

    private ClientID clientId() {
        return new ClientID(settings.clientId());
    }

    /** A provider on another machine must not lead the node to ports of its own machine without TLS. */
    private URI secure(String endpoint, URI url) {
        return Optional.ofNullable(url).flatMap(given -> OidcSettings.secureUrl(given.toString()))
                .filter(given -> List.of("https", URI.create(provider.issuer()).getScheme())
                        .contains(given.getScheme()))
                .orElseThrow(() -> PROVIDER_FAILED.because("the provider's metadata has no " + endpoint
                        + " with https"));
    }

    private interface Parser<T> {
        T parse(HTTPResponse answer) throws ParseException, java.text.ParseException;
    }

    /** The message of the exception is not used, because it may quote a token. */
    private static <T> T parse(String failure, HTTPResponse answer, Parser<T> parser) {
        try {
            return parser.parse(answer);
        } catch (ParseException | java.text.ParseException | RuntimeException _) {  // some input throws unchecked
            throw PROVIDER_FAILED.because(failure);
        }
    }
}
