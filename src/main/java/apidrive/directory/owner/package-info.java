/**
 * Applies the rules of {@link apidrive.object.owner} to files. {@link apidrive.directory.owner.ChangeLimits} refuses
 * changes of public spaces, {@link apidrive.directory.owner.StagedObjects} counts an uploaded object only once when it
 * becomes a file, and {@link apidrive.directory.owner.StrangersRemoval} deletes what an address has stored.
 *
 * <p>Rows of public spaces are counted twice, for two limits. {@link apidrive.directory.RowUsage} estimates the rows
 * of a space, which can be counted again by its number. Triggers count the rows of an owner exactly, because they are
 * a part of its quota, and span spaces and tables without a space. Triggers for both would slow down private writes.
 */
package apidrive.directory.owner;
