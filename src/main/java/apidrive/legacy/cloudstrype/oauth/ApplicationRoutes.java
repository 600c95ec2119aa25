package apidrive.legacy.cloudstrype.oauth;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.credential.Application;
import apidrive.directory.people.credential.Applications;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.http.Answer;
import apidrive.http.Fields;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.InvalidField;
import apidrive.legacy.cloudstrype.Route;
import jakarta.servlet.http.HttpServletResponse;

/** Registers applications, and lists and revokes the access that a user granted them. All routes need a session. */
public record ApplicationRoutes(Applications applications, Credentials credentials) {
    private static final String ALL = "/oauth2/applications";
    private static final String ONE = ALL + "/([0-9a-f-]{36})";
    private static final String GRANT_TYPE = "authorization-code";

    public List<Route> routes() {
        return List.of(
                Route.of("GET", ALL, this::list),
                Route.of("POST", ALL + "(?:/register)?", this::register),
                Route.of("GET", ONE, call -> call.ok(document(own(call)))),
                Route.of("POST", ONE + "/update", this::update),
                Route.of("POST", ONE + "/delete", this::delete),
                Route.of("GET", "/oauth2/authorized_tokens", this::listGrants),
                Route.of("POST", "/oauth2/authorized_tokens/([^/]+)/delete", this::deleteGrant));
    }

    private Answer list(Call call) {
        return call.ok(applications.of(account(call)).stream().map(ApplicationRoutes::document).toList());
    }

    private Answer register(Call call) {
        call.identity().requireSession();
        Input input = Input.of(call);
        if (!input.text("authorization_grant_type").orElse(GRANT_TYPE).equals(GRANT_TYPE)) {
            throw new InvalidField("authorization_grant_type", "must be " + GRANT_TYPE);
        }
        Optional<String> secret = switch (input.text("client_type").orElse("confidential")) {
            case "confidential" -> Optional.of(Secret.random());
            case "public" -> Optional.empty();
            default -> throw new InvalidField("client_type", "must be confidential or public");
        };
        Application application = new Application(UUID.randomUUID(), call.account(), input.required("name"),
                secret.map(Secret::hash), split(input.required("redirect_uris")));
        applications.create(application, call.actor());
        return call.answer(HttpServletResponse.SC_CREATED,
                document(application).with("client_secret", secret.orElse(null)));
    }

    private Answer update(Call call) {
        Application old = own(call);
        Input input = Input.of(call);
        Application changed = new Application(old.id(), old.owner(), input.text("name").orElse(old.name()), old.hash(),
                input.text("redirect_uris").map(ApplicationRoutes::split).orElse(old.redirectUris()));
        applications.update(changed, call.actor());
        return call.ok(document(changed));
    }

    private Answer delete(Call call) {
        Application application = own(call);
        applications.delete(application.id(), application.name(), call.actor());
        return Answer.of(HttpServletResponse.SC_NO_CONTENT);
    }

    private Answer listGrants(Call call) {
        return call.ok(credentials.list(Optional.of(account(call))).stream()
                .filter(one -> one.kind() == Credential.Kind.GRANT)
                .map(one -> new Document().with("id", one.id().toString()).with("application", one.name())
                        .with("created", one.createdAt())).toList());
    }

    private Answer deleteGrant(Call call) {
        credentials.revoke(Optional.of(account(call)), Fields.id(call.group(1)), call.actor());
        return Answer.of(HttpServletResponse.SC_NO_CONTENT);
    }

    private Application own(Call call) {
        call.identity().requireSession();
        return applications.find(call.group(1)).filter(one -> one.owner().equals(call.account()))
                .orElseThrow(() -> NOT_FOUND.because("you have no such application"));
    }

    private static UUID account(Call call) {
        call.identity().requireSession();
        return call.identity().requireAccount();
    }

    private static List<String> split(String uris) {
        return List.of(uris.strip().split("\\s+"));
    }

    private static Document document(Application application) {
        return new Document().with("client_id", application.id().toString()).with("name", application.name())
                .with("client_type", application.hash().isPresent() ? "confidential" : "public")
                .with("authorization_grant_type", GRANT_TYPE)
                .with("redirect_uris", String.join(" ", application.redirectUris()));
    }
}
