package apidrive.cluster.transport;

import static apidrive.common.problem.Problem.FOREIGN_NETWORK;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.PARTITION_MISMATCH;
import static apidrive.common.problem.Problem.REPLAYED_CALL;
import static apidrive.common.problem.Problem.WRONG_NETWORK_KEY;
import static apidrive.common.problem.Problem.WRONG_RECEIVER;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.config.KeyRing;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Digest;
import apidrive.common.wire.NodeId;

/**
 * Signs and verifies calls between peers. The sender computes an HMAC-SHA256 (RFC 2104) over the network, the path,
 * its public key, the receiver, the time, a nonce and the body's SHA-256, and signs it with its node key. In a closed
 * network the HMAC uses the shared key, so one signature proves both keys. Answers are authenticated with the shared
 * key, or in an open network only with TLS.
 *
 * <p>A receiver answers a call once. It remembers calls for a minute, and refuses those more than 30 s from its own
 * time, or possibly from before its start. Clocks may differ by days: the refusal contains a valid time, and the
 * sender repeats the call with it. Thread-safe.
 */
public final class RequestSigner {
    static final String NETWORK = "Apidrive-Network";
    /** The version of all calls between peers. */
    static final String PROTOCOL = "Apidrive-Protocol";
    static final String PARTITIONS = "Apidrive-Partitions";
    /** The public key of the sender, whose hash is its id. */
    public static final String SENDER = "Apidrive-Node";
    /** The id of the node that is called; missing when the sender knows only a URL. */
    public static final String RECEIVER = "Apidrive-Receiver";
    /** The time of the call by the receiver's clock, in milliseconds. */
    static final String TIME = "Apidrive-Time";
    static final String NONCE = "Apidrive-Nonce";
    static final String DIGEST = "Apidrive-Digest";
    /** The signature in a call; an HMAC in an answer. */
    public static final String PROOF = "Apidrive-Proof";
    private static final String VERSION = "1";
    private static final String ALGORITHM = "HmacSHA256";
    private static final String CALL = "apidrive peer call";
    private static final String ANSWER = "apidrive peer answer";
    private static final String CLOCK = "apidrive peer time";
    private static final int NONCE_BYTES = 16;
    private static final String NONE = "";
    private static final Pattern NUMBER = Pattern.compile("\\d{1,10}");
    private static final Pattern MILLIS = Pattern.compile("\\d{1,15}");
    private static final Pattern BASE64 = Pattern.compile("[\\w-]{22,86}");

    /** A call whose headers are verified; {@code proof} is its signature, to which the answer is tied. */
    public record VerifiedCall(NodeId sender, String proof, String digest) {
        /** Throws MALFORMED when this is not the body that was signed. */
        public void check(byte[] body) {
            if (!areEqual(digest, RequestSigner.digest(List.of(ByteBuffer.wrap(body))))) {
                throw MALFORMED.because("the body is not the one that was signed");
            }
        }
    }

    private final String network;
    private final String partitions;
    private final NodeKey self;
    private final String publicKey;
    private final boolean isClosed;
    private final KeyRing keys;
    private final SecureRandom random = new SecureRandom();
    private final ReplayGuard replayGuard;
    private volatile String fence;

    /**
     * Creates the signer of a node that uses {@code 2^partitionBits} partitions.
     *
     * @param key   the shared key of a closed network; empty in an open one
     * @param clock must agree across all processes of this node, since a call may reach any of them
     */
    public RequestSigner(String network, int partitionBits, Optional<KeyRing> key, NodeKey self, InstantSource clock) {
        this.network = network;
        this.partitions = Integer.toString(1 << partitionBits);
        this.self = self;
        this.publicKey = text(self.publicKey());
        this.isClosed = key.isPresent();
        this.keys = key.orElseGet(() -> KeyRing.of(network.getBytes(UTF_8)));
        this.replayGuard = new ReplayGuard(clock);
    }

