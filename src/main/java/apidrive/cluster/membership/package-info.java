/**
 * Membership: which nodes are in the network, which are alive, and how every node finds out.
 *
 * <p>{@link apidrive.cluster.membership.member} holds the signed announcements of all nodes,
 * {@link apidrive.cluster.membership.swim} detects failures and spreads changes, and
 * {@link apidrive.cluster.membership.exchange} compares whole member lists. These three have no clock or connections
 * of their own: the caller passes in monotonic time, sends the calls they return, and passes the answers back. The
 * same classes therefore run in a node and in a simulation of thousands. Clocks of peers are never compared; ages are
 * sent as durations.
 *
 * <p>{@link Membership} runs them in real time over {@link apidrive.cluster.transport}, and joins through the URLs in
 * the settings and the {@link SeedFile}. {@link PeerTable} saves the node key and the member list.
 * {@link DuplicateNodeDetector} finds a second database with the same key. All WARs on one database gossip: peers see
 * them as one node, and their announcements differ only in sequence. Electing one of them was rejected, because its
 * lease could expire at the wrong time.
 *
 * <p>Declaring a member dead moves no data by itself. The member stays in the placement for the heal delay, so a false
 * report is refuted before it costs anything.
 *
 * <p>All-to-all heartbeats were rejected: a thousand nodes would send a million messages per period. A leader or
 * consensus group was rejected too: the list must be able to grow in both halves of a split network, its entries need
 * no order, and deploying a WAR should not need an election. One list in one node's PostgreSQL would make the network
 * depend on that node.
 */
package apidrive.cluster.membership;
