/**
 * Writes the two indexes of the search.
 *
 * <p>Each fold of the log passes its changed entries to {@link NameIndex}, which copies their names at once, and adds
 * them to the {@link TextQueue}. A job parses the queued files, and saves the results in the {@link TextIndex}.
 * {@link TextSpacesJob} begins and deletes the text index of a space when its setting changes.
 *
 * <p>A trigram index on the table {@code entry} itself was rejected: each upload would wait for it.
 */
package apidrive.directory.files.index;
