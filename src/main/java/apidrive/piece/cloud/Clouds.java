package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.BUSY;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import apidrive.common.batch.Bulkhead;
import apidrive.common.config.CloudConfig;
import apidrive.common.gate.GateLimits;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.StoreSecrets;
import apidrive.piece.ByteStore;
import apidrive.piece.StoreConnector;
import apidrive.piece.large.LargeStore;
import com.google.common.base.Suppliers;

/** Opens and checks the stores of all kinds of clouds, and gets grants from providers. Thread-safe. */
public final class Clouds implements StoreConnector, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);  // enough for a piece at 35 KB/s
    private static final Duration OBJECT_STORE_TIMEOUT = Duration.ofSeconds(15);  // clients are waiting
    private static final int OBJECT_STORE_CONNECTIONS = 2 * GateLimits.MAX_TRANSFERS;  // each download keeps one
    private static final int MAX_CHECKS = 8;  // each blocks a thread of the web server

    private final CloudHttp http;
    /** Only an administrator names the object store, and it is usually in the company's own network. */
    private final CloudHttp objectStoreHttp =
            new CloudHttp(true, InetAddress::getAllByName, OBJECT_STORE_TIMEOUT, OBJECT_STORE_CONNECTIONS);
    private final Providers providers;
    private final StoreSecrets secrets;
    private final Bulkhead checks = new Bulkhead(MAX_CHECKS, "too many clouds are being checked");
    private final Set<String> checkingCallers = ConcurrentHashMap.newKeySet();
    /** Separate, so that slow buckets of users cannot keep others from signing in. */
    private final Bulkhead signIns = new Bulkhead(MAX_CHECKS, "too many people are signing in");

    public Clouds(CloudConfig config, StoreSecrets secrets, InstantSource clock) {
        this.http = new CloudHttp(config.allowsPrivate(), InetAddress::getAllByName, TIMEOUT);
        this.providers = new Providers(config, http, clock);
        this.secrets = secrets;
    }

    /** Throws STORE_UNAVAILABLE for the store of a provider that this node has no client id for. */
    @Override
    public ByteStore open(StoreAddress address) {
        return open(address, secrets);
    }

    /** Opens the object store of the drive, without contacting it. */
    public LargeStore openLarge(StoreAddress address) {
        return openLarge(address, secrets);
    }

    /** Opens the object store with this id in a bucket that is not saved. Throws MALFORMED. */
    public LargeStore openLarge(UUID id, CloudSettings bucket) {
        return openLarge(new StoreAddress(id, StoreKind.OBJECT_STORE, bucket.newAddress().settings()),
                new UnsavedSecrets(bucket.secrets()));
    }

    /**
     * Writes, reads and deletes a test piece in a new store. Throws STORE_CHECK_FAILED and BUSY.
     *
     * @param caller the name of the account or token that asks; each may run one check at a time
     */
    public void checkNew(String caller, StoreAddress address, Map<String, String> credentials) {
        checkFor(caller, new CredentialCheck(open(address, new UnsavedSecrets(credentials)))::checkNew);
    }

    /** Writes, reads and deletes a test piece in the new store of a grant. Throws STORE_CHECK_FAILED and BUSY. */
    public void checkNew(Grant grant) {
        check(signIns, new CredentialCheck(open(grant.address(), grant.tokens()))::checkNew);
    }

    /**
     * Checks new credentials of an existing store, which must return one of {@code pieces} unless there are none. The
     * store may be full. Throws STORE_CHECK_FAILED and BUSY.
     *
     * @param caller the name of the account or token that asks; each may run one check at a time
     */
    public void checkAgain(String caller, StoreAddress address, Map<String, String> credentials, List<UUID> pieces) {
        checkFor(caller, () -> new CredentialCheck(open(address, new UnsavedSecrets(credentials))).checkAgain(pieces));
    }

    /** Checks the object store of the drive, new or not. Has the parameters and errors of {@link #checkAgain}. */
    public void checkObjectStore(String caller, StoreAddress address, Map<String, String> credentials,
            List<UUID> pieces) {
        checkFor(caller,
                () -> CredentialCheck.checkObjectStore(openLarge(address, new UnsavedSecrets(credentials)), pieces));
    }

    /** The providers that this node has a client id for. */
    public List<Provider> providers() {
        return providers.configured();
    }

    /** Returns the provider's page that asks the user for consent. */
    public URI consentPage(Authorization request) {
        return providers.client(request.provider().kind()).consentPage(request);
    }

    /**
     * Exchanges the code from the consent page for tokens, and asks whose account it is. Throws MALFORMED for a wrong
     * code, STORE_UNAVAILABLE and BUSY.
     */
    public Grant redeem(Authorization request, String code) {
        return signIns.run(() -> {
            StoreKind kind = request.provider().kind();
            StoreSecrets tokens = new UnsavedSecrets(providers.client(kind).redeem(request, code));
            UUID id = UUID.randomUUID();
            AccountStore store = providers.open(new StoreAddress(id, kind, Map.of()), tokens);
            store.usage();  // a user may consent to the profile only; such tokens must not replace ones that work
            Profile profile = store.profile();
            return new Grant(request.provider(), profile, new StoreAddress(id, kind, Map.of(Grant.UID, profile.uid())),
                    tokens);
        });
    }

    @Override
    public void close() {
        http.close();
        objectStoreHttp.close();
    }

    private void checkFor(String caller, Runnable steps) {
        if (!checkingCallers.add(caller)) {
            throw BUSY.because("another cloud of yours is being checked", TIMEOUT);
        }
        try {
            check(checks, steps);
        } finally {
            checkingCallers.remove(caller);
        }
    }

    private static void check(Bulkhead limit, Runnable steps) {
        Bulkhead.Permit permit = limit.acquire();
        try (permit) {
            steps.run();
        }
    }

    private S3LargeStore openLarge(StoreAddress address, StoreSecrets source) {
        return new S3LargeStore(objectStoreHttp, address, Suppliers.memoize(() -> source.read(address.id())));
    }

    private ByteStore open(StoreAddress address, StoreSecrets source) {
        return switch (address.kind()) {
            case OBJECT_STORE -> openLarge(address, source);
            case S3 -> new S3Store(http, address, () -> source.read(address.id()));
            case WEBDAV -> new WebDavStore(http, address, () -> source.read(address.id()));
            default -> providers.open(address, source);
        };
    }
}
