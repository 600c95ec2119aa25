/**
 * Applies the rules of {@link apidrive.object.owner} to files. {@link apidrive.directory.owner.PublicLimit} refuses
 * changes of public spaces, {@link apidrive.directory.owner.StagedObjects} counts an uploaded object only once when it
 * becomes a file, and {@link apidrive.directory.owner.StrangersRemoval} deletes what an address has stored.
 */
package apidrive.directory.owner;
