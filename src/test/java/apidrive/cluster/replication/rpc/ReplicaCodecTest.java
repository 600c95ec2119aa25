package apidrive.cluster.replication.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.chunk.BlockList;
import apidrive.chunk.Summary;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.release.SignedBlockList;
import apidrive.cluster.replication.Buffers;
import apidrive.cluster.replication.replica.HintAck;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.write.PendingWrite;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;

class ReplicaCodecTest {
    private static final int MUTANTS = 10_000;
    private static final int BITS = 10;
    /** The allocation limit of decoding: a few objects per byte of the body, plus a fixed overhead. */
    private static final long BYTES_PER_BYTE = 200;
    private static final long BYTES_PER_READ = 512 * 1024;  // for class loading and exceptions

    private final Random random = new Random(7);

    @Test
    void replicas_survive_a_round_trip() {
        Chunk root = chunk(300);
        StoredObject object = new StoredObject(root.digest(), 300,
                ObjectDigests.of(new byte[20], new byte[32], new byte[64]),
                new Label("text/plain; charset=utf-8", Optional.of("ä b.txt")));
        Replica kept = Replica.ofStored(root, 3, Duration.ofDays(30))
                .with(Set.of(uuid(), uuid()), Optional.of(object));
        Replica fresh = fresh(chunk(65_536), Duration.ofSeconds(1), List.of(new NodeId(uuid()), new NodeId(uuid())));
        byte[] body = Buffers.join(new ReplicaEncoder().number(2).replica(kept).replica(fresh).parts());

        List<Replica> read = new ReplicaDecoder(body).replicas(2);
        assertThat(read).hasSize(2);
        assertSameReplica(read.get(0), kept);
        assertSameReplica(read.get(1), fresh);
    }

    @Test
    void all_other_message_types_survive_a_round_trip() {
        List<ChunkId> ids = List.of(new ChunkId(uuid()), new ChunkId(uuid()));
        List<LeaseInfo> leased = List.of(new LeaseInfo(ids.get(0), 1, Duration.ofDays(30)),
                new LeaseInfo(ids.get(1), 8, Duration.ZERO));
        List<HintAck> made = List.of(new HintAck(ids.get(1), new NodeId(uuid())));
        List<BlockList.Entry> blocks = List.of(new BlockList.Entry(ids.get(0), Long.MAX_VALUE, true),
                SignedBlockList.sign(new DirectorySigner(NodeKey.generate(new SecureRandom()), 3),
                        new BlockList.Entry(ids.get(1), 0, false)));
        List<IdPrefix> prefixes = List.of(IdPrefix.ALL, new IdPrefix(48, (1L << 48) - 1), new IdPrefix(10, 512));
        List<Summary> summaries = List.of(new Summary(new IdPrefix(BITS, 3), 2, 7, -5),
                new Summary(new IdPrefix(BITS, 3), 3, 1, 1),
                new Summary(new IdPrefix(BITS, 1023), 3, Long.MAX_VALUE >>> 1, Long.MIN_VALUE));
        List<Optional<Problem>> answers = List.of(Optional.empty(), Optional.of(Problem.NO_FREE_SLOT));
        ReplicaDecoder reader =
                new ReplicaDecoder(Buffers.join(new ReplicaEncoder().flag(true).ids(ids).leases(leased).hintAcks(made)
                .prefixes(prefixes).summaries(summaries).answers(answers).blocks(blocks).parts()));

        assertThat(reader.flag()).isTrue();
        assertThat(reader.ids(2)).isEqualTo(ids);
        assertThat(reader.leases(2)).isEqualTo(leased);
        assertThat(reader.hintAcks(1)).isEqualTo(made);
        assertThat(reader.prefixes()).isEqualTo(prefixes);
        assertThat(reader.summaries(BITS)).isEqualTo(summaries);
        assertThat(reader.answers(2)).isEqualTo(answers);
        assertThat(reader.blocks(2)).isEqualTo(blocks);
        reader.requireEnd();
    }

    @Test
    void encodes_an_expired_lease_as_zero() {
        byte[] body = Buffers.join(new ReplicaEncoder()
                .leases(List.of(new LeaseInfo(new ChunkId(uuid()), 3, Duration.ofSeconds(-7)))).parts());

        assertThat(new ReplicaDecoder(body).leases(1).get(0).remaining()).isZero();
    }

    @Test
    void refuses_unknown_versions_excess_items_and_trailing_bytes() {
        byte[] body = Buffers.join(new ReplicaEncoder()
                .ids(List.of(new ChunkId(uuid()), new ChunkId(uuid()))).parts());
        byte[] later = body.clone();
        later[0] = 2;

        assertMalformed(() -> new ReplicaDecoder(later));
        assertMalformed(() -> new ReplicaDecoder(new byte[0]));
        assertMalformed(() -> new ReplicaDecoder(body).ids(1));
        assertMalformed(() -> {
            ReplicaDecoder reader = new ReplicaDecoder(Arrays.copyOf(body, body.length + 1));
            reader.ids(2);
            reader.requireEnd();
        });
    }