    /** Whether nodes prove to each other that they share a key. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Fences this node: it neither calls peers nor answers them until it is started again. */
    public void fence(String reason) {
        fence = reason;
    }

    /** Why this node is fenced; empty while it is not. */
    public Optional<String> fence() {
        return Optional.ofNullable(fence);
    }

    public NodeId id() {
        return self.id();
    }

    /** This node's current time in milliseconds. */
    public long time() {
        return replayGuard.time();
    }

    /** The SHA-256 of a body, for {@link #sign}. The buffers are not modified. */
    public static String digest(List<ByteBuffer> body) {
        MessageDigest sha256 = Digest.begin("SHA-256");
        body.forEach(part -> sha256.update(part.duplicate()));
        return text(sha256.digest());
    }

    /**
     * Signs a call and returns its header fields.
     *
     * @param path     relative to the peer's context root
     * @param receiver empty when the peer's id is not known
     * @param time     in milliseconds, by the receiver's clock
     */
    public Map<String, String> sign(String path, Optional<NodeId> receiver, long time, String digest) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(NETWORK, network);
        fields.put(PROTOCOL, VERSION);
        fields.put(PARTITIONS, partitions);
        fields.put(SENDER, publicKey);
        receiver.ifPresent(id -> fields.put(RECEIVER, id.toString()));
        fields.put(TIME, Long.toString(time));
        fields.put(NONCE, text(nonce));
        fields.put(DIGEST, digest);
        fields.put(PROOF, text(self.sign(bytesToSign(keys.current(), path, fields::get))));
        return fields;
    }

    /**
     * Returns the claimed sender after cheap checks; {@link #verify} verifies the claim. Throws FOREIGN_NETWORK,
     * WRONG_RECEIVER or MALFORMED. {@code field} returns a header's value, or null if it is missing.
     */
    public NodeId sender(UnaryOperator<String> field) {
        String callerNetwork = field.apply(NETWORK);
        if (!network.equals(callerNetwork)) {
            throw FOREIGN_NETWORK.because(callerNetwork == null ? "the call names no network"
                    : "this node and the caller belong to different networks");
        }
        String receiver = field.apply(RECEIVER);
        if (receiver != null && !receiver.equals(self.id().toString())) {
            throw WRONG_RECEIVER.because("the call is meant for another node, not for " + self.id());
        }
        if (!matches(MILLIS, field.apply(TIME)) || !matches(BASE64, field.apply(NONCE))
                || !matches(BASE64, field.apply(DIGEST)) || !matches(BASE64, field.apply(PROOF))) {
            throw MALFORMED.because("the call is not signed");
        }
        if (!VERSION.equals(field.apply(PROTOCOL))) {
            throw MALFORMED.because("the node that was called knows only version " + VERSION + " of the protocol "
                    + "between nodes; upgrade it");
        }
        return NodeId.of(bytes(field.apply(SENDER), NodeKey.PUBLIC_BYTES));
    }

    /** Returns the receiver that a call names, unverified, if that is neither this node nor the caller itself. */
    public Optional<NodeId> otherReceiver(UnaryOperator<String> field) {
        try {
            return Optional.ofNullable(field.apply(RECEIVER)).flatMap(NodeId::parse).filter(receiver -> !receiver
                    .equals(id()) && !receiver.equals(NodeId.of(bytes(field.apply(SENDER), NodeKey.PUBLIC_BYTES))));
        } catch (ProblemException unsigned) {
            return Optional.empty();
        }
    }

    /**
     * Verifies the headers of a call that passed {@link #sender}. Throws WRONG_NETWORK_KEY, PARTITION_MISMATCH, or
     * REPLAYED_CALL if it is or may be a replay.
     */
    public VerifiedCall verify(String path, UnaryOperator<String> field) {
        byte[] sender = bytes(field.apply(SENDER), NodeKey.PUBLIC_BYTES);
        String proof = field.apply(PROOF);
        byte[] signature = bytes(proof, NodeKey.SIGNATURE_BYTES);
        byte[] bytesToSign = keys.all().stream().map(key -> bytesToSign(key, path, field))
                .filter(signed -> NodeKey.verify(sender, signed, signature)).findFirst()
                .orElseThrow(() -> WRONG_NETWORK_KEY.because(isClosed
                        ? "this network is closed: calls must also be signed with its shared key"
                        : "the call is not signed by its sender for this open network"));
        requireSamePartitions(field.apply(PARTITIONS));
        if (!replayGuard.isNew(Long.parseLong(field.apply(TIME)), ByteBuffer.wrap(bytesToSign).getLong())) {
            String time = Long.toString(replayGuard.acceptedTime());
            throw REPLAYED_CALL.because(
                    "the call was answered before, or its time does not match the receiver's clock")
                    .with(TIME, time).with(PROOF, text(mac(keys.current(), List.of(), CLOCK, proof, time)));
        }
        return new VerifiedCall(NodeId.of(sender), proof, field.apply(DIGEST));
    }

    /** The {@link #PROOF} header for the answer to a call; empty in an open network. */
    public Optional<String> answerProof(String callProof, List<ByteBuffer> answer) {
        return isClosed ? Optional.of(text(mac(keys.current(), answer, ANSWER, network, callProof)))
                : Optional.empty();
    }

    /** Whether the answer to a call proves knowledge of the shared key; always true in an open network. */
    boolean isAuthentic(String callProof, byte[] answer, String proof) {
        return !isClosed || isProof(proof, List.of(ByteBuffer.wrap(answer)), ANSWER, network, callProof);
    }

    /** The time to retry with, if these headers are an authentic REPLAYED_CALL refusal; otherwise empty. */
    OptionalLong retryTime(String callProof, UnaryOperator<String> field) {
        String time = field.apply(TIME);
        String proof = field.apply(PROOF);
        return matches(MILLIS, time) && isProof(proof, List.of(), CLOCK, callProof, time)
                ? OptionalLong.of(Long.parseLong(time)) : OptionalLong.empty();
    }

    /** Runs after the check of the signature, because the log and the admin page report a mismatch. */
    private void requireSamePartitions(String callerPartitions) {
        if (!partitions.equals(callerPartitions)) {
            throw PARTITION_MISMATCH.because("APIDRIVE_PARTITIONS is " + partitions
                    + " on the node that was called and "
                    + (matches(NUMBER, callerPartitions) ? callerPartitions : "not a number")
                    + " on the one that called: "
                    + "they would look for chunks in different places; all nodes of a network need the same value");
        }
    }

    private boolean isProof(String proof, List<ByteBuffer> body, String... texts) {
        return proof != null && keys.all().stream().anyMatch(key -> areEqual(proof, text(mac(key, body, texts))));
    }

    private byte[] bytesToSign(byte[] key, String path, UnaryOperator<String> field) {
        String receiver = field.apply(RECEIVER);
        return mac(key, List.of(), CALL, network, path, field.apply(SENDER), receiver == null ? NONE : receiver,
                field.apply(TIME), field.apply(NONCE), field.apply(DIGEST));
    }

    /** Line feeds safely separate the texts: HTTP forbids them in headers, and names and paths are our own. */
    private static byte[] mac(byte[] key, List<ByteBuffer> body, String... texts) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            for (String text : texts) {
                mac.update(text.getBytes(UTF_8));
                mac.update((byte) '\n');
            }
            for (ByteBuffer part : body) {
                mac.update(part.duplicate());
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + ALGORITHM, e);
        }
    }

    private static boolean matches(Pattern pattern, String text) {
        return text != null && pattern.matcher(text).matches();
    }

    private static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] bytes(String text, int length) {
        try {
            byte[] bytes = matches(BASE64, text) ? Base64.getUrlDecoder().decode(text) : new byte[0];
            if (bytes.length == length) {
                return bytes;
            }
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("the call is not signed", e);
        }
        throw MALFORMED.because("the call is not signed");
    }

    private static boolean areEqual(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(UTF_8), other.getBytes(UTF_8));
    }
}
