package apidrive.directory.dumps;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.wire.Digest;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.secret.MasterKey;

/**
 * The description of a dump, signed by its directory. So a node can pass it on, but can neither change it nor invent a
 * newer one. Descriptions of the same bytes by the same directory are equal. Immutable.
 */
public final class SignedDump {
    /** By epoch and number, so no clock decides which dump is newer. */
    public static final Comparator<SignedDump> NEWEST_FIRST = Comparator.comparingLong(SignedDump::epoch)
            .thenComparingLong(SignedDump::number).thenComparing(SignedDump::at).reversed();
    /** The longest result of {@link #encoded}. */
    static final int MAX_BYTES = 1_024;
    /** Dumps are stored and sent in parts of this size. */
    static final int PART_BYTES = 1 << 20;
    private static final byte[] PURPOSE = "apidrive directory dump".getBytes(US_ASCII);
    private static final int MIN_BYTES =
            NodeKey.SIGNATURE_BYTES + PURPOSE.length + NodeKey.PUBLIC_BYTES + Digest.BYTES + 5 * Long.BYTES;
    private static final int ID_DIGITS = 12;

    private final byte[] encoded;
    private final UUID directory;
    private final Digest sha256;
    private final long epoch;
    private final long number;
    private final Instant at;
    private final long files;
    private final long size;
    /** The directory's id, encrypted with the master key: a node without that key cannot invent a directory. */
    private final String proof;

    /** Throws MALFORMED unless {@code encoded} is a description with a valid signature. */
    SignedDump(byte[] encoded) {
        if (encoded.length < MIN_BYTES || encoded.length > MAX_BYTES) {
            throw MALFORMED.because("this is not the description of a dump");
        }
        ByteBuffer in = ByteBuffer.wrap(encoded);
        byte[] signature = next(in, NodeKey.SIGNATURE_BYTES);
        byte[] message = Arrays.copyOfRange(encoded, in.position(), encoded.length);
        boolean isDump = Arrays.equals(next(in, PURPOSE.length), PURPOSE);
        byte[] publicKey = next(in, NodeKey.PUBLIC_BYTES);
        if (!isDump || !NodeKey.verify(publicKey, message, signature)) {
            throw MALFORMED.because("the description of the dump is not signed by its directory");
        }
        this.encoded = encoded.clone();
        this.directory = NodeId.of(publicKey).uuid();
        this.sha256 = Digest.ofBytes(next(in, Digest.BYTES));
        this.epoch = in.getLong();
        this.number = in.getLong();
        this.at = Instant.ofEpochMilli(in.getLong());
        this.files = in.getLong();
        this.size = in.getLong();
        this.proof = new String(next(in, in.remaining()), US_ASCII);
    }

    /** The encrypted file of a dump. */
    record File(Digest sha256, long size) {
    }

    static SignedDump sign(Dump.Summary summary, long number, File file, NodeKey directoryKey, MasterKey masterKey) {
        ByteBuffer out = ByteBuffer.allocate(MAX_BYTES).put(PURPOSE).put(directoryKey.publicKey())
                .put(file.sha256().bytes()).putLong(summary.epoch()).putLong(number)
                .putLong(summary.at().toEpochMilli()).putLong(summary.files()).putLong(file.size())
                .put(masterKey.encrypt(directoryKey.id().uuid().toString()).getBytes(US_ASCII));
        byte[] message = Arrays.copyOf(out.array(), out.position());
        return new SignedDump(ByteBuffer.allocate(NodeKey.SIGNATURE_BYTES + message.length)
                .put(directoryKey.sign(message)).put(message).array());
    }

    /** The name of the dump for operators: the first 12 hexadecimal digits of its SHA-256. */
    public String id() {
        return sha256.toString().substring(0, ID_DIGITS);
    }

    public UUID directory() {
        return directory;
    }

    public long epoch() {
        return epoch;
    }

    /** When the dump began, in whole milliseconds. */
    public Instant at() {
        return at;
    }

    /** The number of files, including those in the trash. */
    public long files() {
        return files;
    }

    /** The bytes of the encrypted dump. */
    public long size() {
        return size;
    }

    /** Whether the dump was written with this master key. */
    public boolean isOpenedBy(MasterKey masterKey) {
        return masterKey.decrypt(proof).equals(Optional.of(directory.toString()));
    }

    /** Orders the dumps of one epoch. */
    public long number() {
        return number;
    }

    Digest sha256() {
        return sha256;
    }

    int parts() {
        return (int) Math.ceilDiv(size, PART_BYTES);
    }

    byte[] encoded() {
        return encoded.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SignedDump dump && dump.sha256.equals(sha256) && dump.directory.equals(directory);
    }

    @Override
    public int hashCode() {
        return sha256.hashCode();
    }

    /** Reads the next {@code length} bytes. */
    static byte[] next(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
