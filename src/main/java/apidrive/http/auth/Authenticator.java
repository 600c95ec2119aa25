package apidrive.http.auth;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import apidrive.common.brand.Brand;
import apidrive.common.config.PublicAccess;
import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.FormerNames;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.CredentialLimit;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.policy.DrivePolicy;
import apidrive.directory.features.policy.Policies;
import apidrive.directory.people.credential.Sessions;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.http.limit.ClientAddressResolver;
import apidrive.http.limit.ClientAddresses;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Authenticates requests. An invalid token causes UNAUTHENTICATED; it is not counted, as tokens cannot be guessed.
 * A session that has ended is ignored. A limited credential causes FORBIDDEN, unless the route has called
 * {@link #admitLimited}. Thread-safe.
 */
public final class Authenticator {
    private static final String ADMITS_LIMITED = "apidrive.admits-limited";
    private static final String FORMER_NAMES = "apidrive.former-names";
    private static final String STRICT = "; HttpOnly; SameSite=Strict";

    /** Answers a request of a client, which is empty if it is not signed in. */
    @FunctionalInterface
    public interface Work {
        Answer answer(Optional<Identity> client) throws IOException;
    }

    private final IdentitySource source;
    private final Policies policies;
    private final ClientAddresses addresses;
    private final DirectoryConnection directory;
    private final NodeSessions nodeSessions;
    private final RecentClients recent = new RecentClients();

    public Authenticator(IdentitySource source, Policies policies, ClientAddresses addresses,
            DirectoryConnection directory, NodeSessions nodeSessions) {
        this.source = source.or(nodeSessions);
        this.directory = directory;
        this.nodeSessions = nodeSessions;
        this.policies = policies;
        this.addresses = addresses;
    }

    /** Declares that the route of this request applies the limit of a credential, or reveals nothing beyond it. */
    public static void admitLimited(HttpServletRequest request) {
        request.setAttribute(ADMITS_LIMITED, true);
    }

    /** Returns the former names that the client may use; none until the route has asked for its {@link #caller}. */
    public static FormerNames formerNames(HttpServletRequest request) {
        return request.getAttribute(FORMER_NAMES) instanceof FormerNames names ? names : FormerNames.NONE;
    }

    /** Returns the client, even if it is limited; empty if it is not signed in. */
    public Optional<Identity> find(HttpServletRequest request) {
        if (AuthHeaders.credential(request).isEmpty()) {
            return Optional.empty();
        }
        Optional<Identity> found = source.find(request);
        recent.update(AuthHeaders.credential(request).orElseThrow(), found);
        if (found.isEmpty() && AuthHeaders.token(request).isPresent()) {
            throw AuthHeaders.unauthenticated(request, "the token is not valid");
        }
        return found;
    }

    /**
     * Authenticates a request and runs it. If it reads, and {@code looksUpPath} before it reveals anything, it may
     * {@linkplain Identity#isReusable reuse} the identity of an earlier request. If it is then refused, its token is
     * checked after all: a revoked one causes UNAUTHENTICATED, so that the client does not take its files for deleted.
     */
    public Answer run(HttpServletRequest request, boolean looksUpPath, Work work) throws IOException {
        Optional<Identity> reused = AuthHeaders.credential(request)
                .filter(_ -> looksUpPath && AuthHeaders.isSafe(request)).flatMap(recent::reusable);
        if (reused.isEmpty()) {
            return work.answer(find(request).map(identity -> admit(identity, request)));
        }
        try {
            return work.answer(Optional.of(admit(reused.get(), request)));
        } catch (ProblemException e) {
            if (e.problem().isRefusal()) {
                find(request).ifPresent(reused.get()::requireSameNames);
            }
            throw e;
        }
    }

    /** Returns the client. Throws UNAUTHENTICATED if it is not signed in, and FORBIDDEN for a wrong CSRF token. */
    public Identity require(HttpServletRequest request) {
        return admit(find(request).orElseThrow(() -> signInFirst(request)), request);
    }

    /** Returns the client. Throws like {@link #require} and {@link Identity#requireSession}. */
    public Identity requireSession(HttpServletRequest request) {
        Identity identity = require(request);
        identity.requireSession();
        return identity;
    }

    /** {@linkplain RecentSignIn#renew Renews} the sign-in of the client. Throws like {@link #requireSession}. */
    public void renewSignIn(HttpServletRequest request, Sessions.Opened proof) {
        new RecentSignIn(directory.database()).renew(require(request).requireSession(), proof.identity());
    }

    /**
     * Checks that the client may read or write public data, depending on the HTTP method. Throws like
     * {@link #require}. A revoked credential passes this check for up to five seconds. Never waits for the directory.
     */
    public void requireSignInUnlessPublic(HttpServletRequest request) {
        requireSignInUnlessPublic(request, needed(request));
    }

    void requireSignInUnlessPublic(HttpServletRequest request, PublicAccess needed) {
        if (publicAccess().includes(needed)) {
            AccessCheckFilter.watchPublic(request, () -> publicAccess().includes(needed));
        } else {
            Identity identity = AuthHeaders.credential(request).flatMap(recent::fresh)
                    .orElseGet(() -> requireAtOnce(request, true));
            bind(request, admit(identity, request));
        }
    }

    /**
     * Returns the client like {@link #require}, but never waits for a directory that is away. It then accepts only
     * {@link NodeSessions} and, if {@code mayBeStale}, {@link RecentClients}; other credentials get its refusal.
     */
    Identity requireAtOnce(HttpServletRequest request, boolean mayBeStale) {
        String credential = AuthHeaders.credential(request).orElseThrow(() -> signInFirst(request));
        if (!directory.isUp()) {
            Optional<Identity> known = recent.before(directory.sinceLastUp(), credential)
                    .filter(_ -> mayBeStale).or(() -> nodeSessions.find(request));
            if (known.isPresent()) {
                return admit(known.get(), request);
            }
            directory.requireUp();
        }
        return require(request);
    }

    /** Keeps revoked credentials from working again in an outage of the directory. Call it every few seconds. */
    public void forgetRevoked() {
        recent.forgetRevoked(directory.database());
    }

    /** Returns the client as a {@link Caller} for rights checks. {@code secret} identifies an anonymous uploader. */
    public Caller caller(HttpServletRequest request, Optional<String> secret) {
        return caller(request, find(request).map(identity -> admit(identity, request)), secret);
    }

    /** Returns the signed-in client as a {@link Caller} for rights checks. Throws like {@link #require}. */
    public Caller requireCaller(HttpServletRequest request) {
        return caller(request, Optional.of(require(request)), Optional.empty());
    }

    /** Returns the caller. Throws like {@link #require} and {@link Identity#requireAccount}. */
    public Caller requireAccount(HttpServletRequest request) {
        Identity identity = require(request);
        identity.requireAccount();
        return caller(request, Optional.of(identity), Optional.empty());
    }

    /** Returns the caller. Throws like {@link #require}, and FORBIDDEN for a token of the node that can only write. */
    public Caller requireAccountOrAdministrator(HttpServletRequest request) {
        Caller caller = requireCaller(request);
        if (caller.account().isEmpty() && !caller.isAdministrator()) {
            throw FORBIDDEN.because("this token has no account; sign in with one");
        }
        return caller;
    }

    /** Returns what anonymous clients may do. */
    public PublicAccess publicAccess() {
        return policy().publicAccess();
    }

    /** Returns who may use the drive now. Never waits for the directory. */
    public DrivePolicy policy() {
        return policies.current();
    }

    public Brand brand() {
        return policies.brand().current();
    }

    /** The address of the client, as {@link ClientAddresses#client} writes it. */
    public String client(HttpServletRequest request) {
        return ClientAddressResolver.client(addresses, request);
    }

    /** The whole address of the client, also for IPv6. */
    public InetAddress address(HttpServletRequest request) {
        return ClientAddressResolver.address(addresses, request);
    }

    public Audit.Actor actor(Identity identity, HttpServletRequest request) {
        return new Audit.Actor(identity.name(), client(request), identity.account(), identity.session(),
                identity.token(), identity.isAdministrator());
    }

    public Sessions.Device device(HttpServletRequest request, Sessions.Kind kind) {
        return new Sessions.Device(kind, client(request),
                Optional.ofNullable(request.getHeader("User-Agent")).orElse(""));
    }

    /** Returns a Set-Cookie header for a path below the context. An empty value deletes the cookie. */
    public String cookie(HttpServletRequest request, String name, String value, String path) {
        return cookie(request, name, value, path, Sessions.BROWSER_LIFETIME, STRICT);
    }

    /** Returns a Set-Cookie header for a path below the context, with a lifetime of its own. */
    public String cookie(HttpServletRequest request, String name, String value, String path, Duration lifetime) {
        return cookie(request, name, value, path, lifetime, STRICT);
    }

    /** Returns the Set-Cookie header for the new session of a device. */
    public String sessionCookie(HttpServletRequest request, Sessions.Opened session, Sessions.Device device) {
        return cookie(request, AuthHeaders.SESSION, session.secret().text(), "/", device.lifetime(), STRICT);
    }

    /** Returns a Set-Cookie header for a cookie that the browser also sends when it comes from another site. */
    public String laxCookie(HttpServletRequest request, String name, String value, String path) {
        return cookie(request, name, value, path, Sessions.BROWSER_LIFETIME, "; HttpOnly; SameSite=Lax");
    }

    /** Returns a Set-Cookie header without HttpOnly, so scripts on all our pages can read the cookie. */
    public String readableCookie(HttpServletRequest request, String name, String value) {
        return cookie(request, name, value, "/", Sessions.BROWSER_LIFETIME, "; SameSite=Strict");
    }

    private String cookie(HttpServletRequest request, String name, String value, String path, Duration lifetime,
            String flags) {
        return name + "=" + value + "; Path=" + request.getContextPath() + path + "; Max-Age="
                + (value.isEmpty() ? 0 : lifetime.toSeconds()) + flags
                + (isSecure(request) ? "; Secure" : "");
    }

    /** Whether the client uses TLS, possibly to a proxy. */
    public boolean isSecure(HttpServletRequest request) {
        return ClientAddressResolver.isSecure(addresses, request);
    }

    /** The URL of the drive as this client reaches it, without a slash at its end. */
    public String driveUrl(HttpServletRequest request) {
        return (isSecure(request) ? "https://" : "http://")
                + Objects.requireNonNullElse(request.getHeader("Host"), request.getServerName())
                + request.getContextPath();
    }

    /** Returns an already authenticated client as a {@link Caller} for rights checks. */
    public Caller caller(HttpServletRequest request, Optional<Identity> identity, Optional<String> secret) {
        String client = client(request);
        identity.ifPresent(known -> bind(request, known));
        String address = Subjects.address(client);
        boolean isAdmitted = identity.isPresent() || publicAccess().includes(needed(request));
        List<String> subjects = new ArrayList<>();
        if (isAdmitted) {
            subjects.add(Subjects.EVERYBODY);
        }
        if (!AuthHeaders.isCrossOrigin(request)) {  // otherwise any site could use the address of its visitors
            subjects.add(address);
        }
        return new Caller(identity.map(Identity::name).orElse(Subjects.EVERYBODY), client,
                identity.filter(Identity::isAdministrator).isPresent(), identity.flatMap(Identity::account),
                secret.filter(_ -> isAdmitted).map(Subjects::secret), subjects, Set.of(),
                identity.flatMap(Identity::token), identity.map(Identity::limit).orElse(CredentialLimit.NONE),
                owner(request, identity), identity.flatMap(Identity::session), Optional.empty());
    }

    /**
     * Returns the owner of what the client stores, on a route that needs no sign-in. A credential that is invalid or
     * limited counts as none. So does one that cannot be checked: this never waits for a directory that is away.
     */
    public Owner owner(HttpServletRequest request) {
        return owner(request, AuthHeaders.credential(request)
                .flatMap(credential -> recent.fresh(credential).or(() -> findAtOnce(request, credential)))
                .filter(identity -> !identity.limit().isLimited()));
    }

    private Optional<Identity> findAtOnce(HttpServletRequest request, String credential) {
        try {
            if (directory.isUp()) {
                Optional<Identity> found = source.find(request);
                recent.update(credential, found);
                return found;
            }
        } catch (SqlFailure | ProblemException _) {
            return recent.before(directory.sinceLastUp(), credential);
        }
        return recent.before(directory.sinceLastUp(), credential).or(() -> nodeSessions.find(request));
    }

    /** A request that may store in the name of an identity ends with its access, even where strangers may store. */
    private Owner owner(HttpServletRequest request, Optional<Identity> identity) {
        if (identity.isPresent() && !AuthHeaders.isSafe(request)) {
            bind(request, identity.get());
        }
        return identity.map(Authenticator::ownerOf)
                .orElseGet(() -> Owner.ofAddress(client(request), ClientAddressResolver.isLocal(request)));
    }

    /** Makes the request end with the access of an identity, and take its turns in the gate. */
    private void bind(HttpServletRequest request, Identity identity) {
        AccessCheckFilter.watch(request, actor(identity, request)::requireAccess);
        request.setAttribute(FORMER_NAMES, identity.formerNames());
        RequestScope.admission(request).identify(identity.name());
    }

    private static Owner ownerOf(Identity identity) {
        return identity.account().map(Owner::ofAccount).orElse(Owner.OPERATOR);
    }

    private static Identity admit(Identity identity, HttpServletRequest request) {
        if (request.getAttribute(ADMITS_LIMITED) == null) {
            identity.limit().requireNone();
        }
        RequestScope.admission(request).identify(identity.name());
        return identity;
    }

    private static PublicAccess needed(HttpServletRequest request) {
        return AuthHeaders.isSafe(request) ? PublicAccess.READ : PublicAccess.WRITE;
    }

    private static ProblemException signInFirst(HttpServletRequest request) {
        if (AuthHeaders.cookie(request, AuthHeaders.SESSION).isPresent() && AuthHeaders.session(request).isEmpty()) {
            return FORBIDDEN.because("the header " + AuthHeaders.CSRF + " is missing or wrong; reload the page");
        }
        return AuthHeaders.unauthenticated(request,
                "sign in, or send a token as Authorization: Bearer, or an app password as the password of Basic");
    }
}
