/**
 * All errors that a client can get.
 *
 * <p>{@link Problem} lists them with their status, title and advice. Code throws a {@link ProblemException}, such as
 * {@code CHUNK_NOT_FOUND.because("there is no chunk " + id)}, and one mapper turns it into an RFC 9457 response.
 * Problem types are the same on every node and never change, so clients can rely on them. One exception class per
 * error was rejected: it would need many similar files, and still a table to turn a peer's response back into an
 * exception.
 */
package apidrive.common.problem;
