package apidrive.api.storage;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import apidrive.api.pages.PageFilter;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.features.store.Stores;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.form.Form;
import apidrive.piece.cloud.Authorization;
import apidrive.piece.cloud.Provider;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a browser to a cloud provider for consent, and receives it again. The paths are those of Cloudstrype. */
@Path(ProviderSignInResource.LOGIN)
@Produces(Format.JSON_TYPE)
public final class ProviderSignInResource {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderSignInResource.class);
    static final String LOGIN = "/accounts/login";
    private static final String COOKIE = "apidrive-provider";
    /** A path on this host. Browsers read two slashes, or a backslash, as the beginning of another host. */
    private static final Pattern NEXT = Pattern.compile("/(?!/)[\\w.~!$&'()*+,;=:@%/?#-]{0,1000}");

    private final Authenticator authenticator;
    private final Stores stores;
    private final ProviderSignIn signIn;
    private final JwtSigner signer;
    private final URI url;

    /** {@code url} is the public URL of the drive, with which the redirect URIs begin. */
    public ProviderSignInResource(ProviderSignIn signIn, Stores stores, JwtSigner signer, URI url) {
        this.authenticator = signIn.authenticator();
        this.stores = stores;
        this.signIn = signIn;
        this.signer = signer;
        this.url = url;
    }

    @GET
    public Response choose() {
        return redirect(url + "/account/").build();
    }

    /** Leads to the form's {@code provider}, or to that of its {@code email}, or else to the sign-in page. */
    @POST
    @Consumes(MediaType.WILDCARD)
    public Response chooseByForm(@Context HttpServletRequest request) {
        Form form = Form.read(request);
        return form.text("provider").filter(name -> !name.isEmpty()).map(this::provider)
                .or(() -> form.text("email").flatMap(email -> signIn.firstProvider(email, request)))
                .map(provider -> redirect(url + path(provider)).build()).orElseGet(this::choose);
    }

    /** Begins to connect a store for a signed-in user, or to sign a visitor in. */
    @GET
    @Path("{provider}")
    public Response begin(@PathParam("provider") String name, @QueryParam("next") String next,
            @QueryParam("space") String space, @QueryParam("shared") boolean isShared,
            @Context HttpServletRequest request) {
        return explainToBrowsers(request, () -> {
            Provider provider = provider(name);
            Optional<Identity> identity = space != null || isShared ? Optional.of(authenticator.require(request))
                    : authenticator.find(request).filter(found -> found.account().isPresent());
            Optional<String> owner = identity.filter(_ -> !isShared).map(one -> space == null ? one.name() : space);
            identity.ifPresent(_ -> stores.requireManager(owner, authenticator.requireCaller(request)));
            PendingSignIn pending = new PendingSignIn(new Authorization(provider, url + path(provider) + "complete/",
                    Secret.random(), Secret.random()), identity.map(Identity::requireSession), owner, next(next));
            return redirect(signIn.clouds().consentPage(pending.authorization()).toString())
                    .header(HttpHeaders.SET_COOKIE, cookie(request, provider, signer.sign(pending.claims()).text()));
        });
    }

    /** The redirect URI. The state must be that of this browser's cookie, which is valid for 15 minutes. */
    @GET
    @Path("{provider}/complete")
    public Response complete(@PathParam("provider") String name, @QueryParam("state") String state,
            @QueryParam("code") String code, @QueryParam("error") String error, @Context HttpServletRequest request) {
        return explainToBrowsers(request, () -> {
            Provider provider = provider(name);
            if (error != null) {
                return explanation("denied");
            }
            if (state == null || code == null) {
                throw MALFORMED.because(state == null ? "Missing state" : "Missing code");
            }
            PendingSignIn pending = pending(provider, state, request);
            Response.ResponseBuilder answer =
                    redirect(pending.next()).header(HttpHeaders.SET_COOKIE, cookie(request, provider, ""));
            if (pending.session().isPresent()) {
                signIn.connect(pending, code, request);
                return answer;
            }
            String secret = signIn.signIn(pending, code, request).secret().text();
            return answer.header(HttpHeaders.SET_COOKIE,
                    authenticator.cookie(request, AuthHeaders.SESSION, secret, "/"));
        });
    }

    private PendingSignIn pending(Provider provider, String state, HttpServletRequest request) {
        return AuthHeaders.cookie(request, COOKIE).flatMap(signer::verify).map(PendingSignIn::of)
                .filter(pending -> pending.authorization().provider() == provider
                        && Secret.areEqual(state, pending.authorization().state()))
                .orElseThrow(() -> MALFORMED.because("the sign-in began in another browser, or too long ago"));
    }

    /** A person cannot read a problem document, so a browser goes to a page that explains the type of problem. */
    private Response explainToBrowsers(HttpServletRequest request, Supplier<Response.ResponseBuilder> answer) {
        try {
            return answer.get().build();
        } catch (ProblemException e) {
            if (!PageFilter.wantsPage(request)) {
                throw e;
            }
            if (e.problem() == Problem.STORE_UNAVAILABLE || e.problem() == Problem.STORE_CHECK_FAILED) {
                LOG.warn("cloud account not connected cause={}", e.detail());
            }
            return explanation(LowerCase.of(e.problem().name())).build();
        }
    }

    private Response.ResponseBuilder explanation(String reason) {
        return redirect(url + "/account/#provider-failed/" + reason);
    }

    private Provider provider(String name) {
        return signIn.clouds().providers().stream().filter(provider -> provider.kind().text().equalsIgnoreCase(name))
                .findFirst().orElseThrow(() -> NOT_FOUND.because("this node offers no such provider"));
    }

    private String next(String wanted) {
        if (wanted == null || wanted.isEmpty()) {
            return url + "/drive/";
        }
        if (!NEXT.matcher(wanted).matches()) {
            throw MALFORMED.because("next must be a path on this host");
        }
        return wanted;
    }

    private String cookie(HttpServletRequest request, Provider provider, String value) {
        return authenticator.laxCookie(request, COOKIE, value, path(provider));
    }

    /** Returns the path that begins a sign-in with a provider. */
    static String path(Provider provider) {
        return LOGIN + "/" + provider.kind().text() + "/";
    }

    private static Response.ResponseBuilder redirect(String location) {
        return Response.status(Response.Status.FOUND).header(HttpHeaders.LOCATION, location);
    }
}
