package apidrive.directory.dumps;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.Digest;
import apidrive.directory.base.secret.MasterKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What all nodes of a closed network remember of the directory, as a command has collected it. */
public final class NetworkDumps {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkDumps.class);
    /** Each epoch begins with a dump. A node that claims to be further ahead of all dumps than this is lying. */
    private static final long MAX_UNSIGNED_EPOCHS = 100;

    private final Map<DumpHolder, DumpHolder.Memory> nodes = new LinkedHashMap<>();
    private final List<URI> answering;
    private final List<URI> silent;
    private final List<SignedDump> dumps;

    /**
     * Asks this node's database, the given nodes, and all members that those know. Ignores the dumps of other master
     * keys.
     */
    public NetworkDumps(LocalDumps local, PeerClient client, Collection<URI> known, MasterKey masterKey) {
        Map<URI, DumpHolder.Memory> answers = PeerDumps.listAll(client, known);
        Set<URI> further = new HashSet<>();
        answers.keySet().forEach(url -> further.addAll(new PeerDumps(client, url).members()));
        further.removeAll(known);
        answers.putAll(PeerDumps.listAll(client, further));
        further.addAll(known);
        nodes.put(local, local.list());
        answers.forEach((url, memory) -> nodes.put(new PeerDumps(client, url), memory));
        this.answering = List.copyOf(answers.keySet());
        this.silent = further.stream().filter(url -> !answers.containsKey(url)).sorted().toList();
        this.dumps = nodes.values().stream().flatMap(node -> node.dumps().keySet().stream())
                .filter(dump -> dump.isOpenedBy(masterKey)).distinct().sorted(SignedDump.NEWEST_FIRST).toList();
    }

    /** Returns all dumps that a node has heard of, the newest first. */
    public List<SignedDump> dumps() {
        return dumps;
    }

    /** Whether a node knows a dump that is later than all of {@link #dumps}, and that this master key cannot open. */
    public boolean hasLaterDumpOfOtherKey() {
        return !dumps.isEmpty() && nodes.values().stream().flatMap(node -> node.dumps().keySet().stream())
                .anyMatch(dump -> dump.directory().equals(dumps.get(0).directory())
                        && SignedDump.NEWEST_FIRST.compare(dump, dumps.get(0)) < 0);
    }

    /** Tells all nodes that answered of a dump, and so of its epoch. */
    public void announce(SignedDump dump) {
        for (DumpHolder node : nodes.keySet()) {
            try {
                node.announce(dump);
            } catch (ProblemException | PeerFailure e) {
                LOG.warn("a server did not learn the new epoch cause={}", e.getMessage());
            }
        }
    }

    public List<URI> answering() {
        return answering;
    }

    /** Returns the nodes that did not answer. */
    public List<URI> silent() {
        return silent;
    }

    /** Whether a node that answered has the bytes of the dump. */
    public boolean isAvailable(SignedDump dump) {
        return !holders(dump).isEmpty();
    }

    /** Returns an epoch above all that the nodes remember of this directory. */
    public long nextEpoch(UUID directory) {
        long signed = dumps.stream().filter(dump -> dump.directory().equals(directory)).mapToLong(SignedDump::epoch)
                .max().orElse(0);
        LongStream claimed = nodes.values().stream().mapToLong(DumpHolder.Memory::epoch);
        return 1 + claimed.filter(epoch -> epoch <= signed + MAX_UNSIGNED_EPOCHS).reduce(signed, Math::max);
    }

    /**
     * Writes the first intact copy of a dump to a file; returns false if there is none. {@code progress} gets the
     * number of bytes of each part.
     */
    public boolean download(SignedDump dump, Path file, LongConsumer progress) throws IOException {
        for (DumpHolder holder : holders(dump)) {
            MessageDigest sha256 = Digest.begin("SHA-256");
            try (OutputStream out = new DigestOutputStream(Files.newOutputStream(file), sha256)) {
                for (int part = 0; part < dump.parts(); part++) {
                    byte[] data = holder.fetch(dump.sha256(), part);
                    out.write(data);
                    progress.accept(data.length);
                }
            } catch (ProblemException | PeerFailure | SqlFailure e) {
                LOG.warn("a copy of a dump cannot be read dump={} cause={}", dump.id(), e.getMessage());
            }
            if (Digest.ofBytes(sha256.digest()).equals(dump.sha256())) {
                return true;
            }
        }
        return false;
    }

    private List<DumpHolder> holders(SignedDump dump) {
        return nodes.keySet().stream().filter(node -> nodes.get(node).dumps().getOrDefault(dump, false)).toList();
    }
}
