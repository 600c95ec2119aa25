/**
 * Mounts show a person's groups and shares inside their own files, in the sync apps and the browser. A mount gets its
 * name once, and only the person renames, moves or declines it. A mount in a group's space is a restricted folder.
 *
 * <p>{@link apidrive.directory.features.mount.Mounts} reads them. The rows follow the rights whenever a tree is read
 * ({@link apidrive.directory.features.mount.MountUpkeep}), so no code that gives or ends access knows of mounts.
 * {@link apidrive.directory.features.mount.MountChanges} makes the changes that a person asks for.
 *
 * <p>Mounts have a table of their own. As entries, they would have to be skipped by every listing, copy, zip file,
 * rewind and search, and the one that forgot would copy or delete another person's files. Only the check for a free
 * name knows both tables.
 */
package apidrive.directory.features.mount;
