package apidrive.api.accounts;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.net.URI;
import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.account.AccessTokens;
import apidrive.directory.account.Account;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.Audit;
import apidrive.directory.account.Credentials;
import apidrive.directory.account.Identity;
import apidrive.directory.account.Passwords;
import apidrive.directory.account.Sessions;
import apidrive.directory.origin.Reviews;
import apidrive.directory.secret.JwtSigner;
import apidrive.http.Fields;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/** Signs browsers and programs in and out. */
@Path("/api/drive")
@Produces(Format.JSON_TYPE)
public final class SignInResource {
    private final Authenticator authenticator;
    private final Accounts accounts;
    private final Passwords passwords;
    private final Sessions sessions;
    private final Credentials credentials;
    private final Reviews reviews;
    private final AccessTokens jwts;

    public SignInResource(Authenticator authenticator, Accounts accounts, Passwords passwords, Sessions sessions,
            Credentials credentials, Reviews reviews, AccessTokens jwts) {
        this.authenticator = authenticator;
        this.accounts = accounts;
        this.passwords = passwords;
        this.sessions = sessions;
        this.credentials = credentials;
        this.reviews = reviews;
        this.jwts = jwts;
    }

    /** Returns who is signed in, and what clients may do without signing in. */
    @GET
    @Path("session")
    public Document session(@Context HttpServletRequest request) {
        return describe(authenticator.find(request), AuthHeaders.cookie(request, AuthHeaders.SESSION), request);
    }

    @POST
    @Path("session")
    @Consumes(Format.JSON_TYPE)
    public Response signIn(Document body, @Context HttpServletRequest request) {
        return signedIn(open(new Fields(body), authenticator.device(request, Sessions.Kind.BROWSER)), request);
    }

    /** Ends the client's session, or revokes the account token that it sent. */
    @DELETE
    @Path("session")
    public Response signOut(@Context HttpServletRequest request) {
        Authenticator.admitLimited(request);
        Identity identity = authenticator.require(request);
        if (identity.account().isEmpty()) {  // the session is on the node that the client called, not in the directory
            return Response.temporaryRedirect(URI.create("../admin/session")).build();
        }
        Audit.Actor actor = authenticator.actor(identity, request);
        identity.session().ifPresent(id -> sessions.signOut(identity.account(), id, actor));
        identity.token().ifPresent(id -> credentials.revoke(identity.account(), id, actor));
        return Response.noContent().header(HttpHeaders.SET_COOKIE, cookie(request, "")).build();
    }

    /** Exchanges a name and password, or the latest refresh token, for a JWT and a new refresh token. */
    @POST
    @Path("jwt")
    @Consumes(Format.JSON_TYPE)
    public Document jwt(Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body);
        Sessions.Opened session = fields.text("RefreshToken").map(token -> sessions.refresh(token)
                .orElseThrow(() -> UNAUTHENTICATED.because("the refresh token is not valid; sign in again")))
                .orElseGet(() -> open(fields, authenticator.device(request, Sessions.Kind.PROGRAM)));
        JwtSigner.Jwt jwt = jwts.sign(session);
        return new Document().with("AccessToken", jwt.text()).with("ExpiresAt", jwt.expiresAt())
                .with("RefreshToken", session.secret().text());
    }

    @POST
    @Path("registration")
    @Consumes(Format.JSON_TYPE)
    public Response register(Document body, @Context HttpServletRequest request) {
        if (!authenticator.policy().isRegistrationOpen()) {
            throw FORBIDDEN.because("you need an invitation to create an account here; ask an administrator");
        }
        Fields fields = new Fields(body);
        Accounts.Draft draft = Accounts.Draft.person(fields.required("Name"), fields.text("DisplayName"),
                Optional.empty());
        return signedIn(passwords.register(draft, fields.required("Password"),
                authenticator.device(request, Sessions.Kind.BROWSER)), request);
    }

    /** Returns the account of an invitation or reset link. The token is in the body to keep it out of logs. */
    @POST
    @Path("password-link/check")
    @Consumes(Format.JSON_TYPE)
    public Document checkLink(Document body) {
        Account account = accounts.get(passwords.findLink(new Fields(body).required("Token")).identity().name());
        return new Document().with("Name", account.name()).with("IsInvitation", !account.hasPassword());
    }

    @POST
    @Path("password-link")
    @Consumes(Format.JSON_TYPE)
    public Response useLink(Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body);
        return signedIn(passwords.useLink(fields.required("Token"), fields.required("Password"),
                authenticator.device(request, Sessions.Kind.BROWSER)), request);
    }

    private Sessions.Opened open(Fields fields, Sessions.Device device) {
        return passwords.signIn(fields.required("Name"), fields.required("Password"), device);
    }

    private Response signedIn(Sessions.Opened session, HttpServletRequest request) {
        String secret = session.secret().text();
        return Response.ok(describe(Optional.of(session.identity()), Optional.of(secret), request))
                .header(HttpHeaders.SET_COOKIE, cookie(request, secret)).build();
    }

    private String cookie(HttpServletRequest request, String value) {
        return authenticator.cookie(request, AuthHeaders.SESSION, value, "/");
    }

    private Document describe(Optional<Identity> identity, Optional<String> cookie, HttpServletRequest request) {
        String name = identity.map(Identity::name).orElse(null);
        Optional<Account> account = identity.flatMap(Identity::account).map(id -> accounts.get(name));
        return new Document().with("Name", name).with("Account", account.map(Account::name).orElse(null))
                .with("AccountId", account.map(one -> one.id().toString()).orElse(null))
                .with("DisplayName", account.map(Account::displayName).orElse(name))
                .with("IsAdministrator", identity.filter(Identity::isAdministrator).isPresent())
                .with("IsSession", identity.flatMap(Identity::session).isPresent())
                .with("ToReview", identity.filter(one -> one.session().isPresent()).flatMap(Identity::account)
                        .map(reviews::count).orElse(0L))
                .with("Csrf", identity.flatMap(one -> cookie).map(AuthHeaders::csrfToken).orElse(null))
                .with("PublicAccess", authenticator.publicAccess().text())
                .with("Registration", authenticator.policy().isRegistrationOpen());
    }
}
