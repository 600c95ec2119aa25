package apidrive.api.accounts;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import apidrive.common.language.Language;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.credential.AccessTokens;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.mail.PasswordMail;
import apidrive.directory.people.signin.Passwords;
import apidrive.http.Fields;
import apidrive.http.RequestLanguage;
import apidrive.http.RequestScope;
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
public record SignInResource(Authenticator authenticator, Accounts accounts, Passwords passwords, Sessions sessions,
        Credentials credentials, AccessTokens jwts, PasswordMail mail, KnownBrowsers browsers) {
    /** Returns who is signed in, and what clients may do without signing in. */
    @GET
    @Path("session")
    public Document session(@Context HttpServletRequest request) {
        return describe(authenticator.find(request), AuthHeaders.cookie(request, AuthHeaders.SESSION));
    }

    @POST
    @Path("session")
    @Consumes(Format.JSON_TYPE)
    public Response signIn(Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body);
        Sessions.Device browser = authenticator.device(request, Sessions.Kind.BROWSER);
        return signedIn(fields.flag("StaysSignedIn").orElse(false) ? browser.remembered() : browser, request,
                device -> open(fields, device, request));
    }

    /** Ends the client's session, or revokes the account token that it sent. */
    @DELETE
    @Path("session")
    public Response signOut(@Context HttpServletRequest request) {
        Authenticator.admitLimited(request);
        Identity identity = AuthHeaders.session(request).flatMap(sessions::authenticateForSetUp)
                .orElseGet(() -> authenticator.require(request));
        if (identity.account().isEmpty()) {  // the session is on the node that the client called, not in the directory
            return Response.temporaryRedirect(URI.create("../admin/session")).build();
        }
        Audit.Actor actor = authenticator.actor(identity, request);
        identity.session().ifPresent(id -> sessions.signOut(identity.account(), id, actor));
        identity.token().ifPresent(id -> credentials.revoke(identity.account(), id, actor));
        return Response.noContent().header(HttpHeaders.SET_COOKIE,
                authenticator.cookie(request, AuthHeaders.SESSION, "", "/")).build();
    }

    /** Exchanges a name and password, or the latest refresh token, for a JWT and a new refresh token. */
    @POST
    @Path("jwt")
    @Consumes(Format.JSON_TYPE)
    public Document jwt(Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body);
        Sessions.Opened session = fields.text("RefreshToken").map(token -> sessions.refresh(token)
                .orElseThrow(() -> UNAUTHENTICATED.because("the refresh token is not valid; sign in again")))
                .orElseGet(() -> open(fields, authenticator.device(request, Sessions.Kind.PROGRAM), request));
        JwtSigner.Jwt jwt = jwts.sign(session);
        return new Document().with("AccessToken", jwt.text()).with("ExpiresAt", jwt.expiresAt())
                .with("RefreshToken", session.secret().text());
    }

    @POST
    @Path("registration")
    @Consumes(Format.JSON_TYPE)
    public Response register(Document body, @Context HttpServletRequest request) {
        if (!authenticator.policy().isRegistrationOpen()) {
            throw FORBIDDEN.because("you need an invitation to create an account here; ask an administrator")
                    .withReason("invitation-needed");
        }
        Fields fields = new Fields(body);
        Accounts.Draft draft = Accounts.Draft.person(fields.required("Name"), fields.text("DisplayName"),
                fields.text("Email"));
        return signedIn(authenticator.device(request, Sessions.Kind.BROWSER), request,
                device -> passwords.register(draft, fields.required("Password"), device));
    }

    /** Sends a reset link to an e-mail address. The answer is the same whether or not an account has it. */
    @POST
    @Path("password-link/mail")
    @Consumes(Format.JSON_TYPE)
    public void mailLink(Document body, @Context HttpServletRequest request) {
        mail.sendReset(new Fields(body).only("Email").required("Email"), authenticator.client(request),
                RequestLanguage.of(request), (_, _) -> List.of());
    }

    /** Returns the account of an invitation or reset link. The token is in the body to keep it out of logs. */
    @POST
    @Path("password-link/check")
    @Consumes(Format.JSON_TYPE)
    public Document checkLink(Document body) {
        Credential link = passwords.links().find(new Fields(body).required("Token"));
        Account account = accounts.get(link.identity().name());
        return new Document().with("Name", account.name()).with("IsInvitation", !account.hasPassword())
                .with("NeedsCode", account.hasSecondFactor());
    }

    @POST
    @Path("password-link")
    @Consumes(Format.JSON_TYPE)
    public Response useLink(Document body, @Context HttpServletRequest request) {
        Fields fields = new Fields(body);
        return signedIn(authenticator.device(request, Sessions.Kind.BROWSER), request, device ->
                passwords.useLink(fields.required("Token"), fields.required("Password"), fields.text("Code"), device));
    }

    private Sessions.Opened open(Fields fields, Sessions.Device device, HttpServletRequest request) {
        return passwords.signIn(fields.required("Name"), fields.required("Password"), fields.text("Code"), device,
                account -> browsers.hasSignedIn(request, account), RequestScope.admission(request));
    }

    private Response signedIn(Sessions.Device device, HttpServletRequest request,
            Function<Sessions.Device, Sessions.Opened> opening) {
        Sessions.Opened session = opening.apply(device);
        accounts.languages().recordBrowser(session.identity().requireAccount(), RequestLanguage.of(request));
        String secret = session.secret().text();
        return Response.ok(describe(sessions.authenticate(secret), Optional.of(secret)))
                .header(HttpHeaders.SET_COOKIE, authenticator.sessionCookie(request, session, device))
                .header(HttpHeaders.SET_COOKIE, browsers.cookie(request, session.identity().requireAccount())).build();
    }

    private Document describe(Optional<Identity> identity, Optional<String> cookie) {
        String name = identity.map(Identity::name).orElse(null);
        boolean needsFactor = identity.isEmpty() && cookie.flatMap(sessions::authenticateForSetUp).isPresent();
        Optional<Account> account = identity.flatMap(Identity::account).map(_ -> accounts.get(name));
        return new Document().with("Name", name).with("Account", account.map(Account::name).orElse(null))
                .with("AccountId", account.map(one -> one.id().toString()).orElse(null))
                .with("DisplayName", account.map(Account::displayName).orElse(name))
                .with("Language", account.flatMap(one -> accounts.languages().chosen(one.id())).map(Language::code)
                        .orElse(null))
                .with("IsAdministrator", identity.filter(Identity::isAdministrator).isPresent())
                .with("IsSession", identity.flatMap(Identity::session).isPresent())
                .with("Csrf", cookie.filter(_ -> identity.isPresent() || needsFactor).map(AuthHeaders::csrfToken)
                        .orElse(null))
                .with("NeedsSecondFactor", needsFactor).with("SendsMail", mail.mailer().hasServer())
                .with("PublicAccess", authenticator.publicAccess().text())
                .with("Registration", authenticator.policy().isRegistrationOpen());
    }
}
