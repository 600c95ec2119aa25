package apidrive.api.signon;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.provider.Provider;
import apidrive.directory.people.provider.ProviderKind;
import apidrive.directory.people.provider.Providers;
import apidrive.http.Fields;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.oidc.Attempt;
import apidrive.http.oidc.Claims;
import apidrive.http.oidc.OidcClient;
import apidrive.http.oidc.OidcHttp;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/**
 * The way of a browser to the provider and back, for a sign-in and for an administrator's trial. Any node can end what
 * another has begun.
 *
 * @param signer signs the cookie, and nothing else
 */
public record OidcFlow(Authenticator authenticator, Providers providers, OidcHttp http, JwtSigner signer) {
    private static final String COOKIE = "apidrive_sign_on";
    private static final int MAX_CODE = 8_192;  // characters; those of Entra ID have about 1,500

    /** Returns the provider. Throws NOT_FOUND if it is not set up, or is turned off. */
    Provider provider() {
        return providers.findActive(ProviderKind.OIDC)
                .orElseThrow(() -> NOT_FOUND.because("single sign-on is not set up, or is turned off"));
    }

    /** Answers with the {@code Url} of the provider's page, and with the cookie that binds the attempt. */
    Response begin(String redirectUri, HttpServletRequest request) {
        OidcClient client = OidcClient.discover(http, provider());
        Attempt attempt = client.begin(redirectUri);
        return Response.ok(new Document().with("Url", client.signInPage(attempt).toString()))
                .header(HttpHeaders.SET_COOKIE, cookie(request, signer.sign(attempt.claims()).text())).build();
    }

    /** Returns the claims for the provider's answer. Throws MALFORMED, FORBIDDEN, PROVIDER_FAILED and BUSY. */
    Claims complete(Provider provider, Document body, HttpServletRequest request) {
        Fields answer = new Fields(body).only("State", "Code", "Issuer", "Error", "ErrorDescription");
        String state = answer.required("State");
        Attempt attempt = cookieClaims(request).map(Attempt::of)
                .filter(own -> Secret.areEqual(own.state(), state) && own.issuer().equals(provider.issuer()))
                .orElseThrow(() -> FORBIDDEN.because("this sign-in began in another browser or tab, or more than "
                        + JwtSigner.LIFETIME.toMinutes() + " minutes ago; try again"));
        if (!answer.text("Issuer").orElse(provider.issuer()).equals(provider.issuer())) {  // RFC 9207 §2.4
            throw FORBIDDEN.because("the answer comes from another issuer than " + provider.issuer());
        }
        if (answer.text("Error").isPresent()) {
            throw FORBIDDEN.because(provider.name() + " did not sign you in: "
                    + OidcClient.describe(answer.required("Error"), answer.text("ErrorDescription")));
        }
        String code = answer.text("Code").filter(text -> !text.isBlank() && text.length() <= MAX_CODE)
                .orElseThrow(() -> MALFORMED.because("Code must have 1 to " + MAX_CODE + " characters"));
        return OidcClient.discover(http, provider).complete(attempt, code);
    }

    /** Returns a Set-Cookie header for the attempt; an empty value ends it. */
    String cookie(HttpServletRequest request, String value) {
        return authenticator.cookie(request, COOKIE, value, "/api/");
    }

    private Optional<Document> cookieClaims(HttpServletRequest request) {
        return AuthHeaders.cookie(request, COOKIE).flatMap(signer::verify);
    }
}
