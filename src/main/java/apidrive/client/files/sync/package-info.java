/**
 * The command {@code sync}. {@link FolderSync} compares a local folder and a folder on the drive with the
 * {@link SyncState} of the last run, and a {@link SyncDirection} applies the differences. Times cannot show
 * which side has changed a file, because clocks differ and programs set old times.
 */
package apidrive.client.files.sync;
