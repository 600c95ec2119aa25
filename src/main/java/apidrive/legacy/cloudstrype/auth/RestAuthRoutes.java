package apidrive.legacy.cloudstrype.auth;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.people.account.AccountUpdate;
import apidrive.directory.people.credential.Sessions;
import apidrive.http.Answer;
import apidrive.http.RequestLanguage;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.InvalidField;
import apidrive.legacy.cloudstrype.Route;

/** The routes of django-rest-auth: login with a key and a cookie, the user's name, and passwords. */
record RestAuthRoutes(AuthParts parts) {
    private static final String CONFIRMATION_FIELD = "new_password2";

    List<Route> routes() {
        return List.of(
                Route.open("POST", "/api/rest-auth/login", this::login),
                Route.open("POST", "/api/rest-auth/logout", this::logout),
                Route.of("GET", "/api/rest-auth/user", this::user),
                Route.of("PUT PATCH", "/api/rest-auth/user", this::rename),
                Route.of("POST", "/api/rest-auth/password/change", this::changePassword),
                Route.open("POST", "/api/rest-auth/password/reset", this::requestReset),
                Route.open("POST", "/api/rest-auth/password/reset/confirm", this::confirmReset));
    }

    private Answer login(Call call) {
        String key = InvalidField.translate(
                Map.of(Problem.UNAUTHENTICATED, "non_field_errors", Problem.SECOND_FACTOR, "non_field_errors"),
                () -> new TokenRoutes(parts).signIn(call, Sessions.Kind.KEY)).secret().text();
        return withCookies(call.ok(new Document().with("key", key)), call, key, AuthHeaders.csrfToken(key));
    }

    private Answer logout(Call call) {
        call.requireSameOrigin();
        try {
            new TokenRoutes(parts).signOut(call);
        } catch (ProblemException e) {
            if (e.problem() != Problem.UNAUTHENTICATED) {  // being signed out already is not an error
                throw e;
            }
        }
        return withCookies(done(call, "Successfully logged out."), call, "", "");
    }

    private Answer user(Call call) {
        return call.ok(Users.details(parts.accounts().get(call.account())));
    }

    private Answer rename(Call call) {
        call.identity().requireSession();
        Account account = parts.accounts().get(call.account());
        Input input = Input.of(call);
        if (!input.text("username").orElse(account.name()).equalsIgnoreCase(account.name())) {
            throw new InvalidField("username", "the name of an account cannot be changed");
        }
        parts.accounts().update(account.name(), new AccountUpdate(Users.displayName(input, account.displayName()),
                Optional.empty(), Optional.empty()), call.actor());
        return user(call);
    }

    private Answer changePassword(Call call) {
        call.identity().requireSession();
        Input input = Input.of(call);
        String password = newPassword(input);
        String client = call.actor().client();
        return InvalidField.translate(Map.of(Problem.FORBIDDEN, "old_password", Problem.MALFORMED, CONFIRMATION_FIELD),
                () -> {
            parts.passwords().changeInSession(call.identity(), input.text("old_password"), password, client);
            return done(call, "New password has been saved.");
        });
    }

    private Answer requestReset(Call call) {
        call.requireSameOrigin();
        String email = Account.parseEmail(Input.of(call).required("email"))
                .orElseThrow(() -> new InvalidField("email", "an e-mail address looks like ada@example.org"));
        parts.mail().sendReset(email, parts.authenticator().client(call.request()),
                RequestLanguage.of(call.request()));
        return done(call, "Password reset e-mail has been sent.");
    }

    private Answer confirmReset(Call call) {
        Input input = Input.of(call);
        String token = input.required("token");
        String password = newPassword(input);
        return InvalidField.translate(Map.of(Problem.UNAUTHENTICATED, "token", Problem.MALFORMED, CONFIRMATION_FIELD),
                () -> {
            Identity owner = parts.passwords().links().find(token).identity();
            if (!input.text("uid").map(Users.uid(owner.requireAccount())::equals).orElse(true)) {
                throw new InvalidField("uid", "the token belongs to another user");
            }
            Sessions.Opened unused = parts.passwords().useLink(token, password, Optional.empty(),
                    parts.authenticator().device(call.request(), Sessions.Kind.BROWSER));
            parts.sessions().signOut(owner.account(), unused.secret().id(),
                    parts.authenticator().actor(owner, call.request()));
            return done(call, "Password has been reset with the new password.");
        });
    }

    private Answer withCookies(Answer answer, Call call, String session, String csrf) {
        Authenticator authenticator = parts.authenticator();
        return answer.with("Set-Cookie", authenticator.cookie(call.request(), AuthHeaders.SESSION, session, "/"))
                .with("Set-Cookie", authenticator.readableCookie(call.request(), "csrftoken", csrf));
    }

    private static String newPassword(Input input) {
        String password = input.required("new_password1");
        if (!password.equals(input.required(CONFIRMATION_FIELD))) {
            throw new InvalidField(CONFIRMATION_FIELD, "the two passwords differ");
        }
        return password;
    }

    private static Answer done(Call call, String detail) {
        return call.ok(new Document().with("detail", detail));
    }
}
