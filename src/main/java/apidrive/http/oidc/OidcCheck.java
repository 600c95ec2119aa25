package apidrive.http.oidc;

import static apidrive.common.problem.Problem.PROVIDER_FAILED;
import static apidrive.directory.people.provider.CheckStep.failed;
import static apidrive.directory.people.provider.CheckStep.passed;
import static apidrive.directory.people.provider.CheckStep.warning;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

import apidrive.common.problem.ProblemException;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.provider.CheckStep;
import apidrive.directory.people.provider.Group;
import apidrive.directory.people.provider.GroupRules;
import apidrive.directory.people.provider.Person;
import apidrive.directory.people.provider.Provider;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.Prompt;

/** Tests the settings of a provider as far as that is possible without a person, and explains a trial sign-in. */
public final class OidcCheck {
    private static final String ISSUER = "Issuer";
    private static final String KEYS = "Signing keys";
    private static final String CLIENT = "Client ID and secret";
    private static final String REDIRECT = "Redirect URI";
    private static final String GROUPS = "Groups";
    private static final String EMAIL = "E-mail address";
    private static final String ACCESS = "Access";
    /** The answers to a valid request that must show no page (OpenID Connect Core 1.0 §3.1.2.6). */
    private static final List<String> NEEDS_PERSON =
            List.of("login_required", "interaction_required", "consent_required", "account_selection_required");

    private OidcCheck() {
    }

    /** Returns the steps up to the first that has failed. Throws BUSY. */
    public static List<CheckStep> run(OidcHttp http, Provider provider) {
        OidcClient client;
        try {
            client = OidcClient.discover(http, provider);
        } catch (ProblemException e) {
            return List.of(failure(ISSUER, e));
        }
        List<CheckStep> steps = new ArrayList<>();
        steps.add(passed(ISSUER, "the provider answers at " + OidcSettings.discoveryUrl(provider.issuer())));
        add(steps, KEYS, () -> keys(client));
        add(steps, CLIENT, () -> credentials(client));
        client.settings().redirectUris().forEach(uri -> add(steps, REDIRECT, () -> redirect(client, uri)));
        return List.copyOf(steps);
    }

    /** Says what these claims would mean for a sign-in. Throws FORBIDDEN like {@link Claims#person}. */
    public static List<CheckStep> explain(Claims claims, GroupRules rules) {
        Person person = claims.person();
        return List.of(passed("Person", person.displayName().orElse(person.name()) + ", with the user name "
                        + person.name() + " and the subject " + person.subject()),
                person.email().map(address -> passed(EMAIL, "the provider sends " + address))
                        .orElseGet(() -> warning(EMAIL, (claims.isEmailUnverified()
                                ? "the provider has not verified the address" : "the provider sends no address")
                                + ", so the account gets none")),
                claims.groups().isPresent() ? passed(GROUPS, "the claim '" + claims.groupsClaim() + "' lists "
                        + (person.groups().isEmpty() ? "none" : String.join(", ", Group.names(person.groups()))))
                        : warning(GROUPS, "there is no claim '" + claims.groupsClaim() + "'; put this person into a "
                                + "group, and let the provider send groups. It sent "
                                + OidcHttp.quote(String.join(", ", new TreeSet<>(claims.values().keySet())))),
                access(person, rules));
    }

    private static CheckStep access(Person person, GroupRules rules) {
        if (!rules.admits(person.groups())) {
            return failed(ACCESS,
                    "this person is refused: the groups lack '" + rules.required().orElseThrow().name() + "'");
        }
        return passed(ACCESS, rules.appoints(person.groups()) ? "this person is an administrator"
                : "this person can sign in; the groups give no rights of an administrator");
    }

    private static void add(List<CheckStep> steps, String name, Supplier<CheckStep> step) {
        try {
            if (CheckStep.havePassed(steps)) {
                steps.add(step.get());
            }
        } catch (ProblemException e) {
            steps.add(failure(name, e));
        }
    }

    private static CheckStep failure(String name, ProblemException failure) {
        if (!PROVIDER_FAILED.matches(failure)) {
            throw failure;
        }
        return failed(name, failure.detail());
    }

    private static CheckStep keys(OidcClient client) {
        return client.keys().toPublicJWKSet().getKeys().stream()
                .anyMatch(key -> !KeyUse.ENCRYPTION.equals(key.getKeyUse()))
                ? passed(KEYS, "the provider publishes its keys")
                : failed(KEYS, "the provider publishes no key; let it sign ID tokens with RS256 or ES256");
    }

    /** A provider checks the client before the code, so it must refuse a random code for another reason. */
    private static CheckStep credentials(OidcClient client) {
        HTTPResponse answer = client.exchange(client.begin(client.settings().redirectUris().get(0)), Secret.random());
        String error = String.valueOf(ErrorObject.parse(answer).getCode());
        if (answer.getStatusCode() == HTTPResponse.SC_UNAUTHORIZED || error.endsWith("_client")) {
            return failed(CLIENT, "the provider does not know the client '" + client.settings().clientId() + "', or "
                    + (client.provider().secret().isPresent() ? "the secret is wrong: " : "it needs a secret: ")
                    + OidcClient.describe(answer));
        }
        if (answer.getStatusCode() >= HTTPResponse.SC_SERVER_ERROR) {
            return failed(CLIENT, "the provider's token endpoint has failed: " + OidcClient.describe(answer));
        }
        return error.equals("invalid_grant") ? passed(CLIENT, "the provider does not refuse them")
                : warning(CLIENT, "the answer does not tell (" + OidcClient.describe(answer) + "); try a sign-in");
    }

    /** A provider sends its errors only to a redirect URI that it knows (RFC 6749 §4.1.2.1). */
    private static CheckStep redirect(OidcClient client, String uri) {
        URI page = client.request(client.begin(uri)).prompt(new Prompt(Prompt.Type.NONE)).build().toURI();
        HTTPResponse answer = client.http().send(new HTTPRequest(HTTPRequest.Method.GET, page));
        String location = String.valueOf(answer.getHeaderValue("Location"));
        if (answer.getStatusCode() == HTTPResponse.SC_BAD_REQUEST) {
            return failed(REDIRECT, "the provider refuses " + uri + "; add it to the client's redirect URIs there");
        }
        if (!location.startsWith(uri + "?")) {
            return warning(REDIRECT, "the provider does not tell whether it knows " + uri + "; try a sign-in");
        }
        Map<String, List<String>> query = URLUtils.parseParameters(location.substring(uri.length() + 1));
        return first(query, "error").filter(error -> !NEEDS_PERSON.contains(error))
                .map(error -> failed("Request", "the provider refuses the scopes or the flow: "
                        + OidcClient.describe(error, first(query, "error_description"))))
                .orElseGet(() -> passed(REDIRECT, "the provider knows " + uri));
    }

    private static Optional<String> first(Map<String, List<String>> query, String name) {
        return query.getOrDefault(name, List.of()).stream().findFirst();
    }
}
