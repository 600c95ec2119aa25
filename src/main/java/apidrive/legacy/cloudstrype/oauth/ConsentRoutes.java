package apidrive.legacy.cloudstrype.oauth;

import java.util.List;
import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.people.credential.Applications;
import apidrive.directory.people.credential.Grants;
import apidrive.http.Answer;
import apidrive.http.form.Form;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.Route;
import jakarta.servlet.http.HttpServletResponse;

/**
 * The authorization endpoint (RFC 6749 §3.1). It redirects to the application only after the person has answered, even
 * for errors: any account can register a redirect URI (RFC 9700 §4.11.2).
 */
public record ConsentRoutes(Applications applications, Grants grants) {
    private static final String PATH = "/oauth2/authorize";

    public List<Route> routes() {
        return List.of(Route.open("GET", PATH, this::ask), Route.of("POST", PATH, this::decide));
    }

    /** Sends a browser to the account page, which then asks for JSON. */
    private Answer ask(Call call) {
        if (!wantsJson(call)) {
            return Answer.of(HttpServletResponse.SC_FOUND).with("Location", call.request().getContextPath()
                    + "/account/#authorize/" + Optional.ofNullable(call.request().getQueryString()).orElse(""));
        }
        call.identity().requireSession();
        AuthorizationRequest request = AuthorizationRequest.of(new Input(Form.query(call.request())), applications);
        return call.ok(new Document().with("application", request.application().name())
                .with("owner", request.application().owner()).with("redirect_uri", request.redirectUri())
                .with("scopes", request.scopes()).with("error", request.error().orElse(null)));
    }

    /** Reads the user's consent from the body only, because the application controls the query. */
    private Answer decide(Call call) {
        call.identity().requireSession();
        Input body = Input.of(call);
        AuthorizationRequest request = AuthorizationRequest.of(
                body.text("client_id").isPresent() ? body : new Input(Form.query(call.request())), applications);
        boolean isAllowed = body.text("allow").filter(text -> text.matches("(?i)true|authorize|on|1")).isPresent();
        String location = request.error().or(() -> isAllowed ? Optional.empty() : Optional.of("access_denied"))
                .map(error -> request.location("error", error))
                .orElseGet(() -> request.location("code", grants.create(call.identity(), request.application(),
                        String.join(" ", request.scopes()), request.binding(), call.actor()).text()));
        return wantsJson(call) ? call.ok(new Document().with("location", location))
                : Answer.of(HttpServletResponse.SC_FOUND).with("Location", location);
    }

    private static boolean wantsJson(Call call) {
        return String.valueOf(call.request().getHeader("Accept")).contains(Format.JSON_TYPE);
    }
}
