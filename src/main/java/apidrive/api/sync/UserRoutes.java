package apidrive.api.sync;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.Map;

import apidrive.api.sync.ocs.Ocs;
import apidrive.common.wire.Document;
import apidrive.directory.base.right.Caller;
import apidrive.directory.protocols.sync.Profiles;
import apidrive.http.Answer;
import apidrive.http.auth.Authenticator;
import apidrive.http.route.Route;

/** Describes the signed-in person. Each idle app asks twice a minute, so this counts nothing. */
public record UserRoutes(Profiles profiles) implements SyncRoutes {
    /** What the apps take for "no limit". */
    public static final long UNLIMITED = -3;
    private static final String BY_NAME = "/ocs/cloud/users/";

    @Override
    public Map<String, Route> routes() {
        return Map.of("/ocs/cloud/user", this::user, BY_NAME + "*", this::user);
    }

    private Answer user(SyncCall call) {
        call.requireMethod("GET", "HEAD");
        Authenticator.admitLimited(call.http());
        Caller caller = call.caller();
        if (call.path().startsWith(BY_NAME) && !call.isNameOf(caller, call.path().substring(BY_NAME.length()))) {
            throw NOT_FOUND.because("an app can read only the profile of its own user");
        }
        Profiles.Profile profile = profiles.of(caller);
        return Ocs.ok(new Document().with("id", call.knownName(caller.name())).with("enabled", true)
                .with("display-name", profile.displayName()).with("displayname", profile.displayName())
                .with("email", profile.email().orElse(null)).with("groups", profile.groups())
                .with("quota", quota(profile)), call.http());
    }

    private static Document quota(Profiles.Profile profile) {
        long used = profile.used();
        long total = profile.quota().orElse(UNLIMITED);
        return new Document().with("free", profile.quota().map(quota -> Math.max(0, quota - used)).orElse(UNLIMITED))
                .with("used", used).with("total", total).with("quota", total)
                .with("relative", total > 0 ? Math.round(10_000.0 * used / total) / 100.0 : 0.0);
    }
}
