package apidrive.legacy.cloudstrype.auth;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.util.List;
import java.util.Optional;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.people.credential.Sessions;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.http.form.Form;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.Route;
import jakarta.servlet.http.HttpServletResponse;

/** Issues and validates JWTs, and answers whether their account has a right. */
record TokenRoutes(AuthParts parts) {

    List<Route> routes() {
        return List.of(
                Route.open("POST", "/api/auth/(?:login|token)", this::login),
                Route.open("POST", "/api/auth/refresh", this::refresh),
                Route.of("POST", "/api/auth/logout", this::logout),
                Route.open("GET POST", "/api/auth/validate", this::validate),
                Route.of("GET POST", "/api/auth/authorize", this::authorize));
    }

    /** Adds the tokens of a session to a document. */
    Document withTokens(Document document, Sessions.Opened session) {
        String jwt = parts.tokens().sign(session).text();
        return document.with("token", jwt).with("access_token", jwt).with("token_type", "Bearer")
                .with("expires_in", JwtSigner.LIFETIME.toSeconds()).with("refresh_token", session.secret().text());
    }

    /** Opens a session with the name or e-mail address and the password in the body; clients send no code. */
    Sessions.Opened signIn(Call call, Sessions.Kind kind) {
        call.requireSameOrigin();
        Input input = Input.of(call);
        return parts.passwords().signIn(input.required("username", "email", "name"), input.required("password"),
                Optional.empty(), parts.authenticator().device(call.request(), kind), _ -> false,
                RequestScope.admission(call.request()));
    }

    /** Ends the client's session, or revokes the token that it sent. */
    void signOut(Call call) {
        Identity identity = call.identity();
        identity.requireAccount();
        identity.session().ifPresent(id -> parts.sessions().signOut(identity.account(), id, call.actor()));
        identity.token().ifPresent(id -> parts.credentials().revoke(identity.account(), id, call.actor()));
    }

    private Answer login(Call call) {
        return call.ok(withTokens(new Document(), signIn(call, Sessions.Kind.PROGRAM)));
    }

    private Answer refresh(Call call) {
        return call.ok(withTokens(new Document(), parts.sessions().refresh(Input.of(call).required("refresh_token"))
                .orElseThrow(() -> UNAUTHENTICATED.because("the refresh token is not valid; sign in again"))));
    }

    private Answer logout(Call call) {
        signOut(call);
        return Answer.of(HttpServletResponse.SC_NO_CONTENT);
    }

    /** Validates the body's token if present, even if empty, so a service never validates its own by mistake. */
    private Answer validate(Call call) {
        String name = Input.of(call).form().text("token").map(jwt -> parts.tokens().verify(jwt)
                .orElseThrow(() -> UNAUTHENTICATED.because("the token is not valid")).name()).orElseGet(call::account);
        return call.ok(Users.user(parts.accounts().get(name)).with("valid", true));
    }

    private Answer authorize(Call call) {
        Input input = call.request().getMethod().equals("POST") ? Input.of(call)
                : new Input(Form.query(call.request()));
        FilePath path = FilePath.parse(input.text("space").orElseGet(call::account),
                input.required("path").replaceFirst("^/", ""));
        try {
            parts.listing().require(path, call.caller(), input.text("right").map(Right::parse).orElse(Right.READ));
        } catch (ProblemException e) {
            if (e.problem() != Problem.FORBIDDEN && e.problem() != Problem.FILE_NOT_FOUND) {
                throw e;
            }
            throw Problem.FORBIDDEN.because("you lack this right, or there is no such file or folder");
        }
        return call.ok(new Document().with("allowed", true));
    }
}
