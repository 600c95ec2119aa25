/**
 * The tokens with which administrators let a new node fetch the network key and the master key.
 *
 * <p>A join token is a key pair of its own. {@link JoinTokens} stores only a hash of its public half. The new node
 * signs a {@link JoinRequest} with it, and gets a {@link JoinGrant} that only this one request can decrypt. Sending
 * the token as a password would be simpler, but on plain http an eavesdropper could then use it first.
 */
package apidrive.directory.people.join;
