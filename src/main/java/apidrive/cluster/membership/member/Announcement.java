package apidrive.cluster.membership.member;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import apidrive.common.wire.NodeId;

/**
 * A node's signed description of itself. The valid announcement with the highest sequence (SWIM's incarnation number)
 * wins.
 *
 * <p>The packed form is a version byte, the public key (32 bytes), the signature (64), the sequence (8), the
 * {@link Profile}, and any fields that a later version adds. It is stored as received, so that a signature over
 * unknown fields still verifies.
 */
public final class Announcement {
    /** The maximum size of a packed announcement. */
    public static final int MAX_BYTES = 768;
    /** The size of key and signature, which are incompressible. */
    public static final int PROOF_BYTES = NodeKey.PUBLIC_BYTES + NodeKey.SIGNATURE_BYTES;
    public static final int BODY_FROM = 1 + PROOF_BYTES;
    public static final int PROFILE_FROM = BODY_FROM + Long.BYTES;
    private static final int FORMAT = 1;
    private static final int SIGNATURE_FROM = 1 + NodeKey.PUBLIC_BYTES;
    /** Prefixes the signed bytes, so that a signature made for another purpose is not valid here. */
    private static final String PURPOSE = "apidrive announcement";

    private final byte[] packed;
    private final NodeId id;
    private final long sequence;
    private Profile profile;

    private Announcement(byte[] packed, NodeId id) {
        this.packed = packed;
        this.id = id;
        this.sequence = sequenceOf(packed);
    }

    /** Creates the announcement of {@code key}'s node for the named network. */
    public static Announcement sign(NodeKey key, String network, Profile profile, long sequence) {
        Packer body = new Packer().put64(sequence);
        profile.pack(body);
        byte[] publicKey = key.publicKey();
        byte[] signature = key.sign(bytesToSign(network, publicKey, body.toBytes()));
        return new Announcement(new Packer().put8(FORMAT).putRaw(publicKey).putRaw(signature).putRaw(body.toBytes())
                .toBytes(), key.id());
    }

    /** Parses the packed form; call {@link #verify} before trusting it. Throws MALFORMED. */
    public static Announcement of(byte[] packed) {
        if (packed.length > MAX_BYTES || packed.length < PROFILE_FROM || packed[0] != FORMAT) {
            throw MALFORMED.because("not an announcement of format " + FORMAT);
        }
        if (sequenceOf(packed) < 0) {
            throw MALFORMED.because("the sequence is negative");
        }
        return new Announcement(packed, NodeId.of(Arrays.copyOfRange(packed, 1, SIGNATURE_FROM)));
    }

    /** Wraps, without copying, bytes that {@link #of} has already checked. */
    static Announcement wrap(byte[] packed, NodeId id) {
        return new Announcement(packed, id);
    }

    static long sequenceOf(byte[] packed) {
        return new Unpacker(packed, BODY_FROM, packed.length).get64();
    }

    /** Whether its node signed it for the named network. Takes a fraction of a millisecond. */
    public boolean verify(String network) {
        byte[] publicKey = publicKey();
        return NodeKey.verify(publicKey,
                bytesToSign(network, publicKey, Arrays.copyOfRange(packed, BODY_FROM, packed.length)),
                Arrays.copyOfRange(packed, SIGNATURE_FROM, BODY_FROM));
    }

    public NodeId id() {
        return id;
    }

    public byte[] publicKey() {
        return Arrays.copyOfRange(packed, 1, SIGNATURE_FROM);
    }

    public long sequence() {
        return sequence;
    }

    /**
     * Parses the profile. Throws MALFORMED if it is invalid, which cannot happen once the announcement is admitted.
     */
    public Profile profile() {
        if (profile == null) {
            profile = Profile.unpack(new Unpacker(packed, PROFILE_FROM, packed.length));
        }
        return profile;
    }

    /** A copy of the packed form, for storing or sending. */
    public byte[] toBytes() {
        return packed.clone();
    }

    public byte[] packed() {
        return packed;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Announcement announcement && Arrays.equals(packed, announcement.packed);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(packed);
    }

    @Override
    public String toString() {
        return "Announcement[" + id + " sequence " + sequence + "]";
    }

    private static byte[] bytesToSign(String network, byte[] publicKey, byte[] body) {
        return new Packer().putRaw(PURPOSE.getBytes(StandardCharsets.US_ASCII)).put8(0).putText(network)
                .put8(FORMAT).putRaw(publicKey).putRaw(body).toBytes();
    }
}
