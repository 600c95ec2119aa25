/**
 * What builds on files, whatever the protocol. {@code share} has the shares with people and the links, and
 * {@code access} the policies and ACLs of buckets. {@code store} knows where pieces are. The other packages are named
 * after their features.
 */
package apidrive.directory.features;
