/**
 * The protocol of dtfc (groupstore). For its clients and servers, a node is a dtfc server: it stores files, and
 * returns them by the SHA-512 of their bytes.
 *
 * <p>{@link DtfcProtocol} has the routes, {@link UploadHandler} stores files, and {@link DownloadHandler} returns
 * them. {@link AttachmentStub} and {@link DtfcErrors} create the answers. {@link DtfcFiles} keeps the files in the
 * space {@code dtfc}, where their names are the hashes. All other public objects are found by their hash as well.
 *
 * <p>If a client deletes bytes, no client of dtfc can read them any more, on any node; other files with the same bytes
 * stay. So the hash gets a tombstone ({@link Tombstones}), as if an administrator had hidden it.
 *
 * <p>If no node has a file, {@link PeerFetch} requests it from the dtfc servers in a list ({@link PeerList}). A
 * {@link PeerDownload} is stored like an upload, and refused if its SHA-512 is wrong. dtfc writes it to a file first;
 * here this would write all bytes twice. {@link Purge} deletes files whose hashes are not in an administrator's list.
 *
 * <p>{@link ConcurrencyLimit} limits the requests of an address, or of a user if {@link CouchSessions} knows the
 * session. The node asks CouchDB about each session. It could check sessions itself with the secret of CouchDB, but it
 * would also need the salt of each user, and would accept sessions that have ended.
 *
 * <p>Each chunk is verified when it is read. Another node may return a wrong object for a SHA-512, so the first read
 * of a whole file verifies its hash before the last chunk is sent. A part of a file is not verified in this way,
 * because that would need all of its bytes.
 *
 * <p>Metadata is read from files in a separate process ({@link MediaMetadata}, {@link MediaProbe}). In the process of
 * the node, parsers could use any amount of memory, because they decompress data, and a thread that hangs could not be
 * stopped. Tika's ForkParser cannot stop a process that hangs, and uses Java serialization. FFmpeg would have to be
 * installed.
 */
package apidrive.legacy.dtfc;
