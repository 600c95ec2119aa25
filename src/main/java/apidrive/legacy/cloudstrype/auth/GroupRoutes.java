package apidrive.legacy.cloudstrype.auth;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.Members;
import apidrive.http.Answer;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.Route;
import jakarta.servlet.http.HttpServletResponse;

/** Administrators manage groups; other people see the groups that they belong to. */
record GroupRoutes(Accounts accounts, Members members) {
    private static final String ALL = "/api/auth/groups?";
    private static final String ONE = ALL + "/([^/]+)";
    private static final String MEMBER = ONE + "/(?:user|member)s?/([^/]+)";

    List<Route> routes() {
        return List.of(
                Route.of("GET", ALL, this::list),
                Route.of("PUT POST", ALL, this::create),
                Route.of("GET", ONE, call -> call.ok(document(group(call)))),
                Route.of("DELETE", ONE, this::delete),
                Route.of("PUT POST", MEMBER, call -> setMember(call, true)),
                Route.of("DELETE", MEMBER, call -> setMember(call, false)));
    }

    private Answer list(Call call) {
        return call.ok(accounts.all().filter(visibleTo(call)).map(GroupRoutes::document));
    }

    private Answer create(Call call) {
        Users.requireAdministrator(call);
        Input input = Input.of(call);
        Accounts.Draft draft = new Accounts.Draft(input.required("name"), input.text("full_name"), true, false,
                Optional.empty());
        return call.answer(HttpServletResponse.SC_CREATED, document(accounts.create(draft, call.actor())));
    }

    private Answer delete(Call call) {
        Users.requireAdministrator(call);
        accounts.delete(group(call).name(), call.actor());
        return Answer.of(HttpServletResponse.SC_NO_CONTENT);
    }

    private Answer setMember(Call call, boolean isMember) {
        Users.requireAdministrator(call);
        Account user = Users.find(accounts, call.group(2))
                .orElseThrow(() -> NOT_FOUND.because("there is no such user"));
        if (isMember) {
            members.add(group(call).name(), user.name(), call.actor());
        } else {
            members.remove(group(call).name(), user.name(), call.actor());
        }
        return Answer.of(HttpServletResponse.SC_NO_CONTENT);
    }

    private Account group(Call call) {
        return Users.find(accounts, call.group(1)).filter(visibleTo(call))
                .orElseThrow(() -> NOT_FOUND.because("there is no such group, or you are not a member"));
    }

    private static Predicate<Account> visibleTo(Call call) {
        if (call.identity().isAdministrator()) {
            return Account::isGroup;
        }
        String name = call.account();
        return group -> group.members().contains(name);
    }

    private static Document document(Account group) {
        return new Document().with("id", group.id().toString()).with("name", group.name())
                .with("full_name", group.displayName()).with("members", group.members());
    }
}