    @Test
    void mutated_messages_decode_or_fail_cleanly_with_limited_memory() {
        List<byte[]> bodies = new ArrayList<>();
        List<Consumer<byte[]>> readers = List.of(
                body -> new ReplicaDecoder(body).replicas(ReplicaStore.MAX_CHUNKS),
                body -> new ReplicaDecoder(body).ids(ReplicaStore.MAX_IDS),
                body -> new ReplicaDecoder(body).leases(ReplicaStore.MAX_IDS),
                body -> new ReplicaDecoder(body).pinsByChunk(ReplicaStore.MAX_IDS),
                body -> new ReplicaDecoder(body).blocks(ReplicaStore.MAX_IDS),
                body -> new ReplicaDecoder(body).prefixes(),
                body -> new ReplicaDecoder(body).summaries(BITS),
                body -> new ReplicaDecoder(body).answers(ReplicaStore.MAX_CHUNKS));
        bodies.add(Buffers.join(new ReplicaEncoder().number(2)
                .replica(Replica.ofStored(chunk(50), 3, Duration.ofDays(1)))
                .replica(fresh(chunk(10), Duration.ofDays(1), List.of(new NodeId(uuid())))).parts()));
        bodies.add(Buffers.join(new ReplicaEncoder().ids(List.of(new ChunkId(uuid()), new ChunkId(uuid()))).parts()));
        bodies.add(Buffers.join(new ReplicaEncoder()
                .leases(List.of(new LeaseInfo(new ChunkId(uuid()), 3, Duration.ofDays(9)))).parts()));
        bodies.add(Buffers.join(new ReplicaEncoder()
                .blocks(List.of(new BlockList.Entry(new ChunkId(uuid()), 7, true))).parts()));
        bodies.add(Buffers.join(new ReplicaEncoder()
                .pinsByChunk(Map.of(new ChunkId(uuid()), Set.of(uuid(), uuid()))).parts()));
        bodies.add(Buffers.join(new ReplicaEncoder()
                .prefixes(List.of(new IdPrefix(20, 77), new IdPrefix(3, 1))).parts()));
        bodies.add(Buffers.join(new ReplicaEncoder()
                .summaries(List.of(new Summary(new IdPrefix(BITS, 3), 2, 7, -5))).parts()));
        bodies.add(Buffers.join(new ReplicaEncoder()
                .answers(List.of(Optional.empty(), Optional.of(Problem.BUSY))).parts()));
        com.sun.management.ThreadMXBean threads =
                (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        readers.forEach(reader -> bodies.forEach(body -> tryDecode(reader, body)));  // loads classes before measuring

        for (int i = 0; i < MUTANTS; i++) {
            byte[] mutant = mutant(bodies.get(random.nextInt(bodies.size())));
            for (Consumer<byte[]> reader : readers) {
                long before = threads.getCurrentThreadAllocatedBytes();
                tryDecode(reader, mutant);
                long took = threads.getCurrentThreadAllocatedBytes() - before;
                assertThat(took).as("mutant %d of %d bytes", i, mutant.length)
                        .isLessThan(BYTES_PER_READ + mutant.length * BYTES_PER_BYTE);
            }
        }
    }

    /** Decodes a body. MALFORMED is the only failure allowed. */
    private static void tryDecode(Consumer<byte[]> reader, byte[] body) {
        try {
            reader.accept(body);
        } catch (ProblemException e) {
            assertThat(e.problem()).isEqualTo(Problem.MALFORMED);
        }
    }

    private byte[] mutant(byte[] body) {
        byte[] mutant = random.nextInt(4) == 0 ? Arrays.copyOf(body, 1 + random.nextInt(body.length + 40))
                : body.clone();
        for (int changes = random.nextInt(4); changes >= 0; changes--) {
            int at = random.nextInt(mutant.length);
            mutant[at] = random.nextBoolean() ? (byte) random.nextInt() : (byte) 0xFF;
        }
        mutant[0] = random.nextInt(10) == 0 ? mutant[0] : 1;  // mostly of the known version, so that reading goes on
        return mutant;
    }

    private Chunk chunk(int size) {
        byte[] data = new byte[size];
        random.nextBytes(data);
        return Chunk.of(data);
    }

    private UUID uuid() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private static void assertSameReplica(Replica read, Replica written) {
        assertThat(read.chunk().data()).isEqualTo(written.chunk().data());
        assertThat(read.copies()).isEqualTo(written.copies());
        assertThat(read.remaining()).isEqualTo(written.remaining());
        assertThat(read.isFresh()).isEqualTo(written.isFresh());
        assertThat(read.hints()).isEqualTo(written.hints());
        assertThat(read.pins()).isEqualTo(written.pins());
    }

    private static void assertMalformed(org.assertj.core.api.ThrowableAssert.ThrowingCallable read) {
        assertThatThrownBy(read).isInstanceOfSatisfying(ProblemException.class,
                e -> assertThat(e.problem()).isEqualTo(Problem.MALFORMED));
    }

    private Replica fresh(Chunk chunk, Duration left, List<NodeId> owed) {
        return Replica.ofFresh(new PendingWrite(chunk, new WriteConcern(8, 2), Optional.of(uuid()), Optional.empty(),
                Set.of("address 2001:db8:1:2::/64"), Instant.EPOCH),
                left, owed);
    }
}
