/**
 * The protocol of Simple Object Storage (SOS). For its clients, API servers and replication jobs, a node is a blob
 * server and an API server, in both versions of the protocol.
 *
 * <p>SOS has three servers with a port each: {@link UploadProtocol}, {@link DownloadProtocol} and
 * {@link BlobProtocol}. All of them use {@link Blobs}: an id is the name of a file in the space {@code sos}, and a
 * SHA-1 is also the id of any public object with these bytes. {@link Metadata} selects the header fields that are
 * stored with a blob, and {@link SosAnswers} creates answers.
 *
 * <p>The network copies blobs between nodes, so the server lists and replication jobs of SOS are not needed. A node
 * can read {@code sos.conf} to find a network that it joins.
 *
 * <p>Only an administrator can delete a blob. If another file has the same bytes, clients still get them by their
 * SHA-1; to stop that, an administrator blocks the object.
 *
 * <p>Where the two versions of SOS differ, a node serves clients of both: the list is at {@code /blobs} and
 * {@code /blob}, HEAD has the headers of GET, and Range and conditions work. Faults of SOS are not copied: errors have
 * an error status, an id that looks like a SHA-1 is the SHA-1 of the bytes, metadata stays with the bytes of the same
 * upload, and media types are never guessed.
 */
package apidrive.legacy.sos;
