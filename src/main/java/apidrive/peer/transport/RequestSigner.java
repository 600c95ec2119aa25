package apidrive.peer.transport;

import static apidrive.problem.Problem.FOREIGN_NETWORK;
import static apidrive.problem.Problem.MALFORMED;
import static apidrive.problem.Problem.OTHER_PARTITIONS;
import static apidrive.problem.Problem.REPEATED_CALL;
import static apidrive.problem.Problem.WRONG_NETWORK_KEY;
import static apidrive.problem.Problem.WRONG_RECEIVER;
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

import apidrive.peer.member.NodeKey;
import apidrive.wire.NodeId;

/**
 * The header fields of a call between peers. The sender signs network, path, its public key, the receiver, time, a random
 * text and the body's SHA-256 with its node key. It signs an HMAC-SHA256 (RFC 2104) of these. The HMAC of a closed network
 * uses the shared key, so one signature proves both keys. An answer is proven by the shared key, and in an open network by
 * TLS alone.
 *
 * <p>A receiver answers a call once. It remembers calls for a minute, and refuses those more than 30 s from its own time, or
 * possibly from before its start. Clocks may differ by days: the refusal contains a valid time, and the sender repeats the
 * call with it. Threads may share it.
 */
public final class RequestSigner {
    static final String NETWORK = "Apidrive-Network";
    static final String PARTITIONS = "Apidrive-Partitions";
    /** The public key of the sender, whose hash is its id. */
    public static final String SENDER = "Apidrive-Node";
    /** The id of the node that is called; missing when the sender knows only a URL. */
    public static final String RECEIVER = "Apidrive-Receiver";
    /** Milliseconds of the receiver's clock. */
    static final String TIME = "Apidrive-Time";
    static final String NONCE = "Apidrive-Nonce";
    static final String DIGEST = "Apidrive-Digest";
    /** Of a call the signature, of an answer an HMAC. */
    public static final String PROOF = "Apidrive-Proof";
    private static final String ALGORITHM = "HmacSHA256";
    private static final String CALL = "apidrive peer call";
    private static final String ANSWER = "apidrive peer answer";
    private static final String CLOCK = "apidrive peer time";
    private static final int NONCE_BYTES = 16;
    private static final String NONE = "";
    private static final Pattern NUMBER = Pattern.compile("\\d{1,10}");
    private static final Pattern MILLIS = Pattern.compile("\\d{1,15}");
    private static final Pattern BASE64 = Pattern.compile("[\\w-]{22,86}");

    /** A call whose head is proven; {@code proof} is what its answer refers to. */
    public record Opened(NodeId sender, String proof, String digest) {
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
    private final SecretKeySpec key;
    private final SecureRandom random = new SecureRandom();
    private final ReplayGuard answered;
    private volatile String fence;

