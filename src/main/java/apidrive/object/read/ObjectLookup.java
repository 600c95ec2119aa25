package apidrive.object.read;

import java.util.List;
import java.util.Optional;

import apidrive.chunk.postgres.ObjectTable;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.object.ObjectPeers;

/** Looks up objects, including their media type and file name, on this node or its peers. Thread-safe. */
public final class ObjectLookup {
    private final ObjectTable table;
    private final ObjectPeers peers;

    public ObjectLookup(ObjectTable table, ObjectPeers peers) {
        this.table = table;
        this.peers = peers;
    }

    /** Finds an object by its lower-case SHA-1, SHA-256 or SHA-512. Fails like {@link ObjectPeers#find}. */
    public Optional<StoredObject> find(String hash) {
        return table.find(hash).or(() -> peers.find(hash));
    }

    /** Finds an object by its hash, but does not ask peers in an open network, where they might lie. */
    public Optional<StoredObject> findTrusted(String hash) {
        return peers.areTrusted() ? find(hash) : table.find(hash);
    }

    /** Finds an object by its root. Throws what {@link ObjectPeers#find} throws. */
    public Optional<StoredObject> find(ChunkId root) {
        return findLocal(root).or(() -> peers.find(root.toString()));
    }

    /** Finds an object by its root, if this node has the root. */
    Optional<StoredObject> findLocal(ChunkId root) {
        return Optional.ofNullable(table.find(List.of(root)).get(root));
    }
}
