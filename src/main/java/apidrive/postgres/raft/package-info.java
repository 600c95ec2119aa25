/**
 * One small value on which the full nodes agree, also while the directory's database is down.
 * {@link apidrive.postgres.raft.RaftRegister} is the whole interface. The library MicroRaft does the consensus; this
 * package gives it storage ({@code FileStore}), a transport ({@code Outbox}) and a thread, and finds the leader for
 * nodes that do not vote ({@code LeaderCalls}).
 *
 * <p>A voter's id is created and lost together with its state file. A node that has forgotten its votes is therefore a
 * new voter, which the leader must add. The node's own id would not do: it survives the loss of that file.
 *
 * <p>The state is one file that is replaced as a whole. An append-only log would write less, but needs recovery and
 * compaction, and the value rarely changes.
 *
 * <p>MicroRaft's own log is off. To see it, give the logger {@code io.microraft} a level.
 */
package apidrive.postgres.raft;
