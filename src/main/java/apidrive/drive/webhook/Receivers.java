package apidrive.drive.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.batch.Bulkhead;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.features.webhook.Deliveries;
import apidrive.directory.features.webhook.EventFilter;
import apidrive.directory.features.webhook.Message;
import apidrive.directory.features.webhook.Webhook;
import apidrive.directory.features.webhook.Webhooks;
import apidrive.piece.cloud.CloudHttp;
import com.google.common.hash.Hashing;

/**
 * Posts messages to the receivers of webhooks, with the rules for the addresses of clouds. Signs them as Standard
 * Webhooks 1.0 says (standardwebhooks.com). Thread-safe.
 */
public final class Receivers implements Deliveries.Sender, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);  // the shortest that the standard recommends
    private static final int MAX_ANSWER_BYTES = 64 << 10;  // only the status counts
    private static final int MAX_CHECKS = 8;  // each blocks a thread of the web server
    private static final String SECRET_PREFIX = "whsec_";
    private static final int SECRET_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final Bulkhead checks = new Bulkhead(MAX_CHECKS, "too many webhooks are being checked");
    private final CloudHttp http;
    private final MasterKey masterKey;
    private final InstantSource clock;

    /** {@code allowsPrivate} allows private addresses, and http without TLS. */
    public Receivers(boolean allowsPrivate, MasterKey masterKey, InstantSource clock) {
        this(allowsPrivate, masterKey, clock, TIMEOUT);
    }

    Receivers(boolean allowsPrivate, MasterKey masterKey, InstantSource clock, Duration timeout) {
        this.http = new CloudHttp(allowsPrivate, InetAddress::getAllByName, timeout, Webhooks.MAX_IN_ALL + MAX_CHECKS);
        this.masterKey = masterKey;
        this.clock = clock;
    }

    /** Checks the address of a URL, and generates a secret. Throws MALFORMED and BUSY. */
    public Webhooks.Draft draft(FilePath folder, String url, List<EventFilter> filters) {
        URI allowed = checks.run(() -> http.requireAllowed(url));
        byte[] key = new byte[SECRET_BYTES];
        random.nextBytes(key);
        return new Webhooks.Draft(folder, allowed, filters,
                masterKey.encrypt(SECRET_PREFIX + Base64.getEncoder().encodeToString(key)));
    }

    /** Returns the secret that the receiver needs; empty if another master key has encrypted it. */
    public Optional<String> secret(Webhook webhook) {
        return masterKey.decrypt(webhook.encryptedSecret());
    }

    /** Sends a test message at once, and returns like {@link #send}. Throws BUSY. */
    public Optional<String> test(Webhook webhook) {
        return webhook.isStopped() ? Optional.of("the webhook has stopped; resume it first")
                : checks.run(() -> send(webhook, Message.test(webhook, clock.instant())));
    }

    @Override
    public Optional<String> send(Webhook webhook, Message message) {
        Optional<String> secret = secret(webhook);
        if (secret.isEmpty()) {
            return Optional.of("this server's master key does not decrypt the secret of the webhook");
        }
        byte[] body = Format.JSON.write(message.body());
        String id = "msg_" + message.id();
        String time = Long.toString(clock.instant().getEpochSecond());
        Map<String, String> headers = Map.of("Content-Type", Format.JSON_TYPE, "webhook-id", id,
                "webhook-timestamp", time, "webhook-signature", sign(secret.get(), id + "." + time + ".", body));
        try {
            int status = http.post(webhook.url(), headers, body, MAX_ANSWER_BYTES);
            return status / 100 == 2 ? Optional.empty() : Optional.of(webhook.url().getHost() + " answers with status "
                    + status + (status / 100 == 3 ? "; redirects are not followed" : ""));
        } catch (ProblemException e) {
            return Optional.of(e.detail());
        }
    }

    /** Also aborts the requests that are running. */
    @Override
    public void close() {
        http.close();
    }

    private static String sign(String secret, String head, byte[] body) {
        byte[] key = Base64.getDecoder().decode(secret.substring(SECRET_PREFIX.length()));
        byte[] code = Hashing.hmacSha256(key).newHasher().putString(head, UTF_8).putBytes(body).hash().asBytes();
        return "v1," + Base64.getEncoder().encodeToString(code);
    }
}
