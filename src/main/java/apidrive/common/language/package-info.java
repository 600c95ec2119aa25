/**
 * The languages of pages and e-mails. Each has one catalogue: a JSON file beside {@link Language} that maps English
 * messages to their translations. Weblate reads and writes these files.
 *
 * <p>The key of a message is its English text. Invented keys such as {@code files.empty.title} would hide from the
 * reader of the code what a person sees, and an English page would have to load a catalogue too.
 */
package apidrive.common.language;