    /**
     * Of a node that places chunks in {@code 2^partitionBits} parts.
     *
     * @param key   what a closed network shares, empty in an open one
     * @param clock the same on all servers of this node, since a call may reach any of them
     */
    public RequestSigner(String network, int partitionBits, Optional<byte[]> key, NodeKey self, InstantSource clock) {
        this.network = network;
        this.partitions = Integer.toString(1 << partitionBits);
        this.self = self;
        this.publicKey = text(self.publicKey());
        this.isClosed = key.isPresent();
        this.key = new SecretKeySpec(key.orElseGet(() -> network.getBytes(UTF_8)), ALGORITHM);
        this.answered = new ReplayGuard(clock);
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

    /** Milliseconds of this node's clock. */
    public long time() {
        return answered.time();
    }

    /** The SHA-256 of a body, as {@link #seal} takes it. The buffers stay as they are. */
    public static String digest(List<ByteBuffer> body) {
        try {
            MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
            body.forEach(part -> sha256.update(part.duplicate()));
            return text(sha256.digest());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /**
     * The header fields of a call.
     *
     * @param path     below the peer's context
     * @param receiver empty when the peer's id is not known
     * @param time     of the receiver's clock
     */
    public Map<String, String> seal(String path, Optional<NodeId> receiver, long time, String digest) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(NETWORK, network);
        fields.put(PARTITIONS, partitions);
        fields.put(SENDER, publicKey);
        receiver.ifPresent(id -> fields.put(RECEIVER, id.toString()));
        fields.put(TIME, Long.toString(time));
        fields.put(NONCE, text(nonce));
        fields.put(DIGEST, digest);
        fields.put(PROOF, text(self.sign(signed(path, fields::get))));
        return fields;
    }

    /**
     * The node that a call claims to come from: cheap checks, before {@link #open} proves the claim. Throws FOREIGN_NETWORK,
     * OTHER_PARTITIONS, WRONG_RECEIVER or MALFORMED. {@code field} tells header fields, null for one that is missing.
     */
    public NodeId sender(UnaryOperator<String> field) {
        String named = field.apply(NETWORK);
        if (!network.equals(named)) {
            throw FOREIGN_NETWORK.because(named == null ? "the call names no network"
                    : "this node belongs to another network than the call");
        }
        String parts = field.apply(PARTITIONS);
        if (!partitions.equals(parts)) {
            throw OTHER_PARTITIONS.because("APIDRIVE_PARTITIONS is " + partitions + " on the node that was called and "
                    + (matches(NUMBER, parts) ? parts : "no number") + " on the one that called: they would look for chunks in "
                    + "different places; all nodes of a network have the same");
        }
        String receiver = field.apply(RECEIVER);
        if (receiver != null && !receiver.equals(self.id().toString())) {
            throw WRONG_RECEIVER.because("the call is meant for another node than " + self.id());
        }
        if (!matches(MILLIS, field.apply(TIME)) || !matches(BASE64, field.apply(NONCE)) || !matches(BASE64, field.apply(DIGEST))
                || !matches(BASE64, field.apply(PROOF))) {
            throw MALFORMED.because("the call is not signed");
        }
        return NodeId.of(bytes(field.apply(SENDER), NodeKey.PUBLIC_BYTES));
    }

    /**
     * Proves all but the body of a call that {@link #sender} let pass. Throws WRONG_NETWORK_KEY, and REPEATED_CALL for one
     * that was answered before or may have been.
     */
    public Opened open(String path, UnaryOperator<String> field) {
        byte[] signed = signed(path, field);
        byte[] sender = bytes(field.apply(SENDER), NodeKey.PUBLIC_BYTES);
        String proof = field.apply(PROOF);
        if (!NodeKey.verify(sender, signed, bytes(proof, NodeKey.SIGNATURE_BYTES))) {
            throw WRONG_NETWORK_KEY.because(isClosed ? "this network is closed: calls are signed with its shared key as well"
                    : "the call is not signed by its sender for this open network");
        }
        if (!answered.isNew(Long.parseLong(field.apply(TIME)), ByteBuffer.wrap(signed).getLong())) {
            String time = Long.toString(answered.taken());
            throw REPEATED_CALL.because("the call was answered before, or its time is not that of the node that was called")
                    .with(TIME, time).with(PROOF, text(mac(List.of(), CLOCK, proof, time)));
        }
        return new Opened(NodeId.of(sender), proof, field.apply(DIGEST));
    }

    /** What the answer to a call with this proof carries in {@link #PROOF}; empty in an open network. */
    public Optional<String> answerProof(String callProof, List<ByteBuffer> answer) {
        return isClosed ? Optional.of(text(mac(answer, ANSWER, network, callProof))) : Optional.empty();
    }

    /** Whether an answer to a call with this proof comes from a node of this network, as far as anything can tell. */
    boolean isProven(String callProof, byte[] answer, String proof) {
        return answerProof(callProof, List.of(ByteBuffer.wrap(answer))).map(wanted -> proof != null && areEqual(proof, wanted))
                .orElse(true);
    }

    /** The time to call again by, where an answer with these header fields refuses a call as REPEATED_CALL. */
    OptionalLong timeOfRefusal(String callProof, UnaryOperator<String> field) {
        String time = field.apply(TIME);
        String proof = field.apply(PROOF);
        return matches(MILLIS, time) && proof != null && areEqual(proof, text(mac(List.of(), CLOCK, callProof, time)))
                ? OptionalLong.of(Long.parseLong(time)) : OptionalLong.empty();
    }

    private byte[] signed(String path, UnaryOperator<String> field) {
        String receiver = field.apply(RECEIVER);
        return mac(List.of(), CALL, network, path, field.apply(SENDER), receiver == null ? NONE : receiver, field.apply(TIME),
                field.apply(NONCE), field.apply(DIGEST));
    }

    /** No text holds a line feed: HTTP forbids it in a field, and names and paths are our own. */
    private byte[] mac(List<ByteBuffer> body, String... texts) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            for (String text : texts) {
                mac.update(text.getBytes(UTF_8));
                mac.update((byte) '\n');
            }
            for (ByteBuffer part : body) {
                mac.update(part.duplicate());
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + ALGORITHM, e);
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
