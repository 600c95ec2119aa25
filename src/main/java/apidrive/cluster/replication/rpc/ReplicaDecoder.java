package apidrive.cluster.replication.rpc;

import static apidrive.cluster.replication.rpc.ReplicaEncoder.CONTINUES;
import static apidrive.cluster.replication.rpc.ReplicaEncoder.VARINT_BITS;
import static apidrive.cluster.replication.rpc.ReplicaEncoder.VERSION;
import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

import apidrive.chunk.BlockList;
import apidrive.chunk.Put;
import apidrive.chunk.Summary;
import apidrive.cluster.release.DirectorySignature;
import apidrive.cluster.release.Release;
import apidrive.cluster.release.SignedBlockList;
import apidrive.cluster.replication.replica.HintAck;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.Replica;
import apidrive.common.owner.Owner;
import apidrive.common.problem.Problem;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/**
 * Reads what {@link ReplicaEncoder} wrote. Checks each count before it allocates memory. Every method throws MALFORMED
 * if the body is wrong.
 */
final class ReplicaDecoder {
    /** An object's metadata, which precedes the bytes of its root chunk in a body. */
    private record ObjectFields(long size, ObjectDigests digests, Label label, String uploader) {
    }

    private static final int MAX_ITEMS = 1 << 20;
    private static final long MAX_MILLIS = Duration.ofDays(36_500).toMillis();

    private final ByteBuffer bytes;

    ReplicaDecoder(byte[] body) {
        bytes = ByteBuffer.wrap(body);
        if (number() != VERSION) {
            throw MALFORMED.because("the version of the body is not " + VERSION);
        }
    }

    /** Throws MALFORMED if there are more bytes. */
    void requireEnd() {
        if (bytes.hasRemaining()) {
            throw MALFORMED.because(bytes.remaining() + " bytes too many");
        }
    }

