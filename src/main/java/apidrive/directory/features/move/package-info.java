/**
 * Moves files and folders between private spaces, with their ids, shares and versions.
 *
 * <p>{@link CrossSpaceMove} copies rows, and does not change their space, because the source must keep its past. So
 * two spaces can have rows with one entry number or one pin. {@link MoveWithHistory} serves restricted folders, whose
 * past must leave the source too.
 */
package apidrive.directory.features.move;
