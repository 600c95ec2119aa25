/**
 * Keeps the identity of a file, which is its id, shares and versions, where a plain change of its row would not.
 * {@link apidrive.directory.files.change.Renames} recognizes an editor that saves by renaming.
 * {@link apidrive.directory.features.move.CrossSpaceMove} moves between private spaces. It copies rows, and does not change
 * their space, because the source must keep its past. So two spaces can have rows with one entry number or one pin.
 *
 * <p>Nothing here changes what the rows say about an earlier moment. So a backup file becomes a new entry, although
 * swapping the versions of two entries would be shorter.
 */
package apidrive.directory.move;
