/**
 * The databases of nodes as stores. {@link ServerStores} lists the servers and opens their stores: that of this node
 * directly, the others through the routes of {@link PieceRoutes}.
 *
 * <p>Only a closed network has these routes, because a node must trust its peers not to fill its slots with pieces
 * that never expire.
 *
 * <p>Each piece belongs to the directory that stored it, and other directories cannot see it. One set of keys per node
 * would be simpler. But nodes that share a network key can still have a directory each, and a node may have pieces
 * before it joins. A directory would then take the pieces of another for garbage, and delete them.
 */
package apidrive.piece.server;
