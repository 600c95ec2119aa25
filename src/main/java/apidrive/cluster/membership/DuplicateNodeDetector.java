package apidrive.cluster.membership;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.net.URI;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a second database that uses this node's key, such as a clone running alongside the original. Whichever
 * node started later stops talking to peers until it is restarted.
 *
 * <p>The database stores its node's latest start time, which never decreases between restores. The node requests this
 * time from every URL announced with its key. A time earlier than its own must come from another database. An
 * announcement alone is no proof, because it may predate a restore.
 */
public final class DuplicateNodeDetector implements PeerRoute {
    /** Even a lone node calls this route, at its own URL. It changes no row. */
    public static final String PATH = "/api/peer/started";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final byte[] PURPOSE = "apidrive node started".getBytes(US_ASCII);
    private static final int NONCE_BYTES = 16;
    private static final int REQUEST_BYTES = NONCE_BYTES + 2 * Long.BYTES;
    private static final int ANSWER_BYTES = Long.BYTES + NodeKey.SIGNATURE_BYTES;
    private static final Logger LOG = LoggerFactory.getLogger(DuplicateNodeDetector.class);

    private final NodeKey key;
    private final PeerTable store;
    private final PeerClient client;
    private final RejectionCounts rejections;
    private final SecureRandom random = new SecureRandom();
    private final Set<URI> urls = ConcurrentHashMap.newKeySet();

    DuplicateNodeDetector(NodeKey key, PeerTable store, PeerClient client, RejectionCounts rejections) {
        this.key = key;
        this.store = store;
        this.client = client;
        this.rejections = rejections;
    }

    /** Adds a URL that was announced with this node's key. */
    void add(URI url) {
        urls.add(url);
    }

    /** Compares start times with every added URL. */
    void check() {
        urls.forEach(url -> {
            try {
                check(url);
            } catch (PeerFailure | ProblemException | SqlFailure failure) {
                LOG.debug("duplicate node check failed url={} cause={}", url, failure.getMessage());
            }
        });
    }

    @Override
    public String path() {
        return PATH;
    }

    @Override
    public int maxBytes() {
        return REQUEST_BYTES;
    }

    @Override
    public boolean isForSelf() {
        return true;
    }

    @Override
    public List<ByteBuffer> handle(NodeId sender, byte[] body) {
        if (body.length != REQUEST_BYTES) {
            throw MALFORMED.because("invalid request for this node's start time");
        }
        ByteBuffer request = ByteBuffer.wrap(body).position(NONCE_BYTES);
        long theirs = request.getLong();
        long seen = request.getLong();
        long own = store.startedAt();
        if (seen == own && theirs < own) {
            stop("a node that calls this one");
        }
        return List.of(ByteBuffer.allocate(ANSWER_BYTES).putLong(own).put(key.sign(bytesToSign(body, own))).flip());
    }

    /**
     * Fences this node if the other started earlier. If the other started later, sends a second request so that it
     * fences itself; that request carries a start time read after the first answer.
     */
    private void check(URI url) {
        long own = store.startedAt();
        long theirs = requestStartTime(url, own, 0);
        if (theirs > own) {
            long seen = theirs;
            own = store.startedAt();
            theirs = requestStartTime(url, own, seen);
        }
        if (theirs < own) {
            stop(url.toString());
        }
    }

    private long requestStartTime(URI url, long own, long seen) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] request = ByteBuffer.allocate(REQUEST_BYTES).put(nonce).putLong(own).putLong(seen).array();
        byte[] answer = client.call(key.id(), url, path(), List.of(ByteBuffer.wrap(request)), TIMEOUT, ANSWER_BYTES);
        if (answer.length == ANSWER_BYTES) {
            long theirs = ByteBuffer.wrap(answer).getLong();
            if (NodeKey.verify(key.publicKey(), bytesToSign(request, theirs),
                    Arrays.copyOfRange(answer, Long.BYTES, ANSWER_BYTES))) {
                return theirs;
            }
        }
        throw new PeerFailure(PeerFailure.Kind.NOT_A_PEER, url + " does not prove that it has this node's key", null);
    }

    private void stop(String other) {
        String reason = "Another database has the key of this node, and its node started earlier (" + other
                + "). This node does not talk to other nodes any more. "
                + "Stop one of the two; if this one is to stay, start it again";
        client.signer().fence(reason);
        rejections.reportMismatch(reason);
    }

    private static byte[] bytesToSign(byte[] request, long started) {
        return new Packer().putRaw(PURPOSE).putRaw(request).put64(started).toBytes();
    }
}
