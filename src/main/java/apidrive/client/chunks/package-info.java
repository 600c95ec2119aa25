/**
 * Uploads, downloads, counts, renews and replicates the chunks of a file.
 *
 * <p>{@code ManifestUpload} and {@code ManifestDownload} keep a limited number of chunks in flight, each with a small
 * state machine ({@code ChunkPut}, {@code HedgedRequest}). Journals let interrupted transfers resume.
 *
 * <p>A {@code Destination} chooses the servers for a put. In a network, each chunk goes only to its first replica,
 * which the client computes as the servers do; the manifest lists the replicas in the response. If these later lack
 * the chunk, {@code NetworkFallback} discovers their network and searches it. {@code Replicator} counts copies with
 * {@code ReplicaCounter} and makes the missing ones.
 */
package apidrive.client.chunks;
