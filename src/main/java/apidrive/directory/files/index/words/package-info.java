/**
 * Turns names, documents and queries into words that can be compared. All classes are pure.
 *
 * <p>PostgreSQL's own parser and dictionaries were rejected: their results depend on the server's locale, removing
 * accents needs an extension, and they find neither Chinese words nor {@code final} in {@code report-final.pdf}.
 */
package apidrive.directory.files.index.words;
