/**
 * How the network key and the master key reach a new node, and what the directory knows about them.
 *
 * <p>A join token is a key pair of its own. {@link JoinTokens} stores only a hash of its public half. The new node
 * signs a {@link JoinRequest} with it, and gets a {@link JoinGrant} that only this one request can decrypt. Sending
 * the token as a password would be simpler, but on plain http an eavesdropper could then use it first.
 *
 * <p>After the master key is replaced, {@link ReencryptionJob} moves the {@link StoredSecrets} to the new key.
 * {@link SavedMasterKeys} records that an administrator has a copy of it.
 */
package apidrive.directory.people.join;
