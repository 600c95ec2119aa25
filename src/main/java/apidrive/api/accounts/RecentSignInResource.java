package apidrive.api.accounts;

import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.signin.Passwords;
import apidrive.http.Fields;
import apidrive.http.RequestScope;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Lets a person who is signed in prove again who they are, for the steps that need a {@link RecentSignIn}. */
@Path("/api/drive/account/recent-sign-in")
@Produces(Format.JSON_TYPE)
public record RecentSignInResource(Authenticator authenticator, Passwords passwords, RecentSignIn recent) {
    /** Throws SIGN_IN_AGAIN as such a step would. A page asks before it begins a step that it cannot repeat. */
    @GET
    public void check(@Context HttpServletRequest request) {
        recent.require(authenticator.actor(authenticator.requireSession(request), request));
    }

    /** Takes {@code Password} and {@code Code}. Throws like {@link Passwords#signIn}. */
    @POST
    @Consumes(Format.JSON_TYPE)
    public void confirm(Document body, @Context HttpServletRequest request) {
        Identity person = authenticator.requireSession(request);
        Fields fields = new Fields(body).only("Password", "Code");
        Sessions.Opened proof = passwords.signIn(person.name(), fields.required("Password"), fields.text("Code"),
                authenticator.device(request, Sessions.Kind.BROWSER),
                account -> person.account().equals(Optional.of(account.id())), RequestScope.admission(request));
        recent.renew(person.requireSession(), proof.identity());
    }
}
