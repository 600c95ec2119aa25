/**
 * Fault injection on a network of real processes: briefly in {@code FailuresIT}, longer in
 * {@code ops/test/chunk-failures}.
 *
 * <p>Each {@link apidrive.failures.ClusterNode} of a {@link apidrive.failures.Cluster} runs the packaged WAR with its
 * own folder and PostgreSQL. Peer calls pass through a {@link apidrive.failures.PeerProxy}, which disturbs them
 * according to the {@link apidrive.failures.PeerLinks}; clients reach the nodes directly. A
 * {@link apidrive.failures.FaultRun} injects one {@link apidrive.failures.Fault} after another while clients store and
 * retrieve. It checks the answers that the clients got, and the {@link apidrive.failures.StoredCopies} in each
 * database.
 *
 * <p>A seed repeats the order of faults and the affected nodes, but not the timing; tests that must repeat exactly use
 * the simulation. Network namespaces with {@code tc} and {@code iptables} would be more realistic, but they need root
 * and cannot answer with wrong bytes.
 */
package apidrive.failures;
