/**
 * Copies the files, versions and trash of a Nextcloud. {@link apidrive.backup.nextcloud.files.StorageReader} reads one
 * home or team folder as a tree. {@link apidrive.backup.nextcloud.files.SpaceCopy} compares that with what the drive
 * has recorded about each file id, and applies only what has changed in Nextcloud since. So a renamed folder is
 * renamed, and keeps its versions and shares.
 *
 * <p>Mirroring by path, like rsync, was rejected: a run after people have begun to work on the drive would undo their
 * work.
 */
package apidrive.backup.nextcloud.files;
