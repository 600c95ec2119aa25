/**
 * Extracts the text of documents, for previews and for the search index. The node only chooses a
 * {@link apidrive.parser.text.TextFormat}; {@link apidrive.parser.text.TextTask} runs in the child process.
 *
 * <p>Office files are ZIP archives of XML, which is read as a stream. Apache POI would also read the older binary
 * formats, but would add 33 MB.
 */
package apidrive.parser.text;
