package apidrive.api.signon;

import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.WOULD_LOCK_OUT;
import static apidrive.directory.people.provider.ProviderKind.OIDC;

import java.util.List;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.provider.CheckStep;
import apidrive.directory.people.provider.Provider;
import apidrive.directory.people.provider.ProviderLinks;
import apidrive.directory.people.provider.Providers;
import apidrive.http.auth.AccessFilter;
import apidrive.http.oidc.Claims;
import apidrive.http.oidc.OidcCheck;
import apidrive.http.oidc.OidcSettings;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The settings of OpenID Connect, and their tests. */
@Path("/api/admin/oidc")
@Produces(Format.JSON_TYPE)
public final class OidcAdminResource {
    private final OidcFlow flow;
    private final Providers providers;
    private final ProviderLinks links;

    public OidcAdminResource(OidcFlow flow, ProviderLinks links) {
        this.flow = flow;
        this.providers = flow.providers();
        this.links = links;
    }

    @GET
    public Document settings() {
        return providers.find(OIDC).map(OidcSettings::describe)
                .orElseThrow(() -> NOT_FOUND.because("OpenID Connect is not set up"));
    }

    /** Saves settings that pass the test, and answers like {@link #test}. */
    @PUT
    @Consumes(Format.JSON_TYPE)
    public Document save(Document body, @Context HttpServletRequest request) {
        Audit.Actor actor = AccessFilter.recentActor(request);
        Provider provider = OidcSettings.parse(body, providers.find(OIDC));
        List<CheckStep> steps = OidcCheck.run(flow.http(), provider);
        if (!CheckStep.havePassed(steps)) {
            throw WOULD_LOCK_OUT.because("every sign-in would fail with these settings: "
                    + steps.getLast().detail());
        }
        providers.save(provider, actor);
        return CheckStep.report(steps);
    }

    /** Tests settings without saving them. */
    @POST
    @Path("test")
    @Consumes(Format.JSON_TYPE)
    public Document test(Document body, @Context HttpServletRequest request) {
        AccessFilter.recentActor(request);
        return CheckStep.report(OidcCheck.run(flow.http(), OidcSettings.parse(body, providers.find(OIDC))));
    }

    /** Ends a sign-in without a session or an account, and explains its claims. The person can then be linked. */
    @POST
    @Path("trial")
    @Consumes(Format.JSON_TYPE)
    public Document trial(Document body, @Context HttpServletRequest request) {
        Provider provider = flow.provider();
        Claims claims = flow.complete(provider, body, request);
        links.add(OIDC, claims.person());
        return CheckStep.report(OidcCheck.explain(claims, provider.groups()));
    }
}
