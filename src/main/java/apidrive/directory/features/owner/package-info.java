/**
 * The files of {@linkplain apidrive.object.owner owners}. {@link apidrive.directory.features.owner.StagedObjects}
 * counts an uploaded object only once when it becomes a file, and
 * {@link apidrive.directory.features.owner.StrangersRemoval} deletes what an address has stored.
 */
package apidrive.directory.features.owner;
