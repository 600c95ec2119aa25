package apidrive.cluster.replication.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.chunk.BlockList;
import apidrive.chunk.Summary;
import apidrive.cluster.release.DirectorySignature;
import apidrive.cluster.release.Release;
import apidrive.cluster.replication.replica.HintAck;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.Replica;
import apidrive.common.owner.Owner;
import apidrive.common.problem.Problem;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;

/**
 * Encodes the body of a request or response between nodes. A body begins with a version byte. Counts and prefixes are
 * varints (seven bits per byte, least significant first); fixed-width numbers are big-endian. {@link ReplicaDecoder}
 * reads it.
 */
final class ReplicaEncoder {
    static final int VERSION = 1;
    static final int CONTINUES = 0x80;
    static final int VARINT_BITS = 7;
    private static final int SMALL = 1_024;  // bytes: chunks of this size and more are sent without copying them
    static final int FRAME = 256;  // maximum overhead in bytes of a chunk, and of a body
    static final int BLOCK = 32 + DirectorySignature.BYTES;  // bytes of an entry of the block list, at most
    static final int OBJECT = 2_048;  // bytes of the fields of an object, at most

    private final List<ByteBuffer> parts = new ArrayList<>();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(SMALL);  // not yet added to parts
    private final DataOutputStream out = new DataOutputStream(bytes);

    ReplicaEncoder() {
        number(VERSION);
    }

    /** Returns the parts of the body in order. Large chunks are not copied. */
    List<ByteBuffer> parts() {
        flush();
        return List.copyOf(parts);
    }

    /** Writes a number, 0 or more. */
    ReplicaEncoder number(long value) {
        long rest = value;
        while (rest >= CONTINUES) {
            bytes.write((int) rest & CONTINUES - 1 | CONTINUES);
            rest >>>= VARINT_BITS;
        }
        bytes.write((int) rest);
        return this;
    }

    ReplicaEncoder flag(boolean value) {
        return number(value ? 1 : 0);
    }

    ReplicaEncoder ids(Collection<ChunkId> ids) {
        return items(ids, id -> uuid(id.uuid()));
    }

    ReplicaEncoder replica(Replica replica) {
        number(replica.copies()).flag(replica.isFresh()).duration(replica.remaining());
        items(replica.hints(), node -> uuid(node.uuid())).pins(replica.pins()).flag(replica.object().isPresent());
        replica.object().ifPresent(this::object);
        items(replica.owners(), this::text);
        return data(replica.chunk().data());
    }

    ReplicaEncoder replicas(Collection<Replica> replicas) {
        return items(replicas, this::replica);
    }

    ReplicaEncoder leases(Collection<LeaseInfo> leases) {
        return items(leases,
                one -> uuid(one.id().uuid()).number(one.copies()).duration(one.remaining()).fixedLong(one.pins()));
    }

    ReplicaEncoder pinsByChunk(Map<ChunkId, Set<UUID>> pinned) {
        return items(pinned.entrySet(), one -> uuid(one.getKey().uuid()).pins(one.getValue()));
    }

    ReplicaEncoder ownersByChunk(Map<ChunkId, Set<String>> owners) {
        return items(owners.entrySet(), one -> uuid(one.getKey().uuid()).items(one.getValue(), this::text));
    }

    ReplicaEncoder pins(Collection<UUID> pins) {
        return items(pins, this::uuid);
    }

    ReplicaEncoder release(Release release) {
        pins(release.pins());
        bytes.writeBytes(release.signature().encoded());
        return this;
    }

    ReplicaEncoder blocks(Collection<BlockList.Entry> entries) {
        return items(entries, one -> {
            uuid(one.id().uuid()).number(one.version()).flag(one.isBlocked()).flag(!one.signature().isEmpty());
            bytes.writeBytes(HexFormat.of().parseHex(one.signature()));
        });
    }

    ReplicaEncoder hintAcks(Collection<HintAck> acks) {
        return items(acks, one -> uuid(one.id().uuid()).uuid(one.node().uuid()));
    }

    ReplicaEncoder prefixes(Collection<IdPrefix> prefixes) {
        return items(prefixes, prefix -> number(prefix.bits()).number(prefix.value()));
    }

    ReplicaEncoder summaries(List<Summary> summaries) {
        number(summaries.size());
        long before = 0;
        for (Summary summary : summaries) {
            number(summary.prefix().value() - before).number(summary.copies()).number(summary.count())
                    .fixedLong(summary.sum());
            before = summary.prefix().value();
        }
        return this;
    }

    ReplicaEncoder answers(List<Optional<Problem>> answers) {
        return items(answers, answer -> text(answer.map(Problem::name).orElse("")));
    }

    private <T> ReplicaEncoder items(Collection<T> items, Consumer<T> write) {
        number(items.size());
        items.forEach(write);
        return this;
    }

    /** Writes whole milliseconds, rounded down; a negative duration becomes 0. */
    private ReplicaEncoder duration(Duration duration) {
        return number(Math.max(0, duration.toMillis()));
    }

    private ReplicaEncoder uuid(UUID uuid) {
        return fixedLong(uuid.getMostSignificantBits()).fixedLong(uuid.getLeastSignificantBits());
    }

    private ReplicaEncoder fixedLong(long value) {
        try {
            out.writeLong(value);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Leaves out the root, which is the digest of the chunk that follows. */
    private void object(StoredObject object) {
        number(object.size());
        bytes.writeBytes(object.digests().bytes());
        text(object.label().mediaType());
        text(object.label().fileName().orElse(""));
        text(object.label().contentEncoding().orElse(""));
        text(object.uploader());
    }

    private ReplicaEncoder data(byte[] data) {
        number(data.length);
        if (data.length < SMALL) {
            bytes.writeBytes(data);
        } else {
            flush();
            parts.add(ByteBuffer.wrap(data));
        }
        return this;
    }

    private void flush() {
        if (bytes.size() > 0) {
            parts.add(ByteBuffer.wrap(bytes.toByteArray()));
            bytes.reset();
        }
    }

    /** Writes the length in two bytes, then the text in UTF-8. */
    private void text(String text) {
        byte[] encoded = text.getBytes(UTF_8);
        bytes.write(encoded.length >>> Byte.SIZE);
        bytes.write(encoded.length);
        bytes.writeBytes(encoded);
    }

    /** Returns the maximum size in bytes of a body with this many replicas. */
    static int maxBytes(int replicas) {
        int owners = Replica.MAX_OWNERS * (Short.BYTES + Owner.MAX_LENGTH);
        return replicas * (Chunk.MAX_BYTES + Replica.MAX_PINS * 2 * Long.BYTES + owners + OBJECT + FRAME) + FRAME;
    }
}
