package apidrive.api.signon;

import java.util.List;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.AccountLanguages;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.provider.Person;
import apidrive.directory.people.provider.Provider;
import apidrive.directory.people.provider.ProviderAccounts;
import apidrive.directory.people.provider.ProviderKind;
import apidrive.directory.people.provider.SignInRules;
import apidrive.http.Fields;
import apidrive.http.RequestLanguage;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/** Signs a browser in with OpenID Connect. */
@Path("/api/drive/sign-on")
@Produces(Format.JSON_TYPE)
public final class SignOnResource {
    private final Authenticator authenticator;
    private final OidcFlow flow;
    private final ProviderAccounts accounts;
    private final SignInRules rules;
    private final AccountLanguages languages;

    public SignOnResource(OidcFlow flow, ProviderAccounts accounts, SignInRules rules, AccountLanguages languages) {
        this.authenticator = flow.authenticator();
        this.flow = flow;
        this.accounts = accounts;
        this.rules = rules;
        this.languages = languages;
    }

    /** Returns the names of the providers that sign people in, and the one that the caller's account needs. */
    @GET
    public Document offer(@Context HttpServletRequest request) {
        List<SignInRules.State> active = rules.states().stream().filter(state -> !state.isOff()).toList();
        return new Document().with("Oidc", name(active, ProviderKind.OIDC))
                .with("Ldap", name(active, ProviderKind.LDAP))
                .with("IsOnlyWayIn", active.stream().anyMatch(SignInRules.State::isOnlyWayIn))
                .with("OwnProvider", authenticator.find(request).flatMap(Identity::account).flatMap(rules::providerOf)
                        .map(ProviderKind::text).orElse(null));
    }

    @POST
    @Consumes(Format.JSON_TYPE)
    public Response begin(Document body, @Context HttpServletRequest request) {
        return flow.begin(new Fields(body).only("RedirectUri").required("RedirectUri"), request);
    }

    /**
     * Opens a session with the parameters that the provider has added to the redirect URI. With {@code confirm}, the
     * browser keeps its session, which then has a {@link RecentSignIn}.
     */
    @POST
    @Path("complete")
    @Consumes(Format.JSON_TYPE)
    public Response complete(Document body, @QueryParam("confirm") boolean confirms,
            @Context HttpServletRequest request) {
        Provider provider = flow.provider();
        Person person = flow.complete(provider, body, request).person();
        Sessions.Device device = authenticator.device(request, Sessions.Kind.BROWSER);
        Account account = accounts.admit(provider, person, device.client());
        Sessions.Opened session = accounts.open(ProviderKind.OIDC, account, device);
        Response.ResponseBuilder answer = Response.noContent();
        if (confirms) {
            authenticator.renewSignIn(request, session);
        } else {
            languages.recordBrowser(account.id(), RequestLanguage.of(request));
            answer.header(HttpHeaders.SET_COOKIE, authenticator.sessionCookie(request, session, device));
        }
        return answer.header(HttpHeaders.SET_COOKIE, flow.cookie(request, "")).build();
    }

    private static String name(List<SignInRules.State> providers, ProviderKind kind) {
        return providers.stream().filter(state -> state.kind() == kind).map(SignInRules.State::name).findFirst()
                .orElse(null);
    }
}
