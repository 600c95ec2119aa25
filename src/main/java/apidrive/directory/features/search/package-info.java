/**
 * Finds files by their names and by their contents.
 *
 * <p>{@link Search} determines the caller's {@link Scope}. {@link NameSource} and then {@link TextSource} propose
 * candidates from their indexes, which can be a moment behind. So {@link Results} looks each candidate up like any
 * other read does, with the rights and the version of this moment. The sync apps send conditions of their own, which a
 * {@link TreeQuery} answers.
 *
 * <p>Rights in the index were rejected: the end of a share would have to rewrite the row of each file.
 */
package apidrive.directory.features.search;
