/**
 * The admin resources for the network: its servers, join tokens, healing and repair. {@link HealTable} contains the
 * queries for the queue of missing copies.
 */
package apidrive.api.admin.network;
