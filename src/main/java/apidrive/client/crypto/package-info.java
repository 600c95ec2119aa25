/**
 * Encryption in the client: the format that the page "Encryption format" describes, and the command
 * {@code encryption}. {@code webapp/drive/crypto} implements it too, and both are tested with the same vectors.
 *
 * <p>A password or a recovery key opens the {@link AccountKey}, which opens the {@link SpaceKey} of each space, which
 * encrypts names and contents. All of them use one construction, {@link Sealer}. Its nonces derive from the data.
 * Counters would be shorter and faster, but a resumed upload of a file that has changed would use one of them twice.
 */
package apidrive.client.crypto;
