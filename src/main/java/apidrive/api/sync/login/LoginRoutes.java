package apidrive.api.sync.login;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.api.sync.ocs.Ocs;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Devices;
import apidrive.http.Answer;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.form.Form;

/**
 * The routes by which an app gets its app password, and gives it up. URLs in the answers have the address that the app
 * has used, because it may be the only one that the app can reach.
 */
public record LoginRoutes(Devices devices, Credentials credentials) implements SyncRoutes {
    private static final String POLL = "/index.php/login/v2/poll";

    @Override
    public Map<String, Route> routes() {
        return Map.of("/index.php/login/v2", this::start, POLL, this::poll,
                "/ocs/core/getapppassword-onetime", this::exchangeScanCode, "/ocs/core/apppassword", this::signOut);
    }

    /** The request is in the fragment of the page's URL, which reaches no log. */
    private Answer start(SyncCall call) {
        call.requireMethod("POST");
        Devices.Started started = devices.start(
                new Devices.Request(deviceName(call), call.authenticator().client(call.http())));
        Document poll = new Document().with("token", started.pollToken()).with("endpoint", call.driveUrl() + POLL);
        return noStore(Answer.of(new Document().with("poll", poll)
                .with("login", call.driveUrl() + "/account/#connect/" + started.signedRequest()), Format.JSON_TYPE));
    }

    /** The iOS app sends the token in the query. The 404 has no body: the Android app stops polling at any body. */
    private Answer poll(SyncCall call) {
        call.requireMethod("POST");
        return noStore(Form.query(call.http()).text("token").or(() -> Form.read(call.http()).text("token"))
                .flatMap(devices::exchangePollToken)
                .map(login -> Answer.of(new Document().with("server", call.driveUrl())
                        .with("loginName", login.account()).with("appPassword", login.password().text()),
                        Format.JSON_TYPE))
                .orElseGet(() -> Answer.of(404)));
    }

    /** The app sends the secret of the QR code as the password of Basic. */
    private Answer exchangeScanCode(SyncCall call) {
        call.requireMethod("GET");
        Devices.Login login = AuthHeaders.basicPassword(call.http())
                .flatMap(code -> devices.exchangeScanCode(code, deviceName(call)))
                .orElseThrow(() -> UNAUTHENTICATED.because("this code was used already, or it is too old"));
        return noStore(Ocs.ok(new Document().with("apppassword", login.password().text()), call.http()));
    }

    /** An app revokes its password when the person removes the account from it. */
    private Answer signOut(SyncCall call) {
        call.requireMethod("DELETE");
        Authenticator.admitLimited(call.http());
        Identity identity = call.authenticator().require(call.http());
        UUID password = identity.token().filter(_ -> identity.account().isPresent())
                .orElseThrow(() -> FORBIDDEN.because("this request was not sent with an app password"));
        credentials.revoke(identity.account(), password, call.authenticator().actor(identity, call.http()));
        return Ocs.ok(List.of(), call.http());
    }

    private static String deviceName(SyncCall call) {
        return DeviceName.of(call.http().getHeader("User-Agent"));
    }

    private static Answer noStore(Answer answer) {
        return answer.with("Cache-Control", "no-store");
    }
}
