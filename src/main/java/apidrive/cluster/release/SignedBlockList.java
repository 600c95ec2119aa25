package apidrive.cluster.release;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.time.Instant;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.chunk.BlockList;
import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.release.DirectorySignature.Purpose;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A block list that merges only entries which the directory of this node's drive has signed in its current epoch. So
 * the network's key alone deletes no bytes. Entries that the node already has stay in force when the epoch rises.
 */
public final class SignedBlockList implements BlockList {
    private static final Logger LOG = LoggerFactory.getLogger(SignedBlockList.class);
    private static final HexFormat HEX = HexFormat.of();

    private final BlockList stored;
    private final DirectoryEpochs epochs;

    public SignedBlockList(BlockList stored, DirectoryEpochs epochs) {
        this.stored = stored;
        this.epochs = epochs;
    }

    /** Returns the entry with the signature of this directory. */
    public static Entry sign(DirectorySigner signer, Entry entry) {
        return withSignature(entry, DirectorySignature.sign(signer, Purpose.BLOCK, message(entry)));
    }

    /** Returns the entry with a signature, which is not verified. */
    public static Entry withSignature(Entry entry, DirectorySignature signature) {
        return new Entry(entry.id(), entry.version(), entry.isBlocked(), signature.epoch(),
                HEX.formatHex(signature.encoded()));
    }

    @Override
    public boolean isBlocked(ChunkId id) {
        return stored.isBlocked(id);
    }

    @Override
    public Entry change(ChunkId id, boolean isBlocked, Instant now) {
        return stored.change(id, isBlocked, now);
    }

    /** Skips the entries that it must refuse: an honest peer may still have some of an earlier epoch. */
    @Override
    public void merge(Collection<Entry> entries, Instant now) {
        if (!entries.isEmpty()) {
            Map<ChunkId, Entry> known = stored.find(entries.stream().map(Entry::id).toList());
            stored.merge(entries.stream()
                    .filter(entry -> !known.containsKey(entry.id()) || entry.isNewerThan(known.get(entry.id())))
                    .filter(this::isValid).toList(), now);
        }
    }

    @Override
    public Map<ChunkId, Entry> find(Collection<ChunkId> ids) {
        return stored.find(ids);
    }

    @Override
    public List<Entry> after(ChunkId after, int limit) {
        return stored.after(after, limit);
    }

    private boolean isValid(Entry entry) {
        try {
            DirectorySignature signature = DirectorySignature.decode(HEX.parseHex(entry.signature()));
            if (!epochs.ownDirectory().equals(Optional.of(signature.directory()))) {
                throw FORBIDDEN.because("the entry is not from the directory of this drive");
            }
            signature.verify(Purpose.BLOCK, message(entry));
            epochs.requireCurrent(signature);
            return true;
        } catch (ProblemException e) {
            LOG.debug("block list entry refused id={} cause={}", entry.id(), e.detail());
            return false;
        }
    }

    private static byte[] message(Entry entry) {
        return new Packer().put64(entry.id().uuid().getMostSignificantBits())
                .put64(entry.id().uuid().getLeastSignificantBits()).put64(entry.version())
                .put8(entry.isBlocked() ? 1 : 0).toBytes();
    }
}
