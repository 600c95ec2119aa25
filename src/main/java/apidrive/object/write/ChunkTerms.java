package apidrive.object.write;

import java.util.Optional;

import apidrive.cluster.replication.write.WriteConcern;
import apidrive.object.Uploader;

/**
 * How the chunks of one new object are stored.
 *
 * @param admission runs before each chunk, and throws if the client exceeds a limit
 * @param uploader  the client that may change the label of a new public object later
 */
public record ChunkTerms(NewPin pin, WriteConcern writeConcern, Runnable admission, Optional<Uploader> uploader) {
}
