/**
 * Decides which server of the embedded directory is the primary, and which are its standbys. PostgreSQL replicates,
 * and Raft keeps one record, the {@link apidrive.postgres.failover.rules.Roster}. This package has only the decisions
 * between them, as a state machine without input or output, so that a simulation can test them.
 *
 * <p>Each node's {@link apidrive.postgres.failover.rules.Supervisor} turns the roster and an observation into one
 * action. A failover has three steps. The standbys close the epoch. Each stops receiving, replays its log and reports
 * its position; from then on the old primary can confirm no commit. The best standby is elected, waits until the
 * nodes' leases on the old primary have ended, and is promoted. A planned switch and a restart of the primary take the
 * same steps, but the stopped primary reports too, so there is no wait.
 *
 * <p>Nodes talk only through the roster. So a node whose container has closed its port can still hand over, and a
 * message that is late or lost is just a compare-and-set that fails. The primary holds no lease in Raft, as it would
 * with Patroni: it keeps working while Raft elects a leader, because its standbys fence it.
 *
 * <p>An old primary whose log has diverged is cloned again, since the embedded PostgreSQL has no {@code pg_rewind}.
 * One that stopped cleanly has the same log as its successor, and only follows.
 *
 * <p>A copy counts only while its {@link apidrive.postgres.failover.rules.Pages} verify. A damaged standby is cloned
 * again, and a damaged primary hands over. Only a verified primary is cloned, and only a verified clone replaces old
 * data.
 */
package apidrive.postgres.failover.rules;
