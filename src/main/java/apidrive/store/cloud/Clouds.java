package apidrive.store.cloud;

import static apidrive.problem.Problem.STORE_UNAVAILABLE;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.batch.Bulkhead;
import apidrive.config.CloudConfig;
import apidrive.store.ByteStore;
import apidrive.store.StoreAddress;
import apidrive.store.StoreConnector;
import apidrive.store.StoreSecrets;

/** Opens and checks the stores of all kinds of clouds. Thread-safe. */
public final class Clouds implements StoreConnector, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);  // enough for a piece at 35 KB/s
    private static final int MAX_CHECKS = 8;  // each blocks a thread of the web server

    private final CloudHttp http;
    private final StoreSecrets secrets;
    private final Bulkhead checks = new Bulkhead(MAX_CHECKS, MAX_CHECKS, "too many clouds are being checked", TIMEOUT);

    public Clouds(CloudConfig config, StoreSecrets secrets) {
        this.http = new CloudHttp(config.allowsPrivate(), InetAddress::getAllByName, TIMEOUT);
        this.secrets = secrets;
    }

    @Override
    public ByteStore open(StoreAddress address) {
        return open(address, secrets);
    }

    /** Writes, reads and deletes a test piece in a new store. Throws STORE_CHECK_FAILED and BUSY. */
    public void checkNew(StoreAddress address, Map<String, String> credentials) {
        check(address, credentials, StoreCheck::checkNew);
    }

    /**
     * Checks new credentials of an existing store, which must return one of {@code pieces} unless there are none. The
     * store may be full. Throws STORE_CHECK_FAILED and BUSY.
     */
    public void checkAgain(StoreAddress address, Map<String, String> credentials, List<UUID> pieces) {
        check(address, credentials, store -> store.checkAgain(pieces));
    }

    @Override
    public void close() {
        http.close();
    }

    private void check(StoreAddress address, Map<String, String> credentials, Consumer<StoreCheck> steps) {
        Bulkhead.Permit permit = checks.acquire();
        try (permit) {
            steps.accept(new StoreCheck(open(address, new UnsavedSecrets(credentials))));
        }
    }

    private ByteStore open(StoreAddress address, StoreSecrets source) {
        return switch (address.kind()) {
            case S3 -> new S3Store(http, address, () -> source.read(address.id()));
            case WEBDAV -> new WebDavStore(http, address, () -> source.read(address.id()));
            default -> throw STORE_UNAVAILABLE.because("this node cannot use " + address.kind().text());
        };
    }
}
