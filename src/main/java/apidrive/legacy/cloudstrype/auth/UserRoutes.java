package apidrive.legacy.cloudstrype.auth;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.people.account.AccountEdit;
import apidrive.directory.people.account.AccountUpdate;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.credential.Sessions;
import apidrive.http.Answer;
import apidrive.http.RequestLanguage;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.Route;
import jakarta.servlet.http.HttpServletResponse;

/** Registers and manages users. People manage their own account, administrators all accounts. */
record UserRoutes(AuthParts parts) {
    private static final String ALL = "/api/auth/users?";
    private static final String ONE = ALL + "/([^/]+)";
    private static final int MAX_STEM = 24;  // characters of an e-mail address that become the name
    private static final int SUFFIX_DIGITS = 6;

    List<Route> routes() {
        return List.of(
                Route.of("GET", "/api/v1/me", call -> call.ok(Users.profile(own(call)))),
                Route.of("GET", "/api/auth/me", call -> call.ok(Users.user(own(call)))),
                Route.open("PUT POST", ALL + "|/api/auth/register", this::create),
                Route.of("GET", ALL, this::list),
                Route.of("GET", ONE, call -> call.ok(Users.user(managed(call)))),
                Route.of("PUT PATCH POST", ONE, this::update),
                Route.of("DELETE", ONE, this::delete));
    }

    private Answer list(Call call) {
        Users.requireAdministrator(call);
        return call.ok(parts.accounts().all().filter(one -> !one.isGroup()).map(Users::user));
    }

    private Answer create(Call call) {
        call.requireSameOrigin();
        boolean isAdministrator = parts.authenticator().find(call.request()).filter(Identity::isAdministrator)
                .isPresent();
        if (isAdministrator) {
            call.identity();  // so that the rights are checked again when the body has arrived
        } else {
            requireOpenRegistration();
        }
        Input input = Input.of(call);
        String name = input.text("username", "name").orElseGet(() -> freeName(input.required("email")));
        Accounts.Draft draft = Accounts.Draft.person(name, Users.displayName(input, ""), input.text("email"));
        if (isAdministrator) {
            parts.passwords().createAccount(draft, input.required("password"), call.actor());
            return call.answer(HttpServletResponse.SC_CREATED, welcome(name, call));
        }
        requireOpenRegistration();  // again, because the body may have come slowly
        Sessions.Opened session = parts.passwords().register(draft, input.required("password"),
                parts.authenticator().device(call.request(), Sessions.Kind.PROGRAM));
        return call.answer(HttpServletResponse.SC_CREATED,
                new TokenRoutes(parts).withTokens(welcome(name, call), session));
    }

    private void requireOpenRegistration() {
        if (!parts.authenticator().policy().isRegistrationOpen()) {
            throw FORBIDDEN.because("you need an invitation to create an account here; ask an administrator");
        }
    }

    private Document welcome(String name, Call call) {
        Account account = parts.accounts().get(name);
        parts.mail().sendWelcome(account, RequestLanguage.of(call.request()));
        return Users.user(account);
    }

    /** Derives an unused name from an e-mail address: Cloudstrype's users had no names, but a space needs one. */
    private String freeName(String email) {
        String letters = LowerCase.of(email).replaceAll("@.*|[^a-z0-9]", "");
        String stem = letters.substring(0, Math.min(letters.length(), MAX_STEM));
        boolean isFree = !stem.isEmpty() && parts.accounts().mayRegister(stem);
        return isFree ? stem : stem + UUID.randomUUID().toString().substring(0, SUFFIX_DIGITS);
    }

    private Answer update(Call call) {
        Account account = changeable(call);
        Input input = Input.of(call);
        AccountUpdate update = new AccountUpdate(Users.displayName(input, account.displayName()),
                input.flag("is_admin").filter(value -> value != account.isAdministrator()),
                input.flag("is_active").map(value -> !value).filter(value -> value != account.isDisabled()));
        if (update.isAdministrator().isPresent() || update.isDisabled().isPresent()) {
            Users.requireAdministrator(call);
        }
        boolean setsEmail =
                input.form().text("email").filter(email -> !email.equals(account.email().orElse(""))).isPresent();
        if (setsEmail && !call.identity().isAdministrator()) {  // the new address can reset the password
            parts.passwords().confirm(call.identity(), input.required("current_password"), call.actor().client());
        }
        parts.accounts().edit(account.name(),
                new AccountEdit(update, setsEmail, input.text("email"), Optional.empty()), call.actor());
        return call.ok(Users.user(parts.accounts().get(account.name())));
    }

    private Answer delete(Call call) {
        parts.accounts().delete(changeable(call).name(), call.actor());
        return Answer.of(HttpServletResponse.SC_NO_CONTENT);
    }

    private Account own(Call call) {
        return parts.accounts().get(call.account());
    }

    private Account managed(Call call) {
        Account account = call.group(1).equals("me") ? own(call) : Users.find(parts.accounts(), call.group(1))
                .filter(one -> !one.isGroup()).orElseThrow(() -> NOT_FOUND.because("there is no such user"));
        if (!call.identity().account().equals(Optional.of(account.id()))) {
            Users.requireAdministrator(call);
        }
        return account;
    }

    private Account changeable(Call call) {
        if (!call.identity().isAdministrator()) {
            call.identity().requireSession();
        }
        return managed(call);
    }
}
