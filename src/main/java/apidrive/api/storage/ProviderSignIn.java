package apidrive.api.storage;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.util.Optional;
import java.util.UUID;

import apidrive.directory.base.right.Caller;
import apidrive.directory.features.policy.DrivePolicy;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.signin.LoginThrottle;
import apidrive.http.auth.Authenticator;
import apidrive.piece.cloud.CloudAccounts;
import apidrive.piece.cloud.Clouds;
import apidrive.piece.cloud.Grant;
import apidrive.piece.cloud.Provider;
import jakarta.servlet.http.HttpServletRequest;

/** Turns the code from a provider into a store, a session, or a new account with both. */
public record ProviderSignIn(Authenticator authenticator, Clouds clouds, CloudAccounts accounts, Sessions sessions,
        LoginThrottle throttle) {
    /** Connects the provider account for the session that began the request. Throws UNAUTHENTICATED if it ended. */
    void connect(PendingSignIn pending, String code, HttpServletRequest request) {
        UUID id = pending.session().orElseThrow();
        // Browsers do not send the cookie of the session when they come from another site.
        boolean isOther = authenticator.find(request).filter(now -> !now.session().equals(pending.session()))
                .isPresent();
        Sessions.Session session = sessions.find(id).filter(_ -> !isOther)
                .orElseThrow(() -> UNAUTHENTICATED.because("the session that began to connect the account has ended"));
        Caller caller = authenticator.caller(request, Optional.of(session.identity()), Optional.empty());
        Grant grant = redeem(pending, code, request);
        if (accounts.wouldAdd(pending.space(), grant, caller)) {
            clouds.checkNew(grant);
        }
        accounts.connect(pending.space(), grant, caller, id);
    }

    /** Signs a visitor in. Throws FORBIDDEN if the provider account is unknown and visitors may not register. */
    Sessions.Opened signIn(PendingSignIn pending, String code, HttpServletRequest request) {
        Sessions.Device device = authenticator.device(request, Sessions.Kind.BROWSER);
        Grant grant = redeem(pending, code, request);
        return accounts.signIn(grant, device).orElseGet(() -> register(grant, device));
    }

    /**
     * Returns the first provider with which the account of this address can sign in. That reveals the account, so
     * each call counts against the client. Throws LOCKED_OUT.
     */
    Optional<Provider> firstProvider(String email, HttpServletRequest request) {
        throttle.count("look-ups of providers", authenticator.client(request));
        return accounts.firstSignInKind(email).flatMap(kind ->
                clouds.providers().stream().filter(provider -> provider.kind().text().equals(kind)).findFirst());
    }

    /** Counts codes, because each occupies one of the few places for sign-ins. Throws LOCKED_OUT. */
    private Grant redeem(PendingSignIn pending, String code, HttpServletRequest request) {
        throttle.count("sign-ins at providers", authenticator.client(request));
        return clouds.redeem(pending.authorization(), code);
    }

    private Sessions.Opened register(Grant grant, Sessions.Device device) {
        DrivePolicy policy = authenticator.policy();
        if (!policy.isRegistrationOpen() || !policy.mayPeopleAddStores()) {  // the new account would have a store
            throw FORBIDDEN.because("no account here signs in with this " + grant.provider().title()
                    + " account; sign in with your password first, then connect it");
        }
        clouds.checkNew(grant);
        return accounts.register(grant, device);
    }
}
