/**
 * The PostgreSQL servers of a node. {@code database} finds and opens its databases, embedded or external, and
 * {@code embedded} runs a server for a node that was given none.
 *
 * <p>When several full nodes share an embedded directory, {@code failover} keeps up to three servers of it, and
 * replaces the primary when it dies. The nodes agree on the primary through {@code raft}. {@code admin} shows all this
 * to administrators.
 */
package apidrive.postgres;
