/**
 * Runs the servers of an embedded directory that several full nodes share. It observes the node's own PostgreSQL and
 * the primary, asks {@link apidrive.postgres.failover.rules.Supervisor} what to do, and does it. A node that is alone
 * runs none of this: its directory is a plain server, until a second full node asks for its address.
 */
package apidrive.postgres.failover;