    long number() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE - 1; shift += VARINT_BITS) {
            int next = read(ByteBuffer::get);
            value |= (long) (next & CONTINUES - 1) << shift;
            if ((next & CONTINUES) == 0) {
                return value;
            }
        }
        throw MALFORMED.because("a number is too long");
    }

    boolean flag() {
        return number() == 1;
    }

    List<ChunkId> ids(int max) {
        return items(max, reader -> new ChunkId(reader.uuid()));
    }

    List<Replica> replicas(int max) {
        return items(max, ReplicaDecoder::replica);
    }

    List<LeaseInfo> leases(int max) {
        return items(max, reader -> new LeaseInfo(new ChunkId(reader.uuid()), reader.copies(), reader.duration(),
                reader.read(ByteBuffer::getLong)));
    }

    /** Reads at most {@code max} chunks, with at most {@code max} pins in all. */
    Map<ChunkId, Set<UUID>> pinsByChunk(int max) {
        Map<ChunkId, Set<UUID>> pinned = new HashMap<>();
        int[] left = {max};
        items(max, reader -> {
            ChunkId id = new ChunkId(reader.uuid());
            List<UUID> pins = reader.pins(left[0]);
            left[0] -= pins.size();
            return pinned.put(id, Set.copyOf(pins));
        });
        return pinned;
    }

    Map<ChunkId, Set<String>> ownersByChunk(int max) {
        Map<ChunkId, Set<String>> owners = new HashMap<>();
        items(max, reader -> owners.put(new ChunkId(reader.uuid()), reader.owners()));
        return owners;
    }

    List<UUID> pins(int max) {
        return items(max, ReplicaDecoder::uuid);
    }

    /** Reads a release without verifying it. */
    Release release(int max) {
        return new Release(pins(max), signature());
    }

    List<BlockList.Entry> blocks(int max) {
        return items(max, reader -> {
            BlockList.Entry entry = new BlockList.Entry(new ChunkId(reader.uuid()), reader.number(), reader.flag());
            return reader.flag() ? SignedBlockList.withSignature(entry, reader.signature()) : entry;
        });
    }

    List<HintAck> hintAcks(int max) {
        return items(max, reader -> new HintAck(new ChunkId(reader.uuid()), new NodeId(reader.uuid())));
    }

    List<IdPrefix> prefixes() {
        return items(MAX_ITEMS, reader -> reader.prefix((int) reader.numberUpTo(IdPrefix.MAX_BITS), reader.number()));
    }

    /** Reads summaries of prefixes with {@code bits} bits. */
    List<Summary> summaries(int bits) {
        long[] before = {0};
        return items(MAX_ITEMS, reader -> {
            before[0] += reader.number();
            return new Summary(reader.prefix(bits, before[0]), reader.copies(), reader.number(),
                    reader.read(ByteBuffer::getLong));
        });
    }

    List<Optional<Problem>> answers(int max) {
        return items(max, ReplicaDecoder::answer);
    }

    private Replica replica() {
        int copies = copies();
        boolean isFresh = flag();
        Duration left = duration();
        List<NodeId> hints = items(Put.MAX_COPIES, reader -> new NodeId(reader.uuid()));
        Set<UUID> pins = new HashSet<>(pins(Replica.MAX_PINS));
        Optional<ObjectFields> object = flag() ? Optional.of(object()) : Optional.empty();
        Set<String> owners = owners();
        byte[] data = new byte[(int) numberUpTo(Math.min(Chunk.MAX_BYTES, bytes.remaining()))];
        read(buffer -> buffer.get(data));
        Chunk chunk = Chunk.of(data);
        return new Replica(chunk, copies, left, isFresh, hints, pins, object.map(fields ->
                new StoredObject(chunk.digest(), fields.size(), fields.digests(), fields.label(), fields.uploader())),
                owners);
    }

    private Set<String> owners() {
        return Set.copyOf(items(Replica.MAX_OWNERS, reader -> reader.textUpTo(Owner.MAX_LENGTH)));
    }

    private ObjectFields object() {
        long size = number();
        ObjectDigests digests = ObjectDigests.of(bytes(ObjectDigests.SHA1_BYTES), bytes(ObjectDigests.SHA256_BYTES),
                bytes(ObjectDigests.SHA512_BYTES));
        String mediaType = Label.of(text(), null).mediaType();
        return new ObjectFields(size, digests,
                new Label(mediaType, Optional.of(text()).filter(name -> !name.isEmpty())).withContentEncoding(text()),
                textUpTo(2 * Digest.BYTES));
    }

    private DirectorySignature signature() {
        return DirectorySignature.decode(bytes(DirectorySignature.BYTES));
    }

    private byte[] bytes(int length) {
        byte[] read = new byte[length];
        read(buffer -> buffer.get(read));
        return read;
    }

    private String text() {
        String text = new String(bytes(Short.toUnsignedInt(read(ByteBuffer::getShort))), UTF_8);
        if (text.indexOf('\0') >= 0) {
            throw MALFORMED.because("a text contains U+0000, which PostgreSQL does not store");
        }
        return text;
    }

    private String textUpTo(int maxLength) {
        String text = text();
        if (text.length() > maxLength) {
            throw MALFORMED.because("a text has more than " + maxLength + " characters");
        }
        return text;
    }

    private Optional<Problem> answer() {
        String name = text();
        try {
            return name.isEmpty() ? Optional.empty() : Optional.of(Problem.valueOf(name));
        } catch (IllegalArgumentException _) {
            return Optional.of(Problem.INTERNAL);  // from a newer version
        }
    }

    private int copies() {
        return (int) Math.max(1, numberUpTo(Put.MAX_COPIES));
    }

    private IdPrefix prefix(int bits, long value) {
        if (value >= 1L << bits) {
            throw MALFORMED.because("no prefix of " + bits + " bits: " + value);
        }
        return new IdPrefix(bits, value);
    }

    private Duration duration() {
        return Duration.ofMillis(numberUpTo(MAX_MILLIS));
    }

    private UUID uuid() {
        return new UUID(read(ByteBuffer::getLong), read(ByteBuffer::getLong));
    }

    private long numberUpTo(long max) {
        long value = number();
        if (value > max) {
            throw MALFORMED.because("a number above " + max + ": " + value);
        }
        return value;
    }

    private <T> List<T> items(int max, Function<ReplicaDecoder, T> read) {
        int count = (int) numberUpTo(Math.min(max, bytes.remaining()));
        List<T> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            items.add(read.apply(this));
        }
        return items;
    }

    private <T> T read(Function<ByteBuffer, T> read) {
        try {
            return read.apply(bytes);
        } catch (BufferUnderflowException _) {
            throw MALFORMED.because("the body ends too early");
        }
    }
}
