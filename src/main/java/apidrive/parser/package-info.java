/**
 * Parses untrusted files in child processes. In the node's own process, a PDF of 200 KB could fill the heap, and an
 * endless loop in a decoder could not be stopped.
 *
 * <p>In the node, {@link Parsers} gives each file to a {@link ParserProcess}, which a {@link Watchdog} limits. In the
 * child, {@link ParserMain} runs a {@link ParserTask} on a {@link RemoteFile}. The two exchange each {@link Message}
 * through the child's standard streams.
 *
 * <p>A file may take over a native decoder, so the child runs in a {@link Sandbox} where the machine allows that.
 * Landlock would work on more machines, but needs system calls of our own.
 *
 * <p>The child asks for the blocks that it needs. A temporary file would be simpler, but it would put private files on
 * disk in plain text, and copy a whole video for one picture. A process parses many files, because its start takes
 * far longer than a usual file.
 */
package apidrive.parser;
