/**
 * Extracts the text of documents, for previews and for the search index. The node only chooses a
 * {@link apidrive.parser.text.TextFormat}; {@link apidrive.parser.text.TextTask} runs in the child process.
 *
 * <p>Office files are ZIP archives of XML, which is read as a stream. Apache POI would also read the older binary
 * formats, but would add 33 MB. Its number formats alone would add 3 MB, and show 5 as 500 % in the format
 * {@code 0" %"}.
 */
package apidrive.parser.text;
