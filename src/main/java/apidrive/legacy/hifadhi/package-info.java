/**
 * Hifadhi's protocol, {@code /api/v1/*}. An instance is a folder in the private space {@code hifadhi}, a public file
 * is shared with everybody, a signature is a link, and a grant is a share with an address.
 *
 * <p>{@code HifadhiProtocol} checks the key and calls a route. Routes use {@code LocalFiles} for the instances in this
 * directory, and {@code RemoteFiles} for the others, which {@code Shard} knows and {@code ShardClient} calls.
 *
 * <p>A shard is not a network of nodes: its instances share only a key, and each decides who may read its files.
 * Joining a network by {@code GOSSIP_INSTANCE} was rejected, because applications know the shard's key, and the key of
 * a network opens all spaces.
 */
package apidrive.legacy.hifadhi;
