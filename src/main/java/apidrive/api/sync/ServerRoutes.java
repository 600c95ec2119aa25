package apidrive.api.sync;

import java.util.Map;
import java.util.Optional;

import apidrive.api.sync.ocs.Ocs;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.features.policy.LinkRules;
import apidrive.directory.features.policy.Policies;
import apidrive.directory.features.share.Shares;
import apidrive.http.Answer;
import apidrive.http.auth.Authenticator;
import apidrive.http.route.Route;

/** Says what this server is, and what it can do. None of that is secret, so these routes need no sign-in. */
public record ServerRoutes(Policies policies, Shares shares) implements SyncRoutes {
    /** The version of Nextcloud whose protocol this is. The apps warn of old ones, so raise it now and then. */
    private static final int MAJOR = 32;
    private static final String VERSION = MAJOR + ".0.0";

    @Override
    public Map<String, Route> routes() {
        return Map.of("/status.php", this::status, "/ocs/cloud/capabilities", this::capabilities,
                "/drive/status.php", ServerRoutes::redirectFromPage,
                "/account/status.php", ServerRoutes::redirectFromPage,
                "/index.php/204", _ -> Answer.of(204));  // by which an app recognizes a captive portal
    }

    private Answer status(SyncCall call) {
        call.requireMethod("GET", "HEAD");
        return Answer.of(new Document().with("installed", true).with("maintenance", false)
                .with("needsDbUpgrade", false).with("version", VERSION + ".0").with("versionstring", VERSION)
                .with("edition", "").with("productname", policies.brand().current().name())
                .with("extendedSupport", false), Format.JSON_TYPE);
    }

    /** The desktop app asks for the address in the browser, which is a page's. A permanent redirect corrects it. */
    private static Answer redirectFromPage(SyncCall call) {
        call.requireMethod("GET", "HEAD");
        return Answer.of(301).with("Location", call.driveUrl() + "/status.php");
    }

    private Answer capabilities(SyncCall call) {
        call.requireMethod("GET", "HEAD");
        Document version = new Document().with("major", MAJOR).with("minor", 0).with("micro", 0)
                .with("string", VERSION).with("edition", "").with("extendedSupport", false);
        LinkRules links = policies.current().links();
        Document capabilities = Capabilities.all(links, links.groups().isEmpty() || mayLink(call))
                .with("theming", Capabilities.theming(policies.brand().current(), call.driveUrl()));
        return Ocs.ok(new Document().with("version", version).with("capabilities", capabilities), call.http());
    }

    private boolean mayLink(SyncCall call) {
        Authenticator authenticator = call.authenticator();
        return shares.accessOf(authenticator.caller(call.http(), authenticator.find(call.http()), Optional.empty()))
                .mayLink();
    }
}
